// Renders the program's choices as buttons; see screentext.Choice.
import { element, fill, rich } from "./element.js";

// soon is the time in milliseconds for which a new button ignores taps. An earlier tap was aimed at the previous
// button, or is the second half of a double tap.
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
  #tabs = element("nav", "play-tabs");
  #tools = element("div", "play-tools");
  top = [this.#tabs, this.#tools]; // directly below the canvas
  places = [this.#bar, this.#back, this.#sheet];

  constructor(choose) {
    this.#choose = choose;
    this.#more.append(element("span", ""));
    this.#close.append(element("span", ""));
    Object.assign(this.#more, { hidden: true, ariaHasPopup: "dialog", onclick: () => this.#sheet.showModal() });
    this.#sheet.onclick = () => this.#sheet.close(); // a click anywhere closes it
    this.#sheet.onkeydown = event => this.#press(event);
    this.#sheet.append(this.#folded, this.#close);
    this.#bar.append(this.#main, this.#groups, this.#rest, this.#more);
  }

  show(choices, more) {
    const put = (list, is) => this.#put(list, choices.filter(is));
    const inRow = ({ place, group }) => !group && (!place || place === "drawn");
    put(this.#main, choice => inRow(choice) && choice.main);
    put(this.#rest, choice => inRow(choice) && !choice.main);
    put(this.#tabs, ({ place }) => place === "tab");
    put(this.#tools, ({ place }) => place === "tool");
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

  // put fills a list. Disabling or enabling a button keeps its element, because replacing it would lose a tap.
  #put(list, choices) {
    fill(list, choices.map(({ off, on, ...lasting }) => lasting), this.#button);
    for (const [at, { off = null, on = null }] of choices.entries()) {
      Object.assign(list.children[at], { ariaDisabled: off, ariaCurrent: on }); // a disabled button stays clickable
    }
  }

  // press handles the shortcut keys of the buttons in the "more" sheet. Escape only closes the sheet.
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

// heading creates an empty button group.
function heading(name) {
  const made = element("div", "play-group"), title = element("p", "", name);
  Object.assign(made, { role: "group", ariaLabel: name });
  title.ariaHidden = true;
  made.append(title, element("div", ""));
  return made;
}
