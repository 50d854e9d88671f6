// The standalone simulator page. The URL selects what to open and the language. It is updated as the user navigates,
// so that it can be copied or reloaded.
import { version } from "./build.js";
import { element } from "./element.js";
import { language, play } from "./play.js";
import { words } from "./words.js";

const stage = document.getElementById("stage"), lang = language(new URLSearchParams(location.search).get("lang"));
const home = lang === "zh" ? "../zh/" : "../", [, wanted] = location.hash.match(/^#es(\d+)-/) ?? [];

// elsewhere returns the directory of the engine that the URL needs, unless it is this one. A share code contains its
// engine version; everything else uses the newest.
async function elsewhere() {
  if (!wanted) return /\/play-\d+\/[^/]*$/.test(location.pathname) && !history.state ? "../play/" : "";
  if (wanted === version) return "";
  const folder = `../play-${wanted}/`;
  return await fetch(folder).then(({ ok }) => ok, () => false) ? folder : "";
}

// fail shows an error message and a link back to the site.
function fail(why) {
  const place = element("div", "play-failed"), away = element("a", "", words[lang].questions);
  const gone = wanted && wanted !== version;
  away.href = home;
  place.role = "alert";
  place.append(element("p", "", gone ? words[lang].gone.replace("{n}", wanted) : why), away);
  stage.replaceChildren(place);
}

// follow updates the URL. The user's own session has no URL, so it is stored in the history entry instead. A share
// code stays in the URL as the starting point.
function follow({ detail: { link, own } }) {
  const fragment = link ? `#${link}` : /^#(es\d|scene=)/.test(location.hash) ? location.hash : "";
  history.replaceState(own ? { own } : null, "", location.pathname + location.search + fragment);
}

// poster shows a demo's image while the program loads.
function poster() {
  const [, name] = location.hash.match(/^#demo=([a-z0-9-]+)$/) ?? [], picture = element("img", "play-poster");
  if (!name) return;
  Object.assign(picture, { alt: "", src: `${home}demo/${name}.svg`, onerror: () => picture.remove() });
  stage.querySelector(".play-loading").before(picture);
}

async function begin() {
  const folder = await elsewhere();
  if (folder) return location.replace(folder + location.search + location.hash);
  const again = history.state?.own;
  history.replaceState(null, ""); // do not retry a session that fails to open
  return play(stage, { open: decodeURIComponent(location.hash.slice(1)), lang, again, loading: poster });
}

document.documentElement.lang = lang;
document.getElementById("home").href = home;
addEventListener("hashchange", () => location.reload());
addEventListener("pageshow", ({ persisted }) => persisted && !stage.firstChild && location.reload()); // back after q
stage.addEventListener("place", follow);
stage.addEventListener("leave", ({ detail: wrong }) => wrong ? fail(wrong) : location.assign(home));
begin().catch(error => fail(error.message));
