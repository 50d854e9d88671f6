// The choices of the program as buttons, each where the program wants it: see screentext.Choice.
import { element, fill, rich } from "./element.js";

// soon is how many milliseconds a button takes no tap at first. Nobody is so fast: the tap was meant for what stood
// there before, or it was the second one of two.
const soon = 250;

export class Buttons {
  #choose;
  #bar = element("div", "play-bar");
  #main = element("div", "play-main");
  #groups = element("div", "play-groups");
  #rest = element("div", "play-rest");
  #more = element("button", "play-more");
  #back = element("div", "play-back");
  #sheet = element("dialog", "play-sheet");
  #folded = element("div", "play-folded");
  #close = element("button", "play-close");
  places = [this.#bar, this.#back, this.#sheet];

  constructor(choose) {
    this.#choose = choose;
    this.#more.append(element("span", ""));
    this.#close.append(element("span", ""));
    Object.assign(this.#more, { hidden: true, ariaHasPopup: "dialog", onclick: () => this.#sheet.showModal() });
    this.#sheet.onclick = () => this.#sheet.close(); // wherever, also beside it
    this.#sheet.onkeydown = event => this.#press(event);
    this.#sheet.append(this.#folded, this.#close);
    this.#bar.append(this.#main, this.#groups, this.#rest, this.#more);
  }

  show(choices, more) {
    const put = (list, is) => this.#put(list, choices.filter(is));
    const inRow = ({ place, group }) => !group && (!place || place === "drawn");
    put(this.#main, choice => inRow(choice) && choice.main);
    put(this.#rest, choice => inRow(choice) && !choice.main);
    put(this.#back, ({ place }) => place === "back");
    put(this.#folded, ({ place }) => place === "folded");
    const names = [...new Set(choices.map(({ group }) => group).filter(Boolean))];
    fill(this.#groups, names, heading);
    for (const [at, name] of names.entries()) put(this.#groups.children[at].lastChild, ({ group }) => group === name);
    this.#more.hidden = !more;
    if (!more) return this.#sheet.close();
    this.#more.firstChild.textContent = this.#sheet.ariaLabel = more.open;
    this.#close.firstChild.textContent = more.close;
  }

  // put fills a list. A button that turns grey or comes back stays the same element: a new one would lose the tap.
  #put(list, choices) {
    fill(list, choices.map(({ off, ...lasting }) => lasting), this.#button);
    for (const [at, { off }] of choices.entries()) list.children[at].ariaDisabled = off ?? null; // it still says why
  }

  // press lets the keys that are written on the folded buttons do their work. Escape only closes.
  #press(event) {
    if (event.key === "Escape") event.stopPropagation();
    else if (/^\S$/.test(event.key)) this.#sheet.close();
  }

  #button = choice => {
    const { key, text, note, place } = choice, since = performance.now();
    const made = element("button", place === "drawn" ? "play-drawn" : "");
    if (key) made.append(element("kbd", "", key), " ");
    made.append(rich("span", text));
    if (note) made.append(" ", rich("small", note));
    made.onclick = ({ detail: taps }) => taps && performance.now() - since < soon || this.#choose(choice);
    return made;
  };
}

// heading makes a group that has no buttons yet.
function heading(name) {
  const made = element("div", "play-group"), title = element("p", "", name);
  Object.assign(made, { role: "group", ariaLabel: name });
  title.ariaHidden = true;
  made.append(title, element("div", ""));
  return made;
}
