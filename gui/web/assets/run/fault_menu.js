// The menu of Watch that applies one of Build's tools to a node or a line, at the playhead.

import { element, made } from "../shared/elements.js";
import { openedNode } from "./badges.js";
import { build } from "./build.js";
import { nodes, pick, run } from "./data.js";
import { buttonFor } from "./lists.js";
import { isLive, live, undo } from "./live.js";
import { mapCanvas, nodeAt, scene } from "./map.js";
import { play, state, still } from "./run_page.js";
import { lineNear, openedBox, shownLines } from "./scene_lines.js";
import { placeOf } from "./tools.js";
/** @typedef {import("./scene.js").CardBox} CardBox */
/** @typedef {import("./scene.js").Spot} Spot */
/** @typedef {import("./scene_lines.js").ShownLine} ShownLine */

const faultMenu = element("fault-menu");
/** The runs that this menu has made. */
const brokenRuns = new WeakSet();
const canBreak = () => isLive() && Boolean(live.setup && scene.film) && document.body.dataset.tab === "watch";

/** @param {{verb: string, chosen: number[], peers?: number[]}} fault */
async function breakNow(fault) {
  const goesOn = state.playing || !still.matches;
  closeFaultMenu();
  play(false);
  // Nothing can follow the end of the run, so the builder then chooses the time.
  const at = Math.ceil(state.t / 1000) * 1000, exact = at < run.until;
  if (!(await build({ ...fault, at, exact, keeps: true }))) return;
  brokenRuns.add(live.now);
  showFaultOffer();
  play(goesOn && canBreak());
}

/**
 * @param {string} tool one of Build's
 * @param {{verb: string, chosen: number[], peers?: number[]}} fault
 * @param {string} [subject]
 */
function faultButton(tool, fault, subject = "") {
  const [, title, icon] = live.setup.build.tools.find((/** @type {string[]} */ [verb]) => verb === tool);
  return Object.assign(buttonFor("quiet " + icon, `${pick(title)} ${subject}`.trim(), () => breakNow(fault)), { name: fault.verb });
}

/** @param {ShownLine} line */
function lineButton({ ends: [chosen, peers] }) {
  const MOST_LISTED = 3, name = (/** @type {number} */ node) => nodes[node].name;
  const listed = (/** @type {number[]} */ end) => (end.length > MOST_LISTED ? name(end[0]) + "…" + name(end.at(-1)) : end.map(name).join(", "));
  return faultButton("split", { verb: "cut", chosen, peers }, listed(chosen) + " – " + listed(peers));
}

/**
 * @param {HTMLElement[]} items
 * @param {Spot} at on the canvas
 * @param {{y: number, height: number}} spared the menu lies below or above this part of the canvas
 */
function openFaultMenu(items, at, spared) {
  const GAP = 6, { left, top } = mapCanvas.getBoundingClientRect();
  faultMenu.replaceChildren(...items);
  faultMenu.hidden = false;
  const { offsetWidth: width, offsetHeight: height } = faultMenu, below = spared.y + spared.height + GAP, above = spared.y - GAP - height;
  const within = (/** @type {number} */ place, /** @type {number} */ room) => Math.max(GAP, Math.min(place, room - GAP)) + "px";
  faultMenu.style.left = within(left + at.x - width / 2, document.documentElement.clientWidth - width);
  faultMenu.style.top = within(top + (below + height > scene.height && above >= 0 ? above : below), window.innerHeight - height);
}

/**
 * @param {number} node
 * @param {ShownLine[]} lines
 */
function offerNodeFaults(node, lines) {
  const box = openedBox(node), tools = nodes.length > 1 ? ["crash", "pause", "split"] : ["crash", "pause"];
  const buttons = tools.map((verb) => faultButton(verb, { verb, chosen: [node] }));
  openFaultMenu([made("b", "", nodes[node].name), ...buttons, ...lines.map(lineButton)], { x: box.x + box.width / 2, y: box.y }, box);
  faultMenu.setAttribute("aria-label", nodes[node].name);
}

/** @returns {boolean} whether it was open */
export function closeFaultMenu() {
  if (faultMenu.hidden) return false;
  if (faultMenu.contains(document.activeElement)) mapCanvas.focus({ preventScroll: true });
  return (faultMenu.hidden = true);
}

/** After another run, or in another language. */
export function showFaultOffer() {
  closeFaultMenu();
  if (isLive()) mapCanvas.tabIndex = 0;
  if (document.activeElement === element("undo-fault")) mapCanvas.focus({ preventScroll: true });
  element("undo-fault").hidden = !brokenRuns.has(live.now);
}

/** @param {MouseEvent} event */
function clickInScene(event) {
  // Unit: CSS pixels.
  const FINGER = 16, at = placeOf(/** @type {PointerEvent} */ (event));
  if (!canBreak()) return;
  if (nodeAt(at) >= 0) return offerNodeFaults(nodeAt(at), []);
  const line = lineNear(at, FINGER);
  if (!line) return;
  openFaultMenu([lineButton(line)], at, { y: at.y - FINGER / 2, height: FINGER });
  faultMenu.removeAttribute("aria-label");
}

/**
 * A keyboard cannot point at a line, so the menu of a node also has its lines.
 * @param {KeyboardEvent} event
 */
function enterInScene(event) {
  const node = Math.max(openedNode, 0);
  if (event.key !== "Enter" || !canBreak()) return;
  event.preventDefault();
  offerNodeFaults(node, shownLines().filter(({ ends }) => ends.flat().includes(node)));
  faultMenu.querySelector("button").focus();
}

/** @param {KeyboardEvent} event */
function moveInFaultMenu(event) {
  const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key], buttons = [...faultMenu.querySelectorAll("button")];
  if (!by) return;
  event.preventDefault();
  buttons.at((buttons.indexOf(event.target) + by) % buttons.length).focus();
}

export function beginFaultMenu() {
  mapCanvas.addEventListener("click", clickInScene);
  mapCanvas.addEventListener("keydown", enterInScene);
  mapCanvas.addEventListener("pointermove", (/** @type {PointerEvent} */ event) => {
    const NEAR = 8, at = placeOf(event);
    mapCanvas.style.cursor = canBreak() && (nodeAt(at) >= 0 || lineNear(at, NEAR)) ? "pointer" : "";
  });
  faultMenu.addEventListener("keydown", moveInFaultMenu);
  for (const type of ["pointerdown", "focusin"])
    document.addEventListener(type, ({ target }) => faultMenu.contains(target) || (faultMenu.hidden = true));
  for (const type of ["resize", "scroll"]) window.addEventListener(type, closeFaultMenu);
  element("undo-fault").addEventListener("click", undo);
  showFaultOffer();
}
