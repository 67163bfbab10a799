// The card of a scenario, with a sketch of its nodes.

import { colour, cross, penOf } from "./canvas.js";

/// A picture, and the part of it that has the middles of the nodes, in pixels.
const PICTURE = { width: 250, height: 116 }, INNER = { width: 190, height: 70 };
/// From thousandths to pixels.
const placed = (x, y) => ({ x: PICTURE.width / 2 + (x / 1000 - 0.5) * INNER.width, y: PICTURE.height / 2 + (y / 1000 - 0.5) * INNER.height });
/// As Sketch::Way::Kind.
const LINK = 0, CUT = 1, TROUBLED = 2, CALL = 4;

function drawWay(pen, [kind, x, y, toX, toY]) {
  const from = placed(x, y), to = placed(toX, toY), middle = (from.x + to.x) / 2, isSound = kind === LINK || kind === CALL;
  pen.strokeStyle = colour(isSound ? "--down" : "--bad");
  pen.lineWidth = isSound ? 1.3 : 2;
  pen.setLineDash(isSound ? [] : [4, 3]);
  pen.beginPath();
  pen.moveTo(from.x, from.y);
  if (kind === CALL) pen.bezierCurveTo(middle, from.y, middle, to.y, to.x, to.y);
  else pen.lineTo(to.x, to.y);
  pen.stroke();
  pen.setLineDash([]);
  if (kind === CUT) cross(pen, middle, (from.y + to.y) / 2, 4);
}

/// An icon has 24 units, and its tile 36.
function drawSketchNode(pen, [x, y, paint, outline, filled], side) {
  const middle = placed(x, y), isOutlined = paint === "surface";
  pen.save();
  pen.translate(middle.x, middle.y);
  pen.scale(side / 36, side / 36);
  pen.beginPath();
  pen.roundRect(-18, -18, 36, 36, isOutlined ? 18 : 10);
  pen.fillStyle = colour("--paint-" + paint);
  pen.fill();
  pen.fillStyle = pen.strokeStyle = colour(isOutlined ? "--dim" : "--paper");
  pen.lineWidth = 1.8;
  pen.lineCap = pen.lineJoin = "round";
  if (isOutlined) pen.stroke();
  pen.translate(-12, -12);
  for (const path of [outline, filled]) pen.stroke(new Path2D(path));
  pen.fill(new Path2D(filled));
  pen.restore();
}

function draw(canvas, { nodes, ways, walls = [] }) {
  const pen = penOf(canvas, PICTURE.width, PICTURE.height), places = nodes.map(([x, y]) => placed(x, y));
  for (const x of walls) drawWay(pen, [TROUBLED, x, -180, x, 1180]);
  for (const way of ways) drawWay(pen, way);
  let side = 26;
  for (const a of places) for (const b of places) if (a !== b) side = Math.min(side, 0.84 * Math.hypot(a.x - b.x, a.y - b.y));
  for (const node of nodes) drawSketchNode(pen, node, Math.max(3, side));
}

/**
 * @param {any} shown
 * @param {number} at the language
 */
export function cardOf(shown, at) {
  const { address, name, about, sketch } = shown, title = shown.title[at];
  const card = document.createElement("a"), picture = document.createElement("canvas"), says = document.createElement("span");
  card.className = "card";
  card.href = address + (address.includes("#") ? "&" : "#") + "lang=" + (at ? "es" : "en");
  const headline = document.createElement("b");
  headline.textContent = shown.headline?.[at] || title || name;
  says.append(headline, about[at]);
  const small = document.createElement("small");
  small.textContent = title ? title + " · " + name : name;
  says.append(small);
  picture.setAttribute("aria-hidden", "true");
  draw(picture, sketch);
  card.append(picture, says);
  return card;
}
