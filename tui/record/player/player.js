"use strict";
// playFilm shows a film with Cells, in the elements of player.html. They lie somewhere inside place: there the keys are
// listened to. Times are milliseconds. A picture is its time and what is new in it. Texts of the film only ever become the
// text of an element, or letters on the canvas.
function playFilm(place, film) {
  const $ = id => document.getElementById(id);
  const { pictures, marks, end } = film;
  const chapters = marks.filter(m => m.name || m.shot);
  const calm = matchMedia("(prefers-reduced-motion: reduce)");

  const canvas = $("picture"), cells = new Cells(canvas);
  cells.resize(film);
  cells.learn(film.looks, film.shapes);
  place.style.setProperty("--ratio", canvas.width / canvas.height);

  let seen;           // how many pictures are in the cells
  let now = Infinity; // time in the film
  let playing = 0;    // the request for the next picture

  // seek shows the film as it is at a time.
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

  let asked = -1;        // the question whose answers can be seen
  const bets = new Map(); // what somebody has bet, by its question

  // ask offers the answers to the question at a place among the marks.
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

  // bet keeps an answer. Who has bet wants to see what happens.
  function bet(n) {
    bets.set(asked, n);
    show();
    if (!playing) play();
  }

  // whole keeps words together: a browser would break a line behind a hyphen, and --rev is one word.
  const whole = text => text.replace(/-(?=\S)/g, "-\u2060");

  // rich are the parts of a text in which backticks stand around code.
  const rich = text => text.split("`").map((part, at) =>
    at % 2 ? Object.assign(document.createElement("code"), { textContent: part }) : part);

  // tell says what belongs to the picture. A bet stands until what came of it has been told.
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

  // over says whether nothing more will be shown or told.
  const over = () => now >= end || seen === pictures.length && marks.every(m => m.at <= now);

  function pause() {
    cancelAnimationFrame(playing);
    playing = 0;
    name();
  }

  // name says on the button what it does while the film stands.
  function name() {
    if (!playing) $("play").textContent = over() ? words.again : words.play;
  }

  // play goes on to the next chapter that has a name, and stops there.
  // Who goes on has read: the time in which all stands still is over.
  function play() {
    if (over()) seek(0);
    const stop = chapters.find(c => c.name && c.at > now)?.at ?? end;
    const next = Math.min(pictures[seen]?.[0] ?? end, marks.find(m => m.at > now)?.at ?? end);
    const from = chapters[chapter()]?.shot ? now : next; // a story leaves its own time to read
    let start;
    const go = clock => {
      start ??= clock;
      const time = Math.min(from + clock - start, stop);
      // Who wants less motion sees one picture a second.
      if (!calm.matches || time === stop || time - now >= 1000) seek(time);
      if (time < stop) playing = requestAnimationFrame(go);
      else pause();
    };
    playing = requestAnimationFrame(go);
    $("play").textContent = words.pause;
  }

  const toggle = () => playing ? pause() : play();

  // step shows the next picture, or the one before.
  function step(by) {
    pause();
    const picture = pictures[by > 0 ? seen : seen - 2];
    seek(picture ? picture[0] : by > 0 ? end : 0);
  }

  // turn goes to the beginning of another chapter; back goes to that of this one first.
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
    if (e.key === " " && e.target instanceof HTMLButtonElement) return; // it is pressed
    e.preventDefault();
    keys[e.key]();
  });
  // After a click with the mouse the space key plays again.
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
