// The signs of groups in the lanes.

import { colour } from "../shared/canvas.js";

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
