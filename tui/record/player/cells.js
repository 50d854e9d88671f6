"use strict";
// Cells draws a grid of styled characters on a canvas. Characters are only ever drawn as text or shapes, never
// interpreted as markup.
//
// A cell is 8 by 16 units. An integer number of pixels per cell avoids gaps between blocks.
class Cells {
  static #room = [, new Path2D("M0 0h8v16H0z"), new Path2D("M0 0h16v16H0z")];

  #canvas;
  #pen;
  #size = { width: 0, height: 0, fonts: "" };
  #pixels = 2;           // pixels per unit
  #looks = [];
  #shapes = new Map();   // paths of the glyphs that are drawn without a font
  #cells = [];           // character and style of each cell; undefined for the right half of a wide character
  #changed = new Set();  // indexes of the cells to repaint

  constructor(canvas) {
    this.#canvas = canvas;
    this.#pen = canvas.getContext("2d", { alpha: false });
  }

  // resize clears the grid and sets its size and fonts.
  resize({ width, height, fonts }) {
    this.#size = { width, height, fonts };
    this.clear();
    this.zoom(this.#pixels);
  }

  // zoom sets the number of pixels per unit.
  zoom(pixels) {
    this.#pixels = pixels;
    this.#canvas.width = this.#size.width * 8 * pixels;
    this.#canvas.height = this.#size.height * 16 * pixels;
    this.#pen.textAlign = "center";
    for (const at of this.#cells.keys()) this.#changed.add(at);
  }

  clear() {
    this.#cells = [];
    this.#changed.clear();
  }

  // learn adds styles and glyph paths.
  learn(looks = [], shapes = {}) {
    this.#looks.push(...looks);
    for (const [sign, path] of Object.entries(shapes)) this.#shapes.set(sign, new Path2D(path));
  }

  // write applies the changed cells of a frame, given as repeated row, column, style index, text.
  write(runs) {
    for (let i = 0; i < runs.length; i += 4) {
      let at = runs[i] * this.#size.width + runs[i + 1];
      const look = this.#looks[runs[i + 2]];
      for (const sign of runs[i + 3]) {
        this.#cells[at] = { sign, look };
        this.#changed.add(at);
        if (look.wide) this.#cells[at + 1] = undefined;
        at += look.wide ? 2 : 1;
      }
    }
  }

  paint() {
    for (const at of this.#changed) this.#paintCell(at);
    this.#changed.clear();
  }

  #paintCell(at) {
    const cell = this.#cells[at];
    if (!cell) return;
    const { sign, look } = cell, pen = this.#pen, size = this.#pixels, room = look.wide ? 16 : 8;
    pen.setTransform(size, 0, 0, size, at % this.#size.width * 8 * size, Math.floor(at / this.#size.width) * 16 * size);
    pen.fillStyle = look.ground;
    pen.fillRect(0, 0, room, 16);
    pen.fillStyle = look.ink;
    if (look.lines) pen.fill(new Path2D(look.lines));
    if (this.#shapes.has(sign)) {
      pen.fill(this.#shapes.get(sign));
    } else if (sign !== " ") {
      pen.save();
      pen.clip(Cells.#room[room / 8]); // glyphs may overflow their cell, and the overflow would never be erased
      pen.font = `${look.font || ""} 13px ${this.#size.fonts}`;
      pen.fillText(sign, room / 2, 12, room);
      pen.restore();
    }
  }
}
