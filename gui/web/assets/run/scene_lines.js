// Finds the lines that the scene shows now, and the nodes at their ends. Lengths are in CSS pixels.

import { rows } from "./data.js";
import { scene } from "./map.js";
/** @typedef {import("./scene.js").CardBox} CardBox */
/** @typedef {import("./scene.js").Spot} Spot */

/** @typedef {{points: Spot[], ends: number[][]}} ShownLine A line to a frame ends at all nodes in that frame. */

const PATH_SHAPE = 3, FRAME_DEPTH = 0;

/** @type {(x: number, y: number) => Spot} */
const onCanvas = (x, y) => ({ x: scene.corner.x + x * scene.scale, y: scene.corner.y + y * scene.scale });
/** @type {(shape: number[]) => CardBox} */
const boxOfShape = ([, , , , , x, y, width, height]) => ({ ...onCanvas(x, y), width: width * scene.scale, height: height * scene.scale });

/**
 * The distance from the edge of a box. It is negative inside.
 * @type {(at: Spot, box: CardBox) => number}
 */
const beyondBox = (at, { x, y, width, height }) => Math.max(x - at.x, at.x - x - width, y - at.y, at.y - y - height);

/** @type {(at: Spot, from: Spot, to: Spot) => number} */
function distanceFromPiece(at, from, to) {
  const x = to.x - from.x, y = to.y - from.y;
  const share = Math.max(0, Math.min(1, ((at.x - from.x) * x + (at.y - from.y) * y) / (x * x + y * y || 1)));
  return Math.hypot(from.x + share * x - at.x, from.y + share * y - at.y);
}

/**
 * @param {Spot} end of a line
 * @returns {number[]} the nodes of the card or frame at whose edge it lies
 */
function nodesAtEnd(end) {
  const TOUCHING = 120 * scene.scale, gap = (/** @type {CardBox} */ box) => Math.abs(beyondBox(end, box));
  const frames = scene.shown.filter(({ shape }) => shape[1] === FRAME_DEPTH).map(({ shape }) => boxOfShape(shape));
  const [touched] = [...scene.boxes, ...frames].filter((box) => box && gap(box) <= TOUCHING).sort((a, b) => gap(a) - gap(b));
  return touched ? scene.places.flatMap((place, node) => (scene.boxes[node] && beyondBox(place, touched) < 0 ? [node] : [])) : [];
}

/** @returns {Spot[][]} */
function shownPaths() {
  const FIRST_POINT = 13;
  return scene.shown.filter(({ shape: [kind, , openedBy] }) => kind === PATH_SHAPE && openedBy < 0)
    .map(({ shape }) => rows(shape.slice(FIRST_POINT), 2, (flat, i) => onCanvas(flat[i], flat[i + 1]))).filter((points) => points.length > 1);
}

/**
 * @param {Spot[][]} paths
 * @returns {ShownLine[]} those that join different nodes, unlike a wall or the head of an arrow
 */
function joiningLines(paths) {
  return paths.map((points) => ({ points, ends: [points[0], points.at(-1)].map(nodesAtEnd) }))
    .filter(({ ends: [from, to] }) => from.length && to.length && !from.some((node) => to.includes(node)));
}

export const shownLines = () => [...new Map(joiningLines(shownPaths()).map((line) => [line.ends.map(String).sort().join("|"), line])).values()];

/** @type {(at: Spot, reach: number) => ShownLine | undefined} */
export function lineNear(at, reach) {
  const distance = (/** @type {Spot[]} */ points) => Math.min(...points.slice(1).map((to, i) => distanceFromPiece(at, points[i], to)));
  return joiningLines(shownPaths().filter((points) => distance(points) <= reach).sort((a, b) => distance(a) - distance(b)))[0];
}

/**
 * @param {number} node
 * @returns {CardBox} the place of its card when that is open
 */
export function openedBox(node) {
  const opened = scene.shown.filter(({ shape }) => shape[2] === node).map(({ shape }) => boxOfShape(shape));
  return [...opened, scene.boxes[node] ?? { ...scene.places[node], width: 0, height: 0 }].sort((a, b) => b.height - a.height)[0];
}
