// element makes an element of the page. Whatever it says is text.
export function element(name, of, text = "") {
  const made = document.createElement(name);
  made.className = of;
  made.textContent = text;
  return made;
}

// rich is a text in which backticks stand around code.
export function rich(name, text) {
  const made = element(name, "");
  made.append(...text.split("`").map((part, at) => at % 2 ? element("code", "", part) : part));
  return made;
}

// fill gives a list one element for each item, and says whether one is new. What stays keeps its element: a finger may
// be on it.
export function fill(list, items, make) {
  const old = [...list.children];
  let news = false;
  const all = items.map(item => {
    const text = JSON.stringify(item), at = old.findIndex(one => one.item === text);
    if (at >= 0) return old.splice(at, 1)[0];
    news = true;
    return Object.assign(make(item), { item: text });
  });
  for (const one of old) one.remove();
  for (const [at, one] of all.entries()) if (list.children[at] !== one) list.insertBefore(one, list.children[at]);
  return news;
}
