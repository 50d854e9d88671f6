// What the program says, as text of the page with buttons. The text is for small screens, and for screen readers.
import { Buttons } from "./buttons.js";
import { element, fill, rich } from "./element.js";

export class Says {
  place = element("section", "play-says");
  #tell;
  #words = element("div", "play-text");
  #buttons = new Buttons(choice => this.#choose(choice));
  #file = element("input", "");
  #choices = [];
  #chose = false; // what comes now is the answer to the user

  // open takes the files that the user has chosen.
  constructor(tell, line, open) {
    this.#tell = tell;
    this.#words.ariaLive = "polite"; // what is new is read out
    this.#words.onclick = ({ target }) => this.#choose(this.#choices.find(({ key }) => isKey(target, key)));
    Object.assign(this.#file, { type: "file", onchange: () => open(this.#file.files) });
    this.place.append(this.#words, line, ...this.#buttons.places);
  }

  show({ title, head, text, lines = [], choices = [], more }) {
    const top = [{ name: "h2", kind: "title", text: title }, { kind: "head", text: head }, { kind: "now", text }];
    this.#choices = choices;
    const news = fill(this.#words, [...top.filter(({ text }) => text), ...lines], paragraph);
    this.#buttons.show(choices, more);
    for (const code of this.#words.querySelectorAll("code")) name(code, choices);
    if (news && this.#chose) this.#begin();
  }

  // begin lets the user read from the beginning.
  #begin() {
    const { parentElement: all } = this.place;
    this.#chose = false;
    all.scrollTop = 0;
    if (all.getBoundingClientRect().top < 0) all.scrollIntoView();
  }

  // choose tells what the user wants, and where it stands now.
  #choose(choice) {
    if (!choice) return;
    if (choice.file) return this.#file.click();
    this.#chose = true;
    const same = ({ key, text, note }) => key === choice.key && text === choice.text && note === choice.note;
    this.#tell("choose", this.#choices.findIndex(same), choice.text);
  }
}

// isKey says whether a sentence names a key there: it can be tapped, as if it were one.
const isKey = (place, key) => place.localName === "code" && place.key === key;

// keyless are screens whose buttons do not show their keys.
const keyless = matchMedia("not (pointer: fine)");

// name marks a key in a sentence. Who sees no keys finds there the words of the button that always stands for it.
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
