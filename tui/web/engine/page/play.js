// Starts the program inside a page.
import { files, size } from "./build.js";
import { element } from "./element.js";
import { Keyboard } from "./keyboard.js";
import { Line } from "./line.js";
import { Picture } from "./picture.js";
import { Says } from "./says.js";
import { words } from "./words.js";

// small matches screens on which the page renders the text, because the canvas is too small or there is no keyboard.
const small = matchMedia("(width < 600px), (pointer: coarse)");

const beside = name => new URL(name, import.meta.url);

// language returns a supported language: the requested one, or else the browser's.
export const language = asked => (asked || navigator.language).startsWith("zh") ? "zh" : "en";

// play runs the program in an empty element, and resolves when the first frame is drawn. open is a URL fragment such
// as "demo=two-leaders"; without it the program starts as in a terminal. again is a saved session that takes
// precedence if it still exists. loading is called once the element shows the loading message. line is a command to
// run at the start.
//
// The element receives a "place" event when the user navigates; see reload_js.go. When the program exits, the element
// is emptied and receives a "leave" event whose detail is the error, if any.
export async function play(stage, { open = "", lang, again, loading, line } = {}) {
  await style();
  const program = new Program(stage, language(lang));
  loading?.();
  await program.run(command(open), [], again);
  if (line) program.perform(line);
  keepOffline();
}

// keepOffline asks the service worker to cache the program for offline use, if possible.
function keepOffline() {
  navigator.serviceWorker?.register(beside("../offline.js")).then(() => navigator.serviceWorker.ready)
    .then(({ active }) => active.postMessage(files.map(name => beside(name).href)), () => {});
}

// command returns the command line for a URL fragment.
function command(open) {
  if (!open) return [];
  const [, what, name] = open.match(/^(demo|after|lesson|scene)=(.*)$/) ?? [];
  switch (what) {
    case "demo": return ["demo", "--", name];
    case "after": return ["demo", "--play", "--", name];
    case "lesson": return ["lesson", "--", name];
    case "scene": return ["present", "--", name];
    default: return ["open", "--", open];
  }
}

// Program is one run of the program in a Web Worker.
class Program {
  #stage;
  #lang;
  #worker = new Worker(beside("worker.js"), { type: "module" });
  #tell = (...what) => this.#worker.postMessage(what);
  #place = element("div", "play-place");
  #box = element("div", "play-program play-coming");
  #loading = element("p", "play-loading");
  #status = element("span", "");
  #progress = element("progress", "");
  #picture = new Picture(this.#box, this.#tell);
  #keyboard;
  #line = new Line(this.#tell);
  #says = new Says(this.#tell, this.#line.place, files => this.#open(files));
  #typing = false;
  #seen = () => this.#tell("hidden", document.hidden);
  #printed = "";
  #decoder = new TextDecoder();

