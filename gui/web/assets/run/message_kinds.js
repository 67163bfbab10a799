// Kinds of messages: each has a colour and a shape, those of the window.

import { colour } from "../shared/canvas.js";
import { element } from "../shared/elements.js";
import { kindCounts, nodes, pick, run } from "./data.js";
import { legendItem } from "./legends.js";
import { state } from "./run_page.js";

/** Corners towards the target, of a triangle, a dart, a kite and a house. */
const kindShapes = [
  [[1, 0], [-0.8, 0.75], [-0.8, -0.75]],
  [[1.1, 0], [-0.9, 0.85], [-0.25, 0], [-0.9, -0.85]],
  [[1.1, 0], [0, 0.7], [-1.1, 0], [0, -0.7]],
  [[1.1, 0], [0.3, 0.7], [-0.8, 0.7], [-0.8, -0.7], [0.3, -0.7]],
];

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {number} kind its position among the run's names of messages
 */
export function drawKind(pen, kind, x, y, angle, size) {
  const sin = Math.sin(angle) * size, cos = Math.cos(angle) * size;
  pen.beginPath();
  for (const [ahead, aside] of kindShapes[Math.floor(kind / 8) % kindShapes.length])
    pen.lineTo(x + ahead * cos - aside * sin, y + ahead * sin + aside * cos);
  pen.closePath();
  pen.lineWidth = 1.3;
  pen.strokeStyle = colour("--message-" + (kind % 8));
  pen.fillStyle = kind % 2 ? colour("--paper") : pen.strokeStyle;
  pen.fill();
  pen.stroke();
}

/// In a crowd messages are dots.
export const showsKinds = () => nodes.length <= 40;

export const kinds = {
  /** Those that have stood on the map since the run was played, or stand there. */
  seen: new Set(),
  /** What the legend names. */
  named: "",
  /** How many it has room for. */
  most: 0,
};

/**
 * Names the messages that are on the map, the most frequent first: there is a line for them.
 * @param {Set<number>} now
 */
export function nameKinds(now) {
  if (!state.playing) kinds.seen.clear();
  for (const kind of now) kinds.seen.add(kind);
  const all = [...kinds.seen].sort((a, b) => kindCounts[b] - kindCounts[a]).slice(0, kinds.most), named = all.join();
  if (named === kinds.named) return;
  kinds.named = named;
  element("kinds").replaceChildren(...all.map((kind) => legendItem((pen) => drawKind(pen, kind, 11, 8, 0, 6.5), pick(run.messageNames[kind]))));
}
