// The Web Worker that runs the program, so that the page stays responsive. The page sends the command line and then
// input events, each as a name and values. The worker sends back what to display.
import { get, hooks, put } from "./files.js";
import { forget, keep, recall } from "./home.js";
import "./wasm_exec.js";

const folder = "/files"; // working directory, which holds the user's files

// The program is suspended while the page is hidden: its timers fire when the page is visible again.
let hidden = false;
const held = [];
const whenSeen = happen => hidden ? held.push(happen) : happen();
const wait = setTimeout.bind(globalThis), turn = new MessageChannel();
globalThis.setTimeout = (happen, time) => wait(() => whenSeen(happen), time);

const tell = (...what) => postMessage(what);

// Functions called by the program. It calls rest to let page events through, since there is only one thread.
const resting = [];
turn.port1.onmessage = () => whenSeen(resting.shift());
Object.assign(globalThis, {
  tell,
  rest(done) { resting.push(done); turn.port2.postMessage(0); },
  listen(to) { hear = to; for (const what of early.splice(0)) hear(...what); },
});

const early = []; // input received before the program started listening
let hear = (...what) => early.push(what);

const orders = {
  start: (...how) => start(...how).catch(reportError),
  hidden(is) {
    hidden = is;
    if (!hidden) for (const happen of held.splice(0)) happen();
  },
};
onmessage = ({ data: [what, ...values] }) => (orders[what] ?? hear.bind(null, what))(...values);

hooks.printed = text => tell("printed", text);
hooks.removed = forget;
hooks.written = path => {
  keep(path);
  const [, name] = path.match(`^${folder}/([^./][^/]*)$`) ?? [];
  if (name) for (const [path, bytes] of get(`${folder}/${name}`)) tell("file", path.slice(folder.length + 1), bytes);
};

// start runs a command line, or resumes the saved session if there is one.
async function start(args, env, files, again) {
  const [program] = await Promise.all([load(), recall()]);
  if (again && get(again).length) args = ["play", again];
  for (const [name, bytes] of files) put(`${folder}/${name}`, bytes);
  process.chdir(folder);
  const go = new Go();
  go.argv = ["etcdscope", ...args];
  go.env = { HOME: "/home", TMPDIR: "/tmp", ...env };
  go.exit = code => tell("ended", code);
  await go.run(await WebAssembly.instantiate(program, go.importObject));
}

// load fetches and compiles the program, reporting progress. The file is gzipped, because not every server compresses
// responses.
async function load() {
  const response = await fetch(new URL("engine.bin", import.meta.url));
  if (!response.ok) throw new Error(`engine.bin: ${response.status}`);
  let loaded = 0;
  const counted = new TransformStream({
    transform(part, to) {
      tell("loaded", loaded += part.length);
      to.enqueue(part);
    },
    flush: () => tell("starts"), // a stalled percentage would look like a hang
  });
  const unpacked = response.body.pipeThrough(counted).pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compileStreaming(new Response(unpacked, { headers: { "Content-Type": "application/wasm" } }));
}
