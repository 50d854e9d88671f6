// Keyboard input. Keys have the same names as in a terminal.
const names = {
  Enter: "enter", Escape: "esc", Tab: "tab", Backspace: "backspace", Delete: "delete", Home: "home", End: "end",
  PageUp: "pgup", PageDown: "pgdown", ArrowUp: "up", ArrowDown: "down", ArrowLeft: "left", ArrowRight: "right",
};

// ours reports whether a key event is for the program. Control, Command and Alt combinations belong to the browser,
// except that AltGr, and Option on a Mac, are used to type characters.
const ours = event => !event.isComposing && !event.metaKey &&
  (event.getModifierState("AltGraph") || !event.ctrlKey && !(event.altKey && /^\w/.test(event.key)));

// Keyboard is a hidden input field. During text entry it accepts text, including from an input method. Otherwise it
// only receives key events.
export class Keyboard {
  field = document.createElement("textarea");
  #tell;
  #leaving = false; // the last key was Escape, so Tab moves the focus out

  constructor(label, tell) {
    this.#tell = tell;
    Object.assign(this.field, {
      className: "play-keys", readOnly: true, autocapitalize: "off", spellcheck: false, ariaLabel: label,
      oninput: event => this.#take(event), oncompositionend: event => this.#take(event),
    });
  }

  focus() { this.field.focus({ preventScroll: true }); }

  typing(on) { this.field.readOnly = !on; }

  // press handles a key anywhere in the program's element. The browser keeps the navigation and activation keys on
  // buttons, and Tab if there are visible buttons to move to.
  press(event) {
    const { key, shiftKey, target } = event, here = target === this.field, writes = [...key].length === 1;
    const leaves = key === "Tab" && (shiftKey || this.#leaving || this.field.closest(".play-words"));
    this.#leaving = key === "Escape";
    if (leaves || !ours(event)) return;
    if (here ? writes ? !this.field.readOnly : !names[key] : key === " " || !writes && key !== "Escape") return;
    event.preventDefault();
    this.#send(key);
  }

  #take({ isComposing, inputType }) {
    if (isComposing) return;
    const text = this.field.value;
    this.field.value = "";
    if (inputType === "insertFromPaste") this.#tell("paste", text);
    else for (const sign of text) this.#send(sign);
  }

  #send(key) { this.#tell("key", key === " " ? "space" : names[key] ?? key); }
}
