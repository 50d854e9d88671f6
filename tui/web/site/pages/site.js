// Progressive enhancements. All text is readable without JavaScript.
{
  const $ = id => document.getElementById(id);
  const root = new URL(".", document.currentScript.src);

  // A fragment such as #demo=two-leaders, or a share code, opens the program.
  const follow = () => {
    const lang = document.documentElement.lang === "zh" ? "?lang=zh" : ""; // default: the browser's language
    if (/^#((demo|lesson|scene)=|es\d+-)/.test(location.hash)) location.replace(`${root}play/${lang}${location.hash}`);
  };
  addEventListener("hashchange", follow);
  follow();

  // Cache visited pages for offline use.
  const loaded = () => performance.getEntriesByType("resource").map(file => file.name);
  addEventListener("load", () => self === top && navigator.serviceWorker?.register(new URL("offline.js", root))
    .then(() => navigator.serviceWorker.ready)
    .then(({ active }) => active.postMessage([location.href, ...loaded()]), () => {}));

  // In an iframe, show only the question and its recording.
  if (self !== top) {
    document.documentElement.className = "framed";
    $("home").href = location.href;
    for (const link of document.links) link.target = "_blank";
  }

  // offer shows a button and sets its click handler.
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

  // Load the recording on demand.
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
      if (self === top) $("begin").scrollIntoView({ block: "nearest" }); // keep the captions and buttons visible
    } catch (problem) {
      complain(problem);
    }
    button.disabled = false;
  };
  offer("watch", watch);
  if ($("poster")) $("poster").onclick = () => $("watch").click();

  // The program replaces the recording at its first frame. The recording returns when the program exits.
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
      // This button opens the cluster in the state shown in the image, without replaying the demo.
      const open = button.dataset.open.replace(/^demo=/, "after=");
      const loading = () => self === top && $("begin").scrollIntoView({ block: "nearest" }); // show the loading message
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

  // Confirm a copy on the button itself.
  const copy = text => async button => {
    await navigator.clipboard.writeText(text);
    button.textContent = button.dataset.done;
  };
  if (navigator.clipboard) { // unavailable over plain HTTP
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
