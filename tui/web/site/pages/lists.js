// Search and the learner's progress, on the pages that list lessons or demos.
const $ = id => document.getElementById(id);

// search shows the items that match the whole query, or each of its words, by their text or by a glossary term.
async function search(field) {
  field.hidden = false;
  let index;
  field.oninput = async () => {
    index ??= fetch(new URL("search.json", import.meta.url)).then(r => r.json()).catch(() => ({ terms: [], pages: {} }));
    const { terms, pages } = await index, query = field.value.trim().toLowerCase();
    const shows = (place, yes) => !(place.hidden = !yes);
    const matches = item => {
      const names = (pages[item.querySelector("a").getAttribute("href")] ?? []).flatMap(n => terms[n]);
      const has = word => item.textContent.toLowerCase().includes(word) ||
        names.some(name => ` ${name}`.includes(/^\w/.test(word) ? ` ${word}` : word) || `${name}s` === word);
      return has(query) || query.split(/\s+/).every(has);
    };
    const found = [...document.querySelectorAll(".chapter")]
      .filter(chapter => shows(chapter, [...chapter.querySelectorAll("li")].filter(i => shows(i, matches(i))).length));
    $("none").hidden = found.length > 0;
  };
}

// progress marks the lessons that the engine's progress file lists; see home.js and lessons.Progress.
function progress(total) {
  const request = indexedDB.open("etcdscope");
  request.onupgradeneeded = () => request.result.createObjectStore("files");
  request.onsuccess = () => {
    const file = request.result.transaction("files").objectStore("files").get("/home/.config/etcdscope/progress");
    file.onsuccess = () => {
      const states = new Map([...new TextDecoder().decode(file.result).matchAll(/^lesson (\S+) (\w+)/gm)].map(m => m.slice(1)));
      const items = [...document.querySelectorAll("[data-lesson]")];
      for (const item of items) {
        const state = item.dataset.state = states.get(item.dataset.lesson) ?? "";
        if (state) item.querySelector("small")?.append(` · ${total.dataset[state]}`);
      }
      const done = items.filter(item => item.dataset.state === "done").length;
      total.textContent = total.textContent.replace("0", done);
      if ($("meter")) $("meter").value = done;
      const next = items.find(item => item.dataset.state !== "done");
      if (next && $("continue")) $("continue").href = next.querySelector("a").href;
      if (next && $("continue") && states.size) $("continue").textContent = total.dataset.continue;
    };
  };
}

if ($("find")) search($("find"));
if ($("progress")) progress($("progress"));
