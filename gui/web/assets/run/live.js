// A run that is changed in the page: by hand, by its settings, by its text. Each change is a whole new run.

import { all, element } from "../shared/elements.js";
import { hasEngine } from "../shared/engine_script.js";
import { offerFile } from "../shared/files.js";
import { language } from "../shared/language.js";
import { awaitGivenRun, copyLink, keepInAddress, readLink } from "./address.js";
import { showBuilder, tell } from "./build.js";
import { followChart } from "./chart.js";
import { pick, run, shortTime, text } from "./data.js";
import { beginFaultMenu } from "./fault_menu.js";
import { showOutcome } from "./outcome.js";
import { play, showAll, state, takeRun } from "./run_page.js";
import { showSetup } from "./setup.js";
import { ask, engine } from "./simulator.js";
import { beginSource } from "./source.js";
import { beginStudy } from "./study.js";
import { showTab } from "./tabs.js";
import { beginTools } from "./tools.js";
import { askWhy, askWhyLine, closeWhy, toggleRival } from "./why.js";
/** @typedef {import("./simulator.js").Both} Both */

/**
 * All that makes a run: the scenario as it came, and what was changed.
 * @typedef {{file: string, text: string, variant: string, sets: string[], seed: string, steps: object[], replaces: boolean}} Made
 */

export const live = {
  /** @type {Made} */
  now: { file: "", text: "", variant: "", sets: [], seed: "", steps: [], replaces: false },
  /**
   * As it came.
   * @type {Made}
   */
  first: null,
  /** @type {Made[]} */
  past: [],
  /** @type {Made[]} */
  future: [],
  /**
   * What may be chosen; null until the simulator has told.
   * @type {any}
   */
  setup: null,
  /** @type {any} */
  difference: null,
  /** @type {any} The tracks of Build. */
  timeline: null,
  /** The line of the last error in a scenario's text, from 1. It is 0 if there is none. */
  wrongLine: 0,
  /**
   * The last change. The next one waits for it, and begins with what it has left.
   * @type {Promise<any>}
   */
  changing: Promise.resolve(),
  /** The text in the page's field, as the page wrote it there or has run it. */
  written: "",
  /** For how long the reader is ready to wait for a run. Unit: seconds. */
  patience: 0,
  /** The part of the address that names the scenario, in the application. */
  opened: "",
  isOnlyInLink: false,
  /** The scenario's text that links carry. It is empty if the address names the scenario. */
  linked: "",
  /** The packed changes of the link that is being opened. The address keeps them until they have run. */
  pending: "",
};

/// Whether the reader has changed more of it than its seed or its variant.
export const isOwnRun = () => live.now.steps.length > 0 || live.now.sets.join() !== (live.first || live.now).sets.join() ||
  live.now.text !== (live.first || live.now).text;

/**
 * One that would take minutes is run if the reader wants it.
 * @param {Made & {links?: boolean, unsaved?: boolean, language?: string, at?: number}} made
 * @returns {Promise<any>}
 */
async function askRun(made) {
  const answer = await ask({ ask: "run", ...made, asks: true });
  if (answer.takes === undefined) return answer;
  if (answer.takes <= live.patience) return ask({ ask: "run", ...made });
  element("will-take").textContent = text("willTake", shortTime(answer.takes * 1e6));
  element("patience").hidden = false;
  element("run-it").focus();
  const isWanted = await new Promise((said) => {
    element("run-it").onclick = () => said(true);
    element("leave-it").onclick = () => said(false);
  });
  element("patience").hidden = true;
  if (!isWanted) return { isStopped: true };
  // The next one may take a little longer.
  live.patience = 2 * answer.takes;
  return ask({ ask: "run", ...made });
}

/**
 * Runs it anew. The playhead stays.
 * @param {Made} made
 * @returns {Promise<boolean>} whether it could
 */
export async function runAgain(made) {
  const links = live.isOnlyInLink || made.text !== live.first.text;
  const unsaved = links || live.opened !== "";
  const answer = await askRun({ ...made, links, unsaved, language: language.at ? "es" : "en", at: Math.floor(state.t) });
  complain(answer.problems || answer.trouble);
  live.wrongLine = answer.line ?? 0;
  if (!answer.run) return false;
  live.now = made;
  live.setup = answer.setup;
  live.timeline = answer.timeline;
  live.difference = answer.difference || null;
  live.linked = answer.linked || "";
  play(false);
  closeWhy();
  takeRun(answer.run);
  showAll();
  await keepInAddress();
  const field = element("text");
  // The field has what was done by hand, so that one can go on from there. Text that was typed stays.
  if (field.value === live.written) field.value = (await ask({ ask: "save", ...made })).text;
  else if (field.value !== made.text.replace(/\r\n?/g, "\n")) return true;
  live.written = field.value;
  return true;
}

