// element creates an element. Its text is never parsed as HTML.
export function element(name, of, text = "") {
  const made = document.createElement(name);
  made.className = of;
  made.textContent = text;
  return made;
}

// rich creates an element in which spans in backquotes become code elements.
export function rich(name, text) {
  const made = element(name, "");
  made.append(...text.split("`").map((part, at) => at % 2 ? element("code", "", part) : part));
  return made;
}

// fill gives a list one element per item, and reports whether any is new. Unchanged items keep their elements, because
// the user may be touching one.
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
