// An in-memory file system. Go's js/wasm port expects Node's API, so globalThis.fs implements the functions that it
// calls, with Unix semantics.

const DIRECTORY = 0o040000, REGULAR = 0o100000, DEVICE = 0o020000;
const flag = {
  O_RDONLY: 0, O_WRONLY: 1, O_RDWR: 2, O_CREAT: 0o100, O_EXCL: 0o200, O_TRUNC: 0o1000, O_APPEND: 0o2000,
  O_DIRECTORY: 0o200000,
};

let made = 0, folder = "/";
// A file's buffer is zero beyond its size. If the buffer is shorter than the size, the rest reads as zeros.
const node = mode => ({
  mode, number: ++made, changed: Date.now(), size: 0, bytes: new Uint8Array(0),
  entries: mode & DIRECTORY ? new Map() : null,
});
const root = node(DIRECTORY | 0o755), terminal = node(DEVICE | 0o620);
for (const name of ["files", "home", "tmp"]) root.entries.set(name, node(DIRECTORY | 0o755));
const opened = new Map([0, 1, 2].map(number => [number, { node: terminal, at: 0, way: flag.O_RDWR }]));

// hooks notify other modules of changes.
export const hooks = {
  written(path) {},     // a file was written or renamed to path
  removed(path) {},
  printed(text) {},
};

const fail = code => { throw Object.assign(new Error(code), { code }); };

// names splits a path into its components.
function names(path) {
  const all = [];
  for (const name of (path.startsWith("/") ? path : `${folder}/${path}`).split("/")) {
    if (name === "..") all.pop();
    else if (name !== "" && name !== ".") all.push(name);
  }
  return all;
}

const whole = path => "/" + names(path).join("/");

function find(path) {
  let at = root;
  for (const name of names(path)) {
    if (!at.entries) fail("ENOTDIR");
    at = at.entries.get(name) ?? fail("ENOENT");
  }
  return at;
}

// place returns the parent directory of a path, and the name of the entry in it.
function place(path) {
  const all = names(path), name = all.pop() ?? fail("EBUSY"), { entries } = find("/" + all.join("/"));
  return [entries ?? fail("ENOTDIR"), name];
}

const handle = number => opened.get(number) ?? fail("EBADF");

// resize truncates or extends a file. Trailing zeros use no memory, which matters for preallocated WAL segments.
function resize(file, size) {
  if (file.entries) fail("EISDIR");
  file.bytes.fill(0, size);
  file.size = size;
  file.changed = Date.now();
}

function open(path, flags, mode) {
  const [entries, name] = names(path).length ? place(path) : [new Map([["", root]]), ""];
  let file = entries.get(name);
  if (file && flags & flag.O_CREAT && flags & flag.O_EXCL) fail("EEXIST");
  if (!file) {
    if (!(flags & flag.O_CREAT)) fail("ENOENT");
    entries.set(name, file = node(REGULAR | mode & 0o777));
  }
  const way = flags & (flag.O_WRONLY | flag.O_RDWR);
  if (file.entries && way) fail("EISDIR");
  if (!file.entries && flags & flag.O_DIRECTORY) fail("ENOTDIR");
  if (flags & flag.O_TRUNC) resize(file, 0);
  let number = 3;
  while (opened.has(number)) number++;
  opened.set(number, { node: file, path: whole(path), at: 0, way, appends: flags & flag.O_APPEND });
  return number;
}

function close(number) {
  const { path, way } = handle(number);
  opened.delete(number);
  if (path && way) hooks.written(path);
}

function read(number, buffer, offset, length, position) {
  const from = handle(number), { node: file } = from;
  if (file === terminal) return 0; // stdin is always at EOF
  if (from.way === flag.O_WRONLY) fail("EBADF");
  if (file.entries) fail("EISDIR");
  const at = position ?? from.at, count = Math.max(0, Math.min(length, file.size - at));
  buffer.fill(0, offset, offset + count);
  buffer.set(file.bytes.subarray(at, at + count), offset);
  if (position === null) from.at += count;
  return count;
}

function write(number, buffer, offset, length, position) {
  const to = handle(number), { node: file } = to, part = buffer.subarray(offset, offset + length);
  if (file === terminal) return hooks.printed(part.slice()), length;
  if (!to.way) fail("EBADF");
  const at = to.appends ? file.size : position ?? to.at, end = at + length;
  if (end > file.bytes.length) {
    const bytes = new Uint8Array(Math.max(end, file.bytes.length * 2));
    bytes.set(file.bytes);
    file.bytes = bytes;
  }
  file.bytes.set(part, at);
  file.size = Math.max(file.size, end);
  file.changed = Date.now();
  if (position === null) to.at = end;
  return length;
}

