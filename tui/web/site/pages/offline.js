// A service worker that caches visited files for offline use. It always tries the network first, so that links open
// the newest engine. Sites on the same host have separate caches.
const { scope } = registration, shelf = caches.open(scope);

// shared lists the front pages and the files that they need.
const shared = ["", "zh/", "site.css", "site.js", "front.css", "front.js", "lists.js", "story.json", "icon.svg"];

// nameOf returns the cache key, which is the same for all URLs of a file.
const nameOf = address => address.replace(/(index\.html)?([?#].*)?$/, "");
const stamp = response => response?.headers.get("ETag") ?? response?.headers.get("Last-Modified");

async function keep(address, response) {
  const files = await shelf, name = nameOf(address);
  const known = stamp(response) && stamp(response) === stamp(await files.match(name));
  if (response.status !== 200 || known) return response.body?.cancel();
  return files.put(name, new Response(response.body, response)); // browsers reject cached redirected responses
}

const bring = addresses => Promise.allSettled(addresses.map(async address => {
  if (!await (await shelf).match(nameOf(address))) await keep(address, await fetch(address));
}));

// kept returns the offline response. If a demo's page is not cached, it falls back to the program.
async function kept(address) {
  const files = await shelf, name = nameOf(address), file = await files.match(name);
  const [, zh, kind, id] = name.slice(scope.length).match(/^(zh\/)?(demo|lesson|scene)\/(.*)\.html$/) ?? [];
  if (file || !id || !await files.match(`${scope}play/`)) return file ?? Response.error();
  return Response.redirect(`${scope}play/?lang=${zh ? "zh" : "en"}#${kind}=${id}`);
}

addEventListener("install", event => {
  skipWaiting();
  event.waitUntil(bring(shared.map(name => scope + name)));
});
addEventListener("activate", event => event.waitUntil(clients.claim()));

// Pages report the files loaded before this script ran. Old engines use this protocol too, so it must not change.
addEventListener("message", event => event.waitUntil(bring(event.data.filter(address => address.startsWith(scope)))));

addEventListener("fetch", event => {
  const { request } = event, { url, method, mode } = request;
  if (method !== "GET" || !url.startsWith(scope) || url.startsWith(`${scope}download/`)) return;
  event.respondWith(fetch(request, mode === "navigate" ? {} : { cache: "no-cache" }).then(response => {
    event.waitUntil(keep(url, response.clone()).catch(() => {})); // caching is best effort
    return response;
  }, () => kept(url)));
});
