// Plays the recording of package story on the front page. The first action that changes the cluster starts the engine,
// which continues from the nearest share code.
const $ = id => document.getElementById(id), figure = $("story"), words = figure.dataset;
const { scenes, frames, messages } = await (await fetch(new URL("story.json", import.meta.url))).json();

// Frames omit whatever has not changed.
frames.forEach((frame, at) => {
  frame.members = frame.members.map((member, n) => member ?? frames[at - 1].members[n]);
  frame.code ??= frames[at - 1].code;
});
const rest = 2, length = scenes.reduce((sum, scene) => (scene.start = sum) + scene.seconds, 0); // in seconds

// Each frame gets a second of the playback. Time passes faster while there are only heartbeats.
const eventful = ({ at }) => messages.some(({ kind, sent, arrives }) =>
  (kind === "vote" || kind === "append") && sent - 5 <= at && at < arrives + 45);
for (const { from, to, start, seconds } of scenes) {
  const own = frames.filter(({ at }) => from <= at && at < to), weights = own.map(frame => eventful(frame) ? 1 : .45);
  const unit = seconds / weights.reduce((a, b) => a + b);
  own.reduce((second, frame, n) => (frame.second = second) + weights[n] * unit, start);
}
frames.at(-1).second = length;
const columns = Math.max(...frames.at(-1).members.map(member => member.rows[0].length));

function add(parent, name, attributes = {}) {
  const made = parent.appendChild(document.createElementNS(parent.namespaceURI, name));
  return set(made, attributes);
}

// set changes only the attributes and text that differ, which keeps transitions and screen readers undisturbed.
function set(element, { text, ...attributes }) {
  if (text !== undefined && element.textContent !== text) element.textContent = text;
  for (const [name, value] of Object.entries(attributes)) {
    if (element.getAttribute(name) !== `${value}`) element.setAttribute(name, value);
  }
  return element;
}

const between = (a, b, part) => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });
const line = (a, b) => ({ x1: a.x, y1: a.y, x2: b.x, y2: b.y });
const color = term => `term${term % 4}`;

const radius = 46;
const members = frames[0].members.map((_, n, all) => {
  const angle = 2 * Math.PI * n / all.length, x = 270 + 212 * Math.sin(angle), y = 189 - 136 * Math.cos(angle);
  const name = `n${n + 1}`, group = add($("members"), "g", { transform: `translate(${x} ${y})`, role: "button", tabindex: 0 });
  add(group, "circle", { r: radius, class: "disc" });
  const timer = add(group, "circle", { r: radius, class: "timer", pathLength: 100, transform: "rotate(-90)" });
  add(group, "text", { y: -10, class: "name", text: name });
  const role = add(group, "text", { y: 10, class: "role" }), term = add(group, "text", { y: 28 });
  const request = add(group, "g", { transform: n ? `translate(${x < 270 ? 2 : -2} -68)` : "translate(112 -22)" });
  add(request, "rect", { x: -54, y: -15, width: 108, height: 28, rx: 14 });
  group.onclick = () => takeOver(`${shown.members[n].role === "down" ? "restart" : "crash"} ${name}`, group);
  group.onkeydown = event => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    group.onclick();
  };
  $("logs").rows[n].cells[0].textContent = name;
  return { x, y, name, group, timer, role, term, request, put: add(request, "text", { y: 5 }) };
});
const links = members.flatMap((a, from) =>
  members.slice(0, from).map((b, to) => ({ from, to, drawn: add($("links"), "line", line(a, b)) })));
for (const row of figure.querySelectorAll("tr")) for (let n = 0; n < columns; n++) row.insertCell();

function drawMember(state, timer, member) {
  const role = words[state.role], term = words.term.replace("#", state.term);
  set(member.group, {
    class: `${state.role} ${color(state.term)}`,
    "aria-label": `${member.name}, ${role}, ${term}. ${state.role === "down" ? words.restart : words.kill}`,
  });
  set(member.timer, { "stroke-dasharray": `${timer} 100`, visibility: timer ? "visible" : "hidden" });
  set(member.role, { text: role });
  set(member.term, { text: term });
  set(member.request, { class: `request ${state.request ? state.done ? "done" : "pending" : ""}` });
  if (state.request) set(member.put, { text: `${state.request} ${state.done ? "✓" : "…"}` });
}

function drawRow(row, cells) {
  for (let n = 0; n < columns; n++) {
    const { text = "", term, final } = cells[n] ?? {};
    set(row.cells[n + 1], { text, class: text && `${color(term)} ${final ? "final" : "open"}` });
  }
}

// drawPartition draws a line through the two edges of the ring that are cut, if any.
function drawPartition(states) {
  const cuts = states.flatMap(({ cut }, n) => cut ? [n] : []), side = n => n > cuts[0] && n <= cuts[1];
  for (const { from, to, drawn } of links) set(drawn, { class: side(from) === side(to) ? "" : "cut" });
  set($("cut"), { class: cuts.length ? "on" : "" });
  if (!cuts.length) return;
  const [a, b] = cuts.map(n => between(members[n], members[(n + 1) % members.length], .5));
  const top = between(a, b, 1.32);
  set($("cut").firstChild, line(between(a, b, -.22), top));
  set($("cut").lastChild, { x: top.x, y: top.y - 9 });
}

