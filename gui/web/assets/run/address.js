// The run in the page's address: links to it, and the scenario that an address names.

import { element } from "../shared/elements.js";
import { loadScript } from "../shared/engine_script.js";
import { language } from "../shared/language.js";
import { packedForLink, shareLink } from "../shared/links.js";
import { valueInLink } from "../shared/unpacking.js";
import { building } from "./build.js";
import { faults, run, text } from "./data.js";
import { change, complain, inTurn, live, runAgain } from "./live.js";
import { chooseSpeed, halt, play, showAll, state, still, takeRun } from "./run_page.js";
import { untouched } from "./setup.js";
import { ask, engine } from "./simulator.js";
import { editFile } from "./source.js";
import { showTab } from "./tabs.js";

/// What was changed, as a part of an address: whoever opens it has the same run.
async function linkToRun() {
  const { variant, sets, seed, steps, replaces } = live.now;
  const own = live.linked ? { text: live.linked, file: live.now.file } : {};
  const packed = live.pending || await packedForLink({ variant, sets, seed, steps, replaces, ...own });
  const address = new URL(location.href);
  address.hash = "t=" + Math.round(state.t / 1e4) / 100 + "&lang=" + (language.at ? "es" : "en") + live.opened + "&do=" + packed;
  return address.href;
}

/// The address has the reader's changes, so that they survive a reload.
export async function keepInAddress() {
  if (live.pending || !("CompressionStream" in globalThis)) return;
  const isAsItCame = Object.entries(live.first).every(([name, value]) => JSON.stringify(value) === JSON.stringify(live.now[name]));
  try {
    const link = await linkToRun();
    history.replaceState(null, "", isAsItCame && !live.isOnlyInLink ? link.slice(0, link.lastIndexOf("&do=")) : link);
  } catch {
    // A page in a sandboxed frame may not change its address.
  }
}

export async function copyLink() {
  const SHOWN_FOR = 6000;
  element("copied").textContent = text(await shareLink(await linkToRun()));
  setTimeout(() => (element("copied").textContent = ""), SHOWN_FOR);
}

/** @param {number} at */
export function showOpened(at) {
  document.body.classList.remove("opening");
  chooseSpeed();
  halt(at);
}

/** A card of the start page shows its run at once, so the scenario's questions do not stop it. */
function playFromFirstFault() {
  // Unit: microseconds of the viewer's time.
  const LEAD = 2e6;
  halt(faults.length ? Math.min(...faults.map(({ begin }) => begin)) - LEAD * state.speed : run.from);
  if (!still.matches) play(true, { passesStops: true });
  return keepInAddress();
}

/**
 * In the application, the address names the scenario that replaces the page's own.
 * @param {URLSearchParams} asked
 */
async function openScenario(asked) {
  const name = asked.get("open");
  // A dropped file has the user's comments, which no link may carry.
  if (asked.has("dropped")) history.replaceState(null, "", "#open=&lang=" + document.documentElement.lang);
  if (name) await loadScript("netsplit-scenarios.js");
  const shipped = new Map(globalThis["netsplitScenarios"]).get(name);
  const found = !name ? await valueInLink(asked.get("dropped") ?? asked.get("do")) : shipped ? { text: shipped } : await ask({ ask: "open", name });
  complain(found.problems || found.trouble);
  if (!found.text) return;
  const first = { ...untouched, file: found.file ?? (name.split("#")[0].split("/").pop() || "scenario") + ".json", text: found.text,
    seed: asked.get("seed") || "", sets: asked.getAll("set") };
  live.first = first;
  building.caution = name && found.notice?.[0] ? found.notice : null;
  live.isOnlyInLink = !name;
  live.opened = "&" + new URLSearchParams([...asked].filter(([key]) => ["open", "seed", "set", "build"].includes(key)));
  engine.prepared = Promise.resolve(true);
  if (!name) element("text").value = found.text;
  if (!(await runAgain(first))) return name || editFile(first.file);
  showOpened(asked.has("t") ? Number(asked.get("t")) * 1e6 || 0 : found.at || 0);
  if (asked.has("build")) showTab("build");
  else if (found.at && !asked.has("t")) play(true);
  else if (asked.has("play") && !asked.has("t")) await playFromFirstFault();
}

/// The run that the page's address has, if it has one.
export async function readLink() {
  const asked = new URLSearchParams(location.hash.slice(1)), packed = asked.get("do");
  if (asked.has("open") && document.body.dataset.opened) return location.reload();
  live.pending = packed || "";
  let isOpen = false;
  try {
    if (asked.has("open")) {
      document.body.dataset.opened = "yes";
      document.body.classList.add("opening");
      await inTurn(() => openScenario(asked));
    }
    if (!packed || document.body.classList.contains("opening")) return;
    const { text: own, ...changes } = await valueInLink(packed);
    isOpen = (own === live.now.text && !changes.steps) ||
      await change(() => ({ ...live.first, ...changes, ...(own ? { text: own } : {}) }));
  } catch {
    complain([run.texts.linkBroken[0], run.texts.linkBroken[1]]);
  } finally {
    live.pending = "";
  }
  if (isOpen) await keepInAddress();
}

/** The page of the labs embeds this one, and sends it the run of a student's program. */
export function awaitGivenRun() {
  document.body.classList.add("opening");
  element("home")?.remove();
  window.addEventListener("message", ({ source, origin, data }) => {
    if (source !== parent || origin !== location.origin) return;
    takeRun(data);
    showOpened(run.opening);
    showAll();
  });
}