/**
 * Questions about a run, and changes of it, come after it.
 * @returns {Promise<boolean>} whether there can be any
 */
export function prepare() {
  engine.prepared = engine.prepared || askRun(live.now).then((answer) => {
    if (answer.isStopped) {
      complain(answer.trouble);
      engine.prepared = null;
      return false;
    }
    // Another version of netsplit, protocols of somebody's own, a browser that is too old: the recorded run is what there is.
    const fits = answer.run && answer.run.fingerprint === run.fingerprint && Object.keys(answer.run).join() === Object.keys(run).join();
    if (!fits) {
      offer(false);
      return false;
    }
    live.setup = answer.setup;
    live.timeline = answer.timeline;
    return true;
  });
  return engine.prepared;
}

/** @param {boolean} on whether the page can be changed */
function offer(on) {
  for (const e of all("#tabs, .live")) e.hidden = !on;
  for (const e of all("#link, [data-as=link]")) e.hidden ||= !("CompressionStream" in globalThis);
  element("expected").classList.toggle("asked", on);
  if (!on) live.setup = null;
  if (!on) showTab("watch");
  showSetup();
  showOutcome();
  followChart();
}

export const isLive = () => !element("tabs").hidden;

/**
 * What is wrong, where one looks after a change.
 * @param {Both | undefined} words
 */
export function complain(words) {
  element("complaint").hidden = !words;
  for (const id of ["complaint", "text-problems"]) element(id).textContent = words ? pick(words) : "";
}

/**
 * Does this once all earlier changes are done.
 * @param {() => Promise<any>} work
 */
export function inTurn(work) {
  live.changing = live.changing.then(work, work);
  return live.changing;
}

/**
 * A change that can be taken back.
 * @param {(before: Made) => Partial<Made> | Promise<Partial<Made>>} change returns null to change nothing
 * @returns {Promise<boolean>} whether there is another run now
 */
export const change = (change) => inTurn(async () => {
  const before = live.now;
  tell(null);
  const changes = (await prepare()) && (await change(before));
  const isRun = Boolean(changes) && (await runAgain({ ...before, ...changes }));
  if (isRun) {
    live.past.push(before);
    live.future.length = 0;
  }
  // Fields go back to what holds.
  showSetup();
  showBuilder();
  return isRun;
});

/**
 * @param {Made[]} from
 * @param {Made[]} to
 */
const goBack = (from, to) => inTurn(async () => {
  const made = from[from.length - 1], before = live.now;
  if (!made || !(await runAgain(made))) return;
  from.pop();
  to.push(before);
  tell(null);
  showBuilder();
});

export function undo() {
  // A change that waits for the reader's consent is the last one.
  if (!element("patience").hidden) element("leave-it").click();
  else goBack(live.past, live.future);
}
export const redo = () => goBack(live.future, live.past);

function stopRun() {
  live.patience = 0;
  engine.stop();
}

/// What the page has a simulator for.
export function beginLive() {
  const own = JSON.parse(document.getElementById("made").textContent);
  if (new URLSearchParams(location.hash.slice(1)).has("given")) return awaitGivenRun();
  if (!own.text || !hasEngine()) return;
  live.first = live.now = { ...own, steps: [], replaces: false };
  offer(true);
  const presses = {
    why: () => askWhy({ result: true }, run.result.lead), "why-line": askWhyLine, "close-why": closeWhy, "side-by-side": toggleRival,
    undo, redo, save: saveScenario, link: copyLink, stop: stopRun,
  };
  for (const [id, pressed] of Object.entries(presses)) element(id).addEventListener("click", pressed);
  element("text").value = own.text;
  live.written = element("text").value;
  beginTools();
  beginFaultMenu();
  beginStudy();
  beginSource();
  // This also unpacks the simulator while the reader looks around.
  ask({ ask: "setup", ...live.now }).then((setup) => {
    if (!setup.build || live.setup) return;
    live.setup = setup;
    showSetup();
  });
  window.addEventListener("hashchange", readLink);
  readLink();
}

/** A file that `netsplit run` takes. */
async function saveScenario() {
  await live.changing;
  const unmet = run.expected.filter(([, , , , , asStated]) => !asStated).length;
  // Questions were written for one run. Without them, the expectations are the user's own.
  const dropsOutdated = isOwnRun() && run.stops.length > 0 && confirm(text("askOutdated", unmet, run.stops.length));
  const file = await ask({ ask: "save", ...live.now, dropsOutdated });
  complain(file.problems || file.trouble);
  if (file.text) offerFile(file.name, file.text, "application/json");
}
