// The tools of Build: the user draws a cut, or applies a fault to nodes.

import { colour } from "../shared/canvas.js";
import { element, renew } from "../shared/elements.js";
import { build, showBuilder, tell } from "./build.js";
import { nodes, pick, run, text } from "./data.js";
import { buttonFor } from "./lists.js";
import { live } from "./live.js";
import { mapCanvas, nodeAt, scene } from "./map.js";
import { later, state } from "./run_page.js";
import { chooser } from "./setup.js";
import { isBuilding } from "./tabs.js";
/** @typedef {import("./scene.js").Spot} Spot */

export const SELECT_TOOL = "select", MOST_NAMES = 200;
/// Shorter ones are a press. Unit: CSS pixels.
const SHORTEST_LINE = 24;

export const gesture = {
  /** A verb of the timeline, or SELECT_TOOL. */
  tool: SELECT_TOOL,
  /** @type {Set<number>} */
  chosen: new Set(),
  /** @type {Spot[] | null} The stroke that is being drawn. */
  line: null,
};

/** @param {string} tool acts at once on the chosen nodes, or else on the next node that the user presses */
export function takeTool(tool) {
  if (gesture.chosen.size && tool !== SELECT_TOOL) return drawFault(tool, [...gesture.chosen]);
  gesture.tool = tool;
  tell(null);
  showTools();
}

export function showTools() {
  const { tools, verbs } = live.setup.build;
  for (const n of gesture.chosen) if (n >= nodes.length) gesture.chosen.delete(n);
  const more = chooser([[SELECT_TOOL, text("more")], ...verbs.map(([verb, says]) => [verb, pick(says)])], gesture.tool, takeTool);
  more.title = text("more");
  renew(element("tools"), [...tools.map(([verb, title, icon]) =>
    Object.assign(buttonFor(icon, pick(title), () => takeTool(verb), verb === gesture.tool), { name: verb })), more]);
  renew(element("picks"), nodes.slice(0, MOST_NAMES).map((node, n) => buttonFor("pick", node.name, () => choose(n), gesture.chosen.has(n))));
}

/** @param {number} node */
function choose(node) {
  if (gesture.tool !== SELECT_TOOL) return drawFault(gesture.tool, [node]);
  if (!gesture.chosen.delete(node)) gesture.chosen.add(node);
  tell(null);
  showBuilder();
}

/** @type {(verb: string, chosen: number[]) => void} */
function drawFault(verb, chosen) {
  gesture.chosen.clear();
  gesture.tool = SELECT_TOOL;
  build({ verb, chosen, at: Math.floor(state.t) });
}

/**
 * Which nodes lie on the smaller side of a line.
 * @param {{x: number, y: number}[]} line
 */
function besides([from, to]) {
  const side = nodes.map((_, n) => {
    const at = scene.places[n];
    return (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x) > 0;
  });
  const left = nodes.map((_, n) => n).filter((n) => side[n]), right = nodes.map((_, n) => n).filter((n) => !side[n]);
  return left.length <= right.length ? left : right;
}

/**
 * Whether a line goes through the network: between some node of the group and some other one.
 * @param {{x: number, y: number}[]} line
 * @param {number[]} group
 */
function parts([from, to], group) {
  const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 0;
  return scene.places.some((other, n) => !group.includes(n) && group.some((g) => (
    turn(scene.places[g], other, from) !== turn(scene.places[g], other, to))));
}

/**
 * A stroke is a loop if it ends near its beginning, for its size.
 * @param {Spot[]} stroke
 */
function isLoop(stroke) {
  const from = (/** @type {Spot} */ point) => Math.hypot(point.x - stroke[0].x, point.y - stroke[0].y);
  const farthest = Math.max(...stroke.map(from));
  return farthest >= SHORTEST_LINE && from(stroke[stroke.length - 1]) < farthest / 2;
}

/**
 * A loop cuts off the nodes within it. Any other stroke is a straight line through the whole network.
 * @param {Spot[]} stroke
 */
function cutAlong(stroke) {
  const line = [stroke[0], stroke[stroke.length - 1]], pen = mapCanvas.getContext("2d");
  const loop = new Path2D(), { a, d } = pen.getTransform();
  for (const { x, y } of stroke) loop.lineTo(x, y);
  // The path is in pixels of the page, and the point in those of the screen.
  const isEnclosed = (/** @type {Spot} */ { x, y }) => pen.isPointInPath(loop, x * a, y * d);
  const group = isLoop(stroke) ? nodes.map((_, n) => n).filter((n) => isEnclosed(scene.places[n])) : besides(line);
  if (!group.length || group.length === nodes.length || (!isLoop(stroke) && !parts(line, group))) return tell(run.texts.cutsNothing);
  drawFault(isLoop(stroke) && gesture.tool !== SELECT_TOOL ? gesture.tool : "split", group);
}

/** @param {PointerEvent} event */
export function placeOf(event) {
  const box = mapCanvas.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}

export function beginTools() {
  // A line may begin beside the network.
  mapCanvas.closest(".map").addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => {
    if (!isBuilding() || /** @type {HTMLElement} */ (event.target).closest("button, #tools, #picks")) return;
    event.preventDefault();
    mapCanvas.setPointerCapture(event.pointerId);
    gesture.line = [placeOf(event)];
  });
  mapCanvas.addEventListener("pointermove", (event) => {
    if (!gesture.line) return;
    gesture.line.push(placeOf(event));
    later();
  });
  mapCanvas.addEventListener("pointerup", () => {
    const line = gesture.line;
    gesture.line = null;
    if (!line) return;
    later();
    if (line.some(({ x, y }) => Math.hypot(x - line[0].x, y - line[0].y) >= SHORTEST_LINE)) return cutAlong(line);
    if (nodeAt(line[0]) >= 0) choose(nodeAt(line[0]));
  });
  mapCanvas.addEventListener("pointercancel", () => {
    gesture.line = null;
    later();
  });
}

/// Over the network: who is chosen, and the line.
export function drawGesture(pen) {
  if (!isBuilding()) return;
  pen.save();
  scene.outline(pen, gesture.chosen);
  if (gesture.line) {
    const from = gesture.line[0], to = gesture.line[gesture.line.length - 1], far = 1e4 / Math.max(Math.hypot(to.x - from.x, to.y - from.y), 1);
    const x = (to.x - from.x) * far, y = (to.y - from.y) * far;
    pen.strokeStyle = colour("--bad");
    pen.setLineDash([9, 6]);
    // A line is shown as long as it cuts.
    pen.beginPath();
    for (const point of isLoop(gesture.line) ? gesture.line : [{ x: from.x - x, y: from.y - y }, { x: to.x + x, y: to.y + y }]) pen.lineTo(point.x, point.y);
    pen.stroke();
  }
  pen.restore();
}
