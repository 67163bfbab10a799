// Large messages, and the signs of groups in the lanes.

import { colour } from "../shared/canvas.js";
import { sizeText } from "./data.js";

/// A large message with its middle here; ten times as many bytes are half as long again.
export function lorry(pen, x, y, angle, bytes) {
  const long = 44 + 16 * Math.log10(bytes / 1e5), high = 20, cabin = 10, front = Math.cos(angle) < 0 ? -1 : 1;
  pen.save();
  pen.translate(x, y);
  pen.rotate(front < 0 ? angle + Math.PI : angle);
  pen.lineWidth = 1.4;
  pen.strokeStyle = colour("--ink");
  for (const [left, top, wide, tall] of [[front > 0 ? long / 2 : -long / 2 - cabin, -high / 4, cabin, high * 0.75], [-long / 2, -high / 2, long, high]]) {
    pen.fillStyle = "#e69f00";
    pen.fillRect(left, top, wide, tall);
    pen.strokeRect(left, top, wide, tall);
  }
  pen.fillStyle = colour("--ink");
  for (const wheel of [-0.32 * long, 0.32 * long, (front * (long + cabin)) / 2]) {
    pen.beginPath();
    pen.arc(wheel, high / 2, 3.2, 0, 2 * Math.PI);
    pen.fill();
  }
  pen.fillStyle = "#000000";
  pen.font = "600 12px " + fontFamily;
  pen.textAlign = "center";
  pen.textBaseline = "middle";
  pen.fillText(sizeText(bytes), 0, 1, long - 4);
  pen.restore();
}

/// Okabe and Ito's colours, which people with any colour vision tell apart; each has its own shape too.
const viewColours = ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#d55e00", "#8c6bb1", "#7f7f7f"];
export const viewColour = (view) => (view < 0 ? colour("--down") : viewColours[view % viewColours.length]);

/// The outline of a view's shape: a circle, a square, a triangle, a diamond, a pentagon, a star, a triangle on its
/// tip, a cross.
export function shapePath(pen, view, x, y, r) {
  // Eight colours in eight shapes each: 64 groups can be told apart.
  const kind = view < 0 ? 0 : (view + Math.floor(view / 8)) % 8;
  pen.beginPath();
  if (kind === 0) return pen.arc(x, y, r, 0, 2 * Math.PI);
  if (kind === 7) {
    const a = r * 0.4;
    const corners = [[-a, -r], [a, -r], [a, -a], [r, -a], [r, a], [a, a], [a, r], [-a, r], [-a, a], [-r, a], [-r, -a], [-a, -a]];
    corners.forEach(([dx, dy], i) => (i ? pen.lineTo(x + dx, y + dy) : pen.moveTo(x + dx, y + dy)));
    return pen.closePath();
  }
  const corners = [0, 4, 3, 4, 5, 10, 3][kind];
  const turn = [0, Math.PI / 4, -Math.PI / 2, 0, -Math.PI / 2, -Math.PI / 2, Math.PI / 2][kind];
  for (let i = 0; i < corners; ++i) {
    const reach = (kind === 5 && i % 2 ? 0.48 : 1.12) * r;
    const angle = turn + (2 * Math.PI * i) / corners;
    const px = x + reach * Math.cos(angle), py = y + reach * Math.sin(angle);
    if (i) pen.lineTo(px, py);
    else pen.moveTo(px, py);
  }
  pen.closePath();
}

export const fontFamily = getComputedStyle(document.body).fontFamily;