function rename(from, to) {
  const [before, old] = place(from), [after, name] = place(to);
  const file = before.get(old) ?? fail("ENOENT"), there = after.get(name);
  if (file === there) return;
  if (file.entries && `${whole(to)}/`.startsWith(`${whole(from)}/`)) fail("EINVAL");
  if (there?.entries && !file.entries) fail("EISDIR");
  if (there && !there.entries && file.entries) fail("ENOTDIR");
  if (there?.entries?.size) fail("ENOTEMPTY");
  before.delete(old);
  after.set(name, file);
  hooks.removed(whole(from));
  hooks.written(whole(to));
}

// remove deletes an entry. It deletes a directory only if it is empty and isFolder is set.
function remove(path, isFolder) {
  const [entries, name] = place(path), file = entries.get(name) ?? fail("ENOENT");
  if (!file.entries && isFolder) fail("ENOTDIR");
  if (file.entries && !isFolder) fail("EISDIR");
  if (file.entries?.size) fail("ENOTEMPTY");
  entries.delete(name);
  hooks.removed(whole(path));
}

const stat = file => ({
  dev: 1, ino: file.number, mode: file.mode, nlink: 1, uid: 0, gid: 0, rdev: 0, size: file.size, blksize: 4096,
  blocks: Math.ceil(file.size / 512), atimeMs: file.changed, mtimeMs: file.changed, ctimeMs: file.changed,
  isDirectory: () => file.entries !== null,
});

const calls = {
  open, close, read, write, rename,
  stat: path => stat(find(path)),
  lstat: path => stat(find(path)),
  fstat: number => stat(handle(number).node),
  mkdir(path, mode) {
    const [entries, name] = place(path);
    if (entries.has(name)) fail("EEXIST");
    entries.set(name, node(DIRECTORY | mode & 0o777));
  },
  readdir: path => [...(find(path).entries ?? fail("ENOTDIR")).keys()],
  unlink: path => remove(path, false),
  rmdir: path => remove(path, true),
  truncate: (path, size) => resize(find(path), size),
  ftruncate: (number, size) => handle(number).way ? resize(handle(number).node, size) : fail("EINVAL"),
  chmod(path, mode) { const file = find(path); file.mode = file.mode & ~0o777 | mode & 0o777; },
  fchmod(number, mode) { const file = handle(number).node; file.mode = file.mode & ~0o777 | mode & 0o777; },
  utimes(path, _, changed) { find(path).changed = changed * 1000; },
  fsync: handle,
  chown: find, lchown: find, fchown: handle, // there is only one user
  readlink: path => find(path) && fail("EINVAL"),
  link: () => fail("ENOSYS"),
  symlink: () => fail("ENOSYS"),
};

const fs = { constants: flag, writeSync: (number, buffer) => write(number, buffer, 0, buffer.length, null) };
for (const [name, call] of Object.entries(calls)) {
  fs[name] = (...args) => {
    const done = args.pop();
    let result;
    try {
      result = call(...args);
    } catch (error) {
      return done(error);
    }
    done(null, result);
  };
}

const nobody = () => 0;
Object.assign(globalThis, {
  fs,
  path: { resolve: whole },
  process: {
    getuid: nobody, getgid: nobody, geteuid: nobody, getegid: nobody, getgroups: () => [], umask: nobody,
    pid: 1, ppid: 0, cwd: () => folder,
    chdir(path) { folder = find(path).entries ? whole(path) : fail("ENOTDIR"); },
  },
});

// put creates a file and any missing parent directories.
export function put(path, bytes) {
  let { entries } = root;
  const all = names(path), last = all.pop();
  for (const name of all) {
    if (!entries.has(name)) entries.set(name, node(DIRECTORY | 0o755));
    ({ entries } = entries.get(name));
  }
  if (last === undefined) return;
  const file = node(REGULAR | 0o644);
  entries.set(last, Object.assign(file, { bytes, size: bytes.length }));
}

// get returns the path and contents of every file at or under path, or nothing if path does not exist.
export function get(path) {
  const all = names(path), file = all.reduce((at, name) => at?.entries?.get(name), root);
  if (!file) return [];
  if (!file.entries) {
    const bytes = new Uint8Array(file.size);
    bytes.set(file.bytes.subarray(0, file.size));
    return [[whole(path), bytes]];
  }
  return [...file.entries.keys()].flatMap(name => get(`${path}/${name}`));
}
