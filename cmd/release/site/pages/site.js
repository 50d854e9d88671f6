// What the pages do beyond being read. Without this program they have all their texts.
{
  const $ = id => document.getElementById(id);
  const root = new URL(".", document.currentScript.src);

  // A link such as #demo=two-leaders, or one to a moment, opens the program.
  const follow = () => {
    const lang = document.documentElement.lang === "zh" ? "?lang=zh" : ""; // else it is the reader's
    if (/^#((demo|lesson|scene)=|es\d+-)/.test(location.hash)) location.replace(`${root}play/${lang}${location.hash}`);
  };
  addEventListener("hashchange", follow);
  follow();

  // What was seen can be seen again without a network.
  addEventListener("load", () => self === top && navigator.serviceWorker?.register(new URL("offline.js", root))
    .then(() => navigator.serviceWorker.ready)
    .then(({ active }) => active.postMessage([location.href, ...[...document.images].map(i => i.src)]), () => {}));

  // Whoever looks for a question sees those that have all the words, in their answers, too.
  const find = $("find");
  if (find) {
    const chapters = [...document.querySelectorAll(".chapter")];
    const shows = (place, yes) => { place.hidden = !yes; return yes; };
    find.hidden = false;
    find.oninput = () => {
      const words = find.value.toLowerCase().split(/\s+/);
      const has = item => words.every(word => item.textContent.toLowerCase().includes(word));
      const found = chapters.filter(c => shows(c, [...c.querySelectorAll("li")].filter(i => shows(i, has(i))).length));
      $("none").hidden = found.length > 0;
    };
  }

  // In somebody else's page there is room for the question and its film.
  if (self !== top) {
    document.documentElement.className = "framed";
    $("home").href = location.href;
    for (const link of document.links) link.target = "_blank";
  }

  // offer shows a button, and does what it is for when it is pressed.
  const offer = (id, does) => {
    const button = $(id);
    if (!button) return;
    button.hidden = false;
    button.onclick = () => does(button);
  };

  const complain = problem => {
    $("trouble").textContent = problem.message;
    $("trouble").hidden = false;
  };

  // The film comes when somebody wants to see it.
  const watch = async button => {
    button.disabled = true;
    try {
      const film = await fetch($("poster").src.replace(/svg$/, "json"));
      playFilm($("player"), await film.json());
      $("poster").hidden = button.hidden = true;
      $("shows")?.remove();
      $("player").hidden = false;
      $("play").click();
      $("play").focus({ preventScroll: true });
      if (self === top) $("begin").scrollIntoView({ block: "nearest" }); // with the captions, and what comes next
    } catch (problem) {
      complain(problem);
    }
    button.disabled = false;
  };
  offer("watch", watch);
  if ($("poster")) $("poster").onclick = () => $("watch").click();

  // The program takes the place of the film once it shows something. When it ends, the film is back.
  const start = async button => {
    const stage = $("stage"), swap = live => {
      stage.hidden = !live;
      $("film").hidden = $("begin").hidden = live;
    };
    button.disabled = true;
    stage.hidden = false;
    $("trouble").hidden = true;
    stage.addEventListener("leave", ({ detail: message }) => {
      swap(false);
      if (message) complain({ message });
    }, { once: true });
    try {
      const { play } = await import(new URL("play/play.js", root));
      // The film has its own button: this one gives the cluster, as the picture shows it.
      const open = button.dataset.open.replace(/^demo=/, "after=");
      const loading = () => self === top && $("begin").scrollIntoView({ block: "nearest" }); // below what says so
      await play(stage, { open, lang: document.documentElement.lang, loading });
      if ($("play").textContent === $("play").dataset.pause) $("play").click();
      swap(true);
      stage.scrollIntoView({ block: "nearest" });
      if (!stage.contains(document.activeElement)) {
        stage.querySelector("button, input, textarea, [tabindex]")?.focus({ preventScroll: true });
      }
    } catch (problem) {
      swap(false);
      complain(problem);
    }
    button.disabled = false;
  };
  offer("try", start);
  if (location.hash === "#play") $("try")?.click();

  // What is copied says on the button that it is.
  const copy = text => async button => {
    await navigator.clipboard.writeText(text);
    button.textContent = button.dataset.done;
  };
  if (navigator.clipboard) { // a page that came without encryption has none
    const address = location.href.replace(/#.*/, ""), frame = document.createElement("iframe");
    frame.src = address;
    frame.title = document.querySelector("h1").textContent;
    frame.width = 640;
    frame.height = 600;
    frame.allow = "fullscreen; clipboard-write";
    offer("share", copy(address));
    offer("embed", copy(frame.outerHTML));
  }
}
