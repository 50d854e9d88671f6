// Renders the program's text and buttons as HTML, for small screens and screen readers.
import { Buttons } from "./buttons.js";
import { element, fill, rich } from "./element.js";

export class Says {
  place = element("section", "play-says");
  #tell;
  #words = element("div", "play-text");
  #details = element("div", "play-text play-details");
  #members = element("ul", "play-members");
  #buttons = new Buttons(choice => this.#choose(choice));
  #file = element("input", "");
  #choices = [];
  #chose = false; // the next update responds to a user's choice

  // open receives the files that the user selects.
  constructor(tell, line, open) {
    this.#tell = tell;
    this.#words.ariaLive = "polite"; // screen readers announce changes
    this.#words.onclick = ({ target }) => this.#choose(this.#choices.find(({ key }) => isKey(target, key)));
    Object.assign(this.#file, { type: "file", onchange: () => open(this.#file.files) });
    this.place.append(...this.#buttons.top, this.#words, line, ...this.#buttons.places, this.#details, this.#members);
  }

  show({ title, head, text, lines = [], choices = [], members = [], more }) {
    const top = [{ name: "h2", kind: "title", text: title }, { kind: "head", text: head }, { kind: "now", text }];
    this.#choices = choices;
    const isDetail = ({ kind }) => kind === "detail", prose = lines.filter(line => !isDetail(line));
    const news = fill(this.#words, [...top.filter(({ text }) => text), ...prose], paragraph);
    fill(this.#details, lines.filter(isDetail), paragraph);
    fill(this.#members, members, text => element("li", "", text));
    this.#buttons.show(choices, more);
    for (const code of this.#words.querySelectorAll("code")) name(code, choices);
    if (news && this.#chose) this.#begin();
  }

  // begin scrolls to the start of the text.
  #begin() {
    const { parentElement: all } = this.place;
    this.#chose = false;
    all.scrollTop = 0;
    if (all.getBoundingClientRect().top < 0) all.scrollIntoView();
  }

  // choose sends a choice and its current position to the program.
  #choose(choice) {
    if (!choice) return;
    if (choice.file) return this.#file.click();
    this.#chose = true;
    const same = ({ key, text, note }) => key === choice.key && text === choice.text && note === choice.note;
    this.#tell("choose", this.#choices.findIndex(same), choice.text);
  }
}

// isKey reports whether a code span names a key, which can then be tapped.
const isKey = (place, key) => place.localName === "code" && place.key === key;

// keyless matches screens on which buttons do not show their shortcut keys.
const keyless = matchMedia("not (pointer: fine)");

// name marks up a key in a sentence. Without a keyboard, it shows the label of the equivalent button instead.
function name(code, choices) {
  code.key ??= code.textContent;
  const choice = choices.find(({ key }) => isKey(code, key));
  const text = choice?.group && keyless.matches ? choice.text : code.key;
  code.classList.toggle("play-key", Boolean(choice));
  if (code.textContent !== text) code.textContent = text;
}

function paragraph({ name = "p", kind = "", mark, text }) {
  const made = element(name, `play-${kind || "plain"}`);
  if (mark) made.append(element("b", "", mark), " ");
  made.append(rich("span", text));
  return made;
}
