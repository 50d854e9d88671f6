// Persists the files under /home in IndexedDB, which is shared between tabs. If it is unavailable, as in some private
// windows, the program runs without persistence.
import { get, put } from "./files.js";

const home = "/home/", tabs = new BroadcastChannel("etcdscope");
tabs.onmessage = ({ data: [path, bytes] }) => put(path, bytes);

const database = new Promise((done, fail) => {
  const request = indexedDB.open("etcdscope");
  request.onupgradeneeded = () => request.result.createObjectStore("files");
  request.onsuccess = () => done(request.result);
  request.onerror = () => fail(request.error);
});

const files = async way => (await database).transaction("files", way).objectStore("files");

// recall restores the persisted files.
export async function recall() {
  try {
    const request = (await files("readonly")).openCursor();
    await new Promise((done, fail) => {
      request.onerror = () => fail(request.error);
      request.onsuccess = () => {
        const { result: file } = request;
        if (!file) return done();
        put(file.key, file.value);
        file.continue();
      };
    });
  } catch (error) {
    console.warn("Nothing will be remembered:", error);
  }
}

// keeps reports whether a file is persisted. Names that begin with a dot are temporary files awaiting a rename.
const keeps = path => path.startsWith(home) && !path.includes("/.", path.lastIndexOf("/"));

export function keep(path) {
  if (!keeps(path)) return;
  const [[, bytes]] = get(path);
  tabs.postMessage([path, bytes]);
  files("readwrite").then(all => all.put(bytes, path), () => {}); // recall reported the error
}

export function forget(path) {
  if (keeps(path)) files("readwrite").then(all => all.delete(path), () => {}); // as above
}
