"use strict";
// playFilm plays a recording with Cells, using the elements of player.html. place is an ancestor of those elements and
// receives the key events. Times are in milliseconds. Each frame is a time followed by the changed cells. Text from
// the recording is only ever set as textContent or drawn on the canvas.
function playFilm(place, film) {
  const $ = id => document.getElementById(id);
  const { pictures, marks, end } = film;
  const chapters = marks.filter(m => m.name || m.shot);
  const calm = matchMedia("(prefers-reduced-motion: reduce)");

  const canvas = $("picture"), cells = new Cells(canvas);
  cells.resize(film);
  cells.learn(film.looks, film.shapes);
  place.style.setProperty("--ratio", canvas.width / canvas.height);

  let seen;           // number of frames applied to cells
  let now = Infinity; // current playback time
  let playing = 0;    // ID of the pending animation frame request, or 0 if paused

  // seek shows the recording at the given time.
  function seek(time) {
    if (time < now) {
      cells.clear();
      seen = 0;
    }
    now = time;
    while (seen < pictures.length && pictures[seen][0] <= now) cells.write(pictures[seen++].slice(1));
    cells.paint();
    tell();
    name();
  }

  let asked = -1;        // index of the question whose answers are shown, or -1
  const bets = new Map(); // the viewer's answer to each question

  // ask shows the answer buttons for the question at the given index in marks.
  function ask(question) {
    if (question === asked) return;
    asked = question;
    $("answers").replaceChildren(...(marks[question]?.answers || []).map((text, n) => {
      const button = document.createElement("button");
      button.textContent = text;
      button.onclick = () => bet(n);
      return button;
    }));
    show();
  }

  function show() {
    for (const [n, button] of [...$("answers").children].entries()) button.ariaPressed = bets.get(asked) === n;
  }

  // bet records the viewer's answer and resumes playback.
  function bet(n) {
    bets.set(asked, n);
    show();
    if (!playing) play();
  }

  // whole inserts word joiners after hyphens, so that the browser does not split flags such as --rev.
  const whole = text => text.replace(/-(?=\S)/g, "-\u2060");

  // rich converts text with backticks to a list of strings and code elements.
  const rich = text => text.split("`").map((part, at) =>
    at % 2 ? Object.assign(document.createElement("code"), { textContent: part }) : part);

  // tell updates the caption, answers and chapter buttons. Answers stay visible until the outcome has been explained.
  function tell() {
    const at = marks.findLastIndex(m => m.at <= now), says = whole(marks[at]?.says || "");
    if ($("caption").textContent !== says.replaceAll("`", "")) $("caption").replaceChildren(...rich(says));
    const question = marks.findLastIndex((m, i) => i <= at && m.answers);
    const told = marks.findIndex((m, i) => i > question && m.name);
    ask(told < 0 || at <= told ? question : -1);
    const here = chapter();
    for (const [i, item] of [...$("chapters").children].entries()) {
      item.firstChild.ariaCurrent = i === here ? "step" : null;
      const { at } = chapters[i], to = i + 1 < chapters.length ? chapters[i + 1].at : end;
      item.style.setProperty("--done", over() ? 1 : Math.min(1, Math.max(0, (now - at) / (to - at))));
    }
  }

  const chapter = () => chapters.findLastIndex(c => c.at <= now);

  // over reports whether all frames and captions have been shown.
  const over = () => now >= end || seen === pictures.length && marks.every(m => m.at <= now);

  function pause() {
    cancelAnimationFrame(playing);
    playing = 0;
    name();
  }

  // name sets the label of the play button while playback is paused.
  function name() {
    if (!playing) $("play").textContent = over() ? words.again : words.play;
  }

  // play plays up to the next named chapter and pauses there.
  // It skips the reading pause at the current position, since the viewer has chosen to continue.
  function play() {
    if (over()) seek(0);
    const stop = chapters.find(c => c.name && c.at > now)?.at ?? end;
    const next = Math.min(pictures[seen]?.[0] ?? end, marks.find(m => m.at > now)?.at ?? end);
    const from = chapters[chapter()]?.shot ? now : next; // demo segments keep their reading time
    let start;
    const go = clock => {
      start ??= clock;
      const time = Math.min(from + clock - start, stop);
      // With reduced motion, show one frame per second.
      if (!calm.matches || time === stop || time - now >= 1000) seek(time);
      if (time < stop) playing = requestAnimationFrame(go);
      else pause();
    };
    playing = requestAnimationFrame(go);
    $("play").textContent = words.pause;
  }

  const toggle = () => playing ? pause() : play();

  // step shows the next or the previous frame.
  function step(by) {
    pause();
    const picture = pictures[by > 0 ? seen : seen - 2];
    seek(picture ? picture[0] : by > 0 ? end : 0);
  }

  // turn seeks to the next or previous chapter. Going back first returns to the start of the current one.
  function turn(by) {
    const here = chapter(), begun = here >= 0 && now > chapters[here].at;
    const to = chapters[here + (by < 0 && begun ? 0 : by)];
    pause();
    seek(to ? to.at : by < 0 ? 0 : end);
  }

  const words = { play: $("play").textContent, ...$("play").dataset };
  const keys = {
    " ": toggle, ArrowRight: () => turn(1), ArrowLeft: () => turn(-1), ".": () => step(1), ",": () => step(-1),
  };
  place.addEventListener("keydown", e => {
    if (e.ctrlKey || e.altKey || e.metaKey) return;
    const answer = e.key.length === 1 && $("answers").children[e.key.charCodeAt(0) - 97];
    if (answer) answer.click();
    if (!keys[e.key]) return;
    if (e.key === " " && e.target instanceof HTMLButtonElement) return; // space activates the button
    e.preventDefault();
    keys[e.key]();
  });
  // After a mouse click, focus the play button so that space toggles playback.
  place.addEventListener("click", e => { if (e.detail) $("play").focus(); });
  canvas.onclick = $("play").onclick = toggle;
  $("step").onclick = () => step(1);
  for (const c of chapters) {
    const item = document.createElement("li"), button = document.createElement("button");
    button.textContent = c.name ?? c.shot;
    button.onclick = () => {
      pause();
      seek(c.at);
      if (c.shot) play();
    };
    item.append(button);
    $("chapters").append(item);
  }
  seek(0);
}