// drawMessage draws a message if it is in flight. A lost message fades on its way.
function drawMessage(message, now) {
  const { from, to, sent, arrives, term, kind, lost } = message, part = (now - sent) / (arrives - sent);
  if (part < 0 || part > (lost ? .55 : 1)) {
    message.drawn?.remove();
    message.drawn = null;
    return;
  }
  if (!message.drawn) {
    const text = kind === "vote" ? words.vote : message.text;
    message.drawn = add($("messages"), "g", { class: `${kind} ${lost ? "lost" : color(term)}` });
    if (text) {
      add(message.drawn, "rect", { x: -26, y: -13, width: 52, height: 26, rx: 8 });
      add(message.drawn, "text", { y: 5, text });
    } else {
      add(message.drawn, "circle", { r: kind === "response" ? 5 : 7 });
    }
  }
  const a = members[from - 1], b = members[to - 1], inset = radius / Math.hypot(b.x - a.x, b.y - a.y);
  const { x, y } = between(a, b, inset + part * (1 - 2 * inset));
  set(message.drawn, { transform: `translate(${x} ${y})`, opacity: lost ? Math.min(1, (.55 - part) * 6) : 1 });
}

let shown, position = 0, playing = false, last = 0;

function draw() {
  const at = scenes.findLastIndex(({ start }) => start <= position);
  const index = frames.findLastIndex(({ second }) => second <= position), next = frames[index + 1];
  shown = frames[index];
  const now = shown.at + (next ? (next.at - shown.at) * (position - shown.second) / (next.second - shown.second) : 0);
  shown.members.forEach((state, n) => {
    drawMember(state, shown.timers[n], members[n]);
    set($("logs").rows[n], { class: `${state.role} ${state.cut && n < members.length - 1 ? "cut" : ""}` });
    state.rows.forEach((cells, layer) => drawRow(layer ? $("inside").rows[layer - 1] : $("logs").rows[n], cells));
  });
  drawPartition(shown.members);
  for (const message of messages) drawMessage(message, now);
  for (const list of figure.querySelectorAll("ol")) {
    [...list.children].forEach((item, n) => set(item, { class: n === at ? "now" : "" }));
  }
  set($("time"), { "aria-valuetext": figure.querySelector("figcaption .now").textContent }).value = position;
  $("timeline").style.setProperty("--done", `${Math.min(1, position / length) * 100}%`);
}

function advance(time) {
  if (playing && !$("time").matches(":active")) {
    position = (position + Math.min(.25, Math.max(0, time - last) / 1000) * $("speed").value) % (length + rest);
    draw();
  }
  last = time;
  requestAnimationFrame(advance);
}

function setPlaying(on) {
  playing = on;
  $("pause").ariaPressed = !on;
}

// takeOver replaces the recording with the engine, and runs a command there. The recording returns when it exits.
async function takeOver(command, touched) {
  const stage = $("stage"), end = problem => {
    figure.inert = figure.hidden = false;
    stage.hidden = $("return").hidden = true;
    touched.removeAttribute("aria-busy");
    $("trouble").hidden = !($("trouble").textContent = problem);
  };
  const open = shown.code, needsLeader = command.endsWith(" leader");
  const leader = shown.members.reduce((best, { role, term }, n, all) =>
    role === "leader" && !(all[best]?.term > term) ? n : best, -1);
  if (needsLeader && leader < 0) { // wait until there is one
    position += .5;
    draw();
    return takeOver(command, touched);
  }
  setPlaying(false);
  figure.inert = $("trouble").hidden = true;
  touched.setAttribute("aria-busy", true);
  stage.hidden = false;
  stage.addEventListener("leave", ({ detail }) => end(detail), { once: true });
  try {
    const { play } = await import(new URL("play/play.js", import.meta.url));
    const line = needsLeader ? command.replace("leader", members[leader].name) : command;
    await play(stage, { open, line, lang: document.documentElement.lang });
    figure.hidden = true;
    $("return").hidden = false;
    stage.scrollIntoView({ block: "nearest" });
    stage.querySelector(".play-keys")?.focus({ preventScroll: true });
  } catch (problem) {
    end(problem.message);
  }
}

for (const button of $("actions").children) button.onclick = () => takeOver(button.dataset.command, button);
scenes.forEach(({ seconds }, n) => $("timeline").firstChild.children[n].style.flexGrow = seconds);
$("pause").onclick = () => setPlaying(!playing);
$("time").max = length;
$("time").oninput = () => {
  position = $("time").valueAsNumber;
  draw();
};
// With reduced motion, the page opens paused at the end of the scene with two leaders.
const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
if (still) position = scenes[4].start - .2;
setPlaying(!still);
draw();
figure.className = "ready";
requestAnimationFrame(advance);