  constructor(stage, lang) {
    this.#stage = stage;
    this.#lang = lang;
    this.#keyboard = new Keyboard(words[lang].picture, this.#tell);
    this.#loading.role = "status";
    this.#status.textContent = words[lang].loading;
    Object.assign(this.#progress, { max: size, value: 0, ariaLabel: words[lang].loading });
    this.#loading.append(this.#status, this.#progress);
    this.#box.append(this.#keyboard.field);
    this.#box.onclick = () => this.#keyboard.focus();
    this.#says.place.addEventListener("click", ({ detail: byMouse, target }) => {
      // Space and Enter go to the program instead of pressing the same button again.
      if (byMouse && !small.matches && !target.closest("[aria-haspopup]")) this.#keyboard.focus();
    });
    this.#place.onkeydown = event => this.#keyboard.press(event);
    this.#box.ondragover = event => event.preventDefault();
    this.#box.ondrop = event => {
      event.preventDefault();
      this.#open(event.dataTransfer.files);
    };
    this.#place.append(this.#box, this.#says.place, this.#loading);
    stage.append(this.#place);
    this.#fit();
    small.addEventListener("change", this.#fit);
    if (document.activeElement === document.body) this.#keyboard.focus(); // nothing else has the focus
    document.addEventListener("visibilitychange", this.#seen);
  }

  // run executes a command line, and resolves at the first frame. files is a list of [name, bytes] pairs.
  run(args, files = [], again = "") {
    return new Promise((shown, failed) => {
      this.#worker.onmessage = ({ data: [what, ...values] }) => {
        this.#hears[what](...values);
        if (what === "ended" && values[0]) failed(new Error(this.#printed)); // no effect after the first frame
        if (what === "ended" || what === "picture") shown();
      };
      this.#worker.onerror = event => {
        this.#end();
        const why = `${words[this.#lang].cannot} ${event.message ?? ""}`;
        failed(new Error(why));
        this.#stage.dispatchEvent(new CustomEvent("leave", { bubbles: true, detail: why }));
      };
      this.#tell("start", args, environment(this.#lang), files, again);
    });
  }

  // perform runs a line of the command language.
  perform(line) { this.#tell("command", line); }

  // Handlers for messages from the worker.
  #hears = {
    loaded: bytes => {
      const megabytes = n => (n / 1e6).toFixed(1);
      this.#status.textContent = words[this.#lang].loaded.replace("{n}", megabytes(bytes)).replace("{of}", megabytes(size));
      this.#progress.value = bytes;
    },
    starts: () => {
      this.#status.textContent = words[this.#lang].starts;
      this.#progress.removeAttribute("value"); // compilation reports no progress
    },
    picture: news => {
      if (this.#loading.isConnected) this.#appear();
      this.#picture.show(JSON.parse(news));
    },
    says: news => this.#say(JSON.parse(news)),
    place: detail => this.#stage.dispatchEvent(new CustomEvent("place", { detail: JSON.parse(detail) })),
    copy,
    printed: text => this.#printed += this.#decoder.decode(text, { stream: true }),
    file: download,
    ended: code => {
      this.#end();
      this.#stage.dispatchEvent(new CustomEvent("leave", { bubbles: true, detail: code ? this.#printed : "" }));
    },
  };

  // fit renders the text as HTML on small screens, and on the canvas otherwise.
  #fit = () => {
    const { classList } = this.#place;
    classList.toggle("play-words", small.matches);
    this.#tell("words", small.matches);
  };

  // say displays the program's text, and moves the focus if its element was removed.
  #say(said) {
    const { activeElement: held } = document, here = this.#place.contains(held), typing = Boolean(said.prompt);
    this.#line.show(said.prompt);
    this.#says.show(said);
    this.#keyboard.typing(typing && !small.matches);
    if (typing && !this.#typing) (small.matches ? this.#line : this.#keyboard).focus();
    else if (here && !held.checkVisibility()) this.#keyboard.focus();
    this.#typing = typing;
  }

  // appear replaces the loading message with the program.
  #appear() {
    this.#place.querySelector(".play-poster")?.remove();
    this.#loading.remove();
    this.#box.classList.remove("play-coming");
  }

  #end() {
    document.removeEventListener("visibilitychange", this.#seen);
    small.removeEventListener("change", this.#fit);
    this.#worker.terminate();
    this.#picture.close();
    this.#stage.replaceChildren();
  }

  // open opens a lesson, saved session or scenario file.
  async #open([file]) {
    if (!file) return;
    const bytes = new Uint8Array(await file.arrayBuffer());
    this.#end();
    const command = [file.name.endsWith(".md") ? "lesson" : "play", "--", file.name];
    new Program(this.#stage, this.#lang).run(command, [[file.name, bytes]]).catch(() => {}); // reported by "leave"
  }
}

// copy writes text to the clipboard. Pages served over plain HTTP, as in a classroom, must use the legacy API.
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    const give = event => {
      event.clipboardData.setData("text/plain", text);
      event.preventDefault();
    };
    document.addEventListener("copy", give);
    document.execCommand("copy");
    document.removeEventListener("copy", give);
  }
}

const environment = lang => ({
  LANG: lang === "zh" ? "zh_CN.UTF-8" : "en_US.UTF-8", TERM: "xterm-256color", COLORTERM: "truecolor",
  ETCDSCOPE_PAGE: beside("..").href,
  ETCDSCOPE_LIGHT: matchMedia("(prefers-color-scheme: light)").matches ? "1" : "",
  REDUCED_MOTION: matchMedia("(prefers-reduced-motion: reduce)").matches ? "1" : "",
});

// style loads the style sheet once.
function style() {
  const { href } = beside("play.css");
  if ([...document.styleSheets].some(sheet => sheet.href === href)) return undefined;
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href });
  document.head.append(link);
  return new Promise((loaded, failed) => {
    link.onload = loaded;
    link.onerror = () => failed(new Error(href));
  });
}

// download offers a file written by the program as a download.
function download(name, bytes) {
  const href = URL.createObjectURL(new Blob([bytes]));
  Object.assign(document.createElement("a"), { href, download: name.replaceAll("/", "-") }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
