// The canvas of the scene, and the messages on their way.

import { colour, cross } from "../shared/canvas.js";
import { element } from "../shared/elements.js";
import { badgeSentence, closeBadge, openedNode } from "./badges.js";
import { countUntil, CUT, nodes, pick, run, traffic } from "./data.js";
import { showLegends } from "./legends.js";
import { drawKind, nameKinds, showsKinds } from "./message_kinds.js";
import { stopHere } from "./question.js";
import { later } from "./run_page.js";
import { MESSAGE_ON_LINE, roundedBox, ROUTINE_MESSAGE, routineSwitch, SceneView, spotOnRoute } from "./scene.js";
import { fontFamily } from "./symbols.js";
import { drawGesture } from "./tools.js";
import { stepHere } from "./why.js";
/** @typedef {import("./scene.js").CardBox} CardBox */
/** @typedef {import("./scene.js").Spot} Spot */
/** @typedef {import("./why.js").AnswerStep} AnswerStep */

export const mapCanvas = element("map");
export const scene = new SceneView(mapCanvas), rivalScene = new SceneView(element("rival-map"));

export function takeMap() {
  closeBadge();
  Object.assign(scene, { data: run.scenes, traffic, film: undefined });
  document.body.classList.toggle("lacks-messages", run.messagesFrom > run.from || run.messagesUntil < run.until);
  mapCanvas.tabIndex = run.badgeChanges.length ? 0 : -1;
  routineSwitch.parentElement.hidden = !run.scenes.messageUses.includes(ROUTINE_MESSAGE);
  routineSwitch.onchange = later;
}

export function layOutMap() {
  const before = scene.film;
  for (const view of [scene, rivalScene]) view.layOut();
  if (scene.film !== before) showLegends();
}

/**
 * @param {Spot} point
 * @returns {number} the node at it; -1 if there is none
 */
export function nodeAt(point) {
  const isIn = (/** @type {CardBox} */ { x, y, width, height }) => x <= point.x && point.x <= x + width && y <= point.y && point.y <= y + height;
  return scene.boxes.findIndex((box) => box && isIn(box));
}

/**
 * The messages that take less than `least` and are drawn for that long, as slow_down() in gui/model/map/tokens.hpp chooses them.
 * @param {SceneView} view
 * @param {number} t
 * @param {number} least
 * @returns {Set<object>}
 */
function slowedMessages(view, t, least) {
  const { messages, sentTimes, sides } = view.traffic;
  const SLOTS = 4, MOST = 40, slots = new Set(), apart = sides.at(t);
  const isCut = (m) => apart && apart.walls.some((w) => w.kind === CUT && w.from === apart.sideOf[m.from] && w.to === apart.sideOf[m.to]);
  let shown = [];
  for (let i = countUntil(sentTimes, t - least - least / SLOTS); i < messages.length && sentTimes[i] <= t; ++i) {
    const m = messages[i], slot = [m.from, m.to, Math.floor((m.sent * SLOTS) / least)].join();
    if (m.kind !== "ok" || m.ended - m.sent >= least || !view.routeOf(m)) continue;
    if ((m.isLarge || !slots.has(slot)) && t < m.sent + least && !(t > m.ended && isCut(m))) shown.push(i);
    slots.add(slot);
  }
  for (let bit = 1 << 31; shown.length > MOST && bit; bit >>>= 1) shown = shown.filter((i) => messages[i].isLarge || !(Math.imul(i, 2654435769) & bit));
  return new Set(shown.map((i) => messages[i]));
}

