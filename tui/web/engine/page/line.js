// Line is the command input when the page renders the text. It is a visible field, so that phones open their
// on-screen keyboard.
import { element } from "./element.js";

// These keys go to the program; all others edit the field.
const names = { Enter: "enter", Escape: "esc", Tab: "tab", ArrowUp: "up", ArrowDown: "down" };

export class Line {
  place = element("label", "play-line");
  #tell;
  #label = element("span", "");
  #field = element("input", "");
  #help = element("small", "");
  #known = [""]; // values sent since the program's last update; the last one is in the field

  constructor(tell) {
    this.#tell = tell;
    this.#help.role = "status";
    Object.assign(this.#field, {
      enterKeyHint: "go", autocapitalize: "off", autocomplete: "off", spellcheck: false,
      oninput: () => this.#type(), onkeydown: event => this.#press(event),
    });
    this.place.append(this.#label, this.#field, this.#help);
    this.place.hidden = true;
  }

  focus() { this.#field.focus(); }

  // show displays the program's input line, or ends text entry if there is none. It preserves newer typing.
  show(prompt) {
    const { label = "", value = "", help = "", bad = false } = prompt ?? {}, at = this.#known.indexOf(value);
    if (at >= 0) this.#known.splice(0, at);
    else {
      this.#known = [value];
      this.#field.value = value;
    }
    this.#label.textContent = label;
    this.#help.textContent = help;
    this.#help.className = bad ? "play-bad" : "";
    this.#field.ariaInvalid = bad;
    this.place.hidden = !prompt;
  }

  // type sends the changes at the end of the line to the program.
  #type() {
    const before = [...this.#known.at(-1)], now = [...this.#field.value];
    let same = 0;
    while (same < before.length && before[same] === now[same]) same++;
    while (before.length > same) {
      before.pop();
      this.#know("key", "backspace", before);
    }
    if (now.length > same) this.#know("paste", now.slice(same).join(""), now);
  }

  #know(what, value, line) {
    this.#tell(what, value);
    this.#known.push(line.join(""));
  }

  #press(event) {
    const { key, shiftKey, isComposing } = event;
    event.stopPropagation();
    if (isComposing || shiftKey || !names[key]) return;
    event.preventDefault();
    this.#tell("key", names[key]);
  }
}
