// The canvas that displays the program, sized to its container, and its mouse input.
import { Cells } from "./cells.js";

// wordless reports whether the page renders the text. If so, the canvas has the minimum number of columns; otherwise it
// has the size of a terminal.
const wordless = box => box.closest(".play-words") !== null;

export class Picture {
  canvas = document.createElement("canvas");
  #box;
  #tell;
  #cells = new Cells(this.canvas);
  #size = {};    // in cells
  #painting = 0; // ID of the pending animation frame request
  #byMouse = false; // whether the last press came from a mouse
  #touch = null;    // cell at which a finger went down, until it starts to drag
  #observer = new ResizeObserver(() => this.#measure());

  constructor(box, tell) {
    this.#box = box;
    this.#tell = tell;
    this.canvas.onpointerdown = event => this.#press(event);
    this.canvas.onpointermove = event => this.#drag(event);
    this.canvas.onclick = event => this.#byMouse || this.#tell("click", ...this.#cellAt(event));
    this.canvas.addEventListener("wheel", event => this.#wheel(event), { passive: false });
    box.append(this.canvas);
    this.#observer.observe(box);
    this.#measure();
  }

  close() { this.#observer.disconnect(); }

  // show applies a frame update.
  show({ size, looks, shapes, runs }) {
    if (size) {
      this.#size = size;
      this.#cells.resize(size);
      this.#fit();
    }
    this.#cells.learn(looks, shapes);
    this.#cells.write(runs ?? []);
    this.#painting ||= requestAnimationFrame(() => {
      this.#painting = 0;
      this.#cells.paint();
    });
  }

  // measure computes the cell size in whole device pixels, and reports the grid size to the program.
  #measure() {
    const { clientWidth: width, clientHeight: height } = this.#box;
    if (!width || !height) return;
    const forRows = Math.min(Math.max(6, height / 2 / 24), Math.max(9, height / 2 / 40)); // 40 rows if still legible
    const widest = Math.min(10, wordless(this.#box) ? width / 60 : Math.min(width / 80, forRows));
    const pixels = Math.floor(widest * devicePixelRatio), cell = pixels / devicePixelRatio;
    this.#cells.zoom(pixels / 8);
    this.#fit();
    this.#tell("size", Math.floor(width / cell), Math.floor(height / cell / 2));
  }

  // fit maps each canvas pixel to one device pixel.
  #fit() {
    this.canvas.style.width = `${this.canvas.width / devicePixelRatio}px`;
    this.canvas.style.height = `${this.canvas.height / devicePixelRatio}px`;
  }

  // press reports a click when the mouse button goes down, so that a drag can follow. A finger may be starting to
  // scroll, so it clicks only when it is lifted.
  #press(event) {
    this.#byMouse = event.pointerType === "mouse";
    this.#touch = this.#byMouse ? null : this.#cellAt(event);
    if (!this.#byMouse || event.button !== 0) return;
    this.canvas.setPointerCapture(event.pointerId);
    this.#tell("click", ...this.#cellAt(event));
  }

  // drag reports the pointer's column. A finger starts a drag by moving sideways; the browser scrolls otherwise.
  #drag(event) {
    if (!this.canvas.hasPointerCapture(event.pointerId)) return;
    const [x] = this.#cellAt(event);
    if (this.#touch) {
      if (Math.abs(x - this.#touch[0]) < 4) return;
      this.#tell("click", ...this.#touch);
      this.#touch = null;
    }
    this.#tell("drag", x);
  }

  // cellAt returns the column and row under the pointer.
  #cellAt({ offsetX, offsetY }) {
    const { width, height } = this.#size, { clientWidth, clientHeight } = this.canvas;
    return [Math.floor(offsetX / clientWidth * width), Math.floor(offsetY / clientHeight * height)];
  }

  // wheel scrolls the program while it is in use, and the page otherwise.
  #wheel(event) {
    if (!this.#box.contains(document.activeElement) || event.ctrlKey || wordless(this.#box)) return;
    event.preventDefault();
    this.#tell("wheel", event.deltaY < 0);
  }
}