/** @type {(view: SceneView, pen: CanvasRenderingContext2D, t: number, fade: number) => void} */
export function drawFlying(view, pen, t, fade) {
  // A loss stays for 0.7 s of the viewer's time, and a fast message for 0.4 s.
  const least = Math.min((fade * 4) / 7, 5e6), slowed = slowedMessages(view, t, least);
  const small = new Set();
  view.traffic.each(t - fade, t, (m) => {
    const route = view.routeOf(m);
    // As in the window, a counter stands for the messages that wait.
    const willWait = m.waitsAfter !== undefined;
    if (!route || (willWait && t >= m.sent + m.waitsAfter)) return;
    const isSlowed = m.kind === "ok" && !willWait && m.ended - m.sent < least, took = isSlowed ? least : Math.max(m.waitsAfter ?? m.ended - m.sent, 1);
    if (isSlowed && t >= m.ended && !slowed.has(m)) return;
    const over = t > m.sent + took;
    if (over && m.kind !== "lost") return;
    const goes = willWait ? 0.9 * route.wall : m.kind === "lost" && !m.atTarget ? route.wall : 1;
    const share = over ? goes : goes * ((t - m.sent) / took);
    const { x, y, angle } = spotOnRoute(route.points, share, 6);
    if (over) {
      pen.strokeStyle = colour("--bad");
      pen.lineWidth = 2.5;
      pen.globalAlpha = Math.max(0.15, 1 - (t - m.ended) / fade);
      cross(pen, x, y, 4.5);
      pen.globalAlpha = 1;
      return;
    }
    pen.strokeStyle = pen.fillStyle = colour(m.isLarge ? "--paint-wait-fill" : "--accent");
    pen.lineWidth = 1;
    // The legend has the names of the first run only.
    if (view === scene && showsKinds() && m.use !== MESSAGE_ON_LINE && !m.isLarge) {
      small.add(m.name);
      return drawKind(pen, m.name, x, y, angle, 5.5);
    }
    pen.beginPath();
    pen.arc(x, y, (showsKinds() ? 4.5 : 3.5) + (m.isLarge ? 2.5 : 0), 0, 2 * Math.PI);
    pen.fill();
  });
  if (view === scene && showsKinds()) nameKinds(small);
}

/**
 * Marks the nodes of a step, and draws its messages as named lines. One that does not arrive ends in a cross.
 * @type {(view: SceneView, pen: CanvasRenderingContext2D, step: AnswerStep) => void}
 */
export function drawStep(view, pen, step) {
  const PIECES = 60, labels = new Map();
  view.outline(pen, step.nodes);
  for (const [from, to, arrives, name] of step.ways) {
    const route = view.routeBetween(from, to), reach = arrives ? 1 : route?.wall;
    if (!route) continue;
    const spots = Array.from({ length: PIECES + 1 }, (_, i) => spotOnRoute(route.points, (reach * i) / PIECES, 0)), { x, y, angle } = spots[PIECES];
    pen.strokeStyle = colour(arrives ? "--accent" : "--bad");
    pen.lineWidth = 2.5;
    pen.beginPath();
    for (const spot of spots) pen.lineTo(spot.x, spot.y);
    for (const turn of arrives ? [0.5, -0.5] : []) pen.moveTo(x, y), pen.lineTo(x - 10 * Math.cos(angle + turn), y - 10 * Math.sin(angle + turn));
    pen.stroke();
    if (!arrives) cross(pen, x, y, 6);
    labels.set(pick(run.messageNames[name]), { ...spots[PIECES / 2], ink: pen.strokeStyle });
  }
  Object.assign(pen, { font: "600 14px " + fontFamily, textAlign: "center", textBaseline: "middle", lineWidth: 1.5 });
  for (const [words, { x, y, ink }] of labels) {
    const width = pen.measureText(words).width + 18, left = Math.max(0, Math.min(x - width / 2, view.width - width));
    const pill = roundedBox({ x: left, y: y - 11, width, height: 22 }, 11);
    Object.assign(pen, { fillStyle: colour("--paper"), strokeStyle: ink }).fill(pill);
    pen.stroke(pill);
    Object.assign(pen, { fillStyle: ink }).fillText(words, left + width / 2, y);
  }
}

export function drawMap(t, fade) {
  if (!scene.width) return;
  element("no-messages").hidden = run.messagesFrom <= t && t <= run.messagesUntil;
  mapCanvas.title = openedNode < 0 ? "" : badgeSentence(openedNode, t) || nodes[openedNode].name;
  const stop = stopHere();
  drawGesture(scene.draw(t, fade, rivalScene.data ? undefined : stepHere(), stop?.at === Math.floor(t) ? stop.place : undefined));
  if (rivalScene.data) rivalScene.draw(t, fade);
}
