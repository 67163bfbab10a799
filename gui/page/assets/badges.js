// The badges of nodes that are drawn as dots, and of all nodes for a screen reader.
const MOST_TALLIED = 3;

/// The node whose whole badge is shown; -1 if there is none.
let openedNode = -1;

const isDownAt = (/** @type {number} */ node, /** @type {number} */ t) => looks[node].at(t).status === DOWN;

/**
 * @param {number} node
 * @param {number} t
 * @returns {{sentence: string[], percent: number, onlyLine: string[]}} `percent` is the filled part of its bar
 */
function badgeAt(node, t) {
  const [sentence, percent, onlyLine] = stateBadges[node] ? run.badgeContents[stateBadges[node].at(t).content] : [["", ""], 0, ["", ""]];
  return { sentence, percent, onlyLine };
}

/**
 * A crowd with badges of one line has the most frequent ones in its middle, each with the shape and the number of its nodes.
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawTally(pen, t) {
  /** @type {Map<string, number[]>} */
  const holders = new Map();
  for (const node of nodes.keys()) {
    const words = pick(badgeAt(node, t).onlyLine);
    if (!words || isDownAt(node, t)) continue;
    holders.set(words, [...(holders.get(words) || []), node]);
  }
  const most = [...holders].sort(([, a], [, b]) => b.length - a.length).slice(0, MOST_TALLIED);
  pen.font = nameFont;
  pen.textAlign = "center";
  pen.textBaseline = "middle";
  most.forEach(([words, all], i) => {
    const line = `${words} (${all.length})`, y = map.middle + (i - (most.length - 1) / 2) * 22, { view } = looks[all[0]].at(t);
    drawWords(pen, line, map.width / 2 + 10, y, "--ink");
    if (view < 0 || all.some((node) => looks[node].at(t).view !== view)) return;
    shapePath(pen, view, map.width / 2 - pen.measureText(line).width / 2 - 4, y, 7);
    pen.fillStyle = viewColour(view);
    pen.fill();
  });
}

/**
 * Without room for badges, the area of a dot in the node shows its bar.
 * @param {CanvasRenderingContext2D} pen
 * @param {number} node
 * @param {number} t
 */
function drawBarAsDot(pen, node, t) {
  if (!isDownAt(node, t)) drawDot(pen, map.places[node], map.node * Math.sqrt(badgeAt(node, t).percent / 100));
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Spot} at
 * @param {number} radius
 */
function drawDot(pen, at, radius) {
  pen.fillStyle = colour("--ink");
  pen.globalAlpha = 0.5;
  pen.beginPath();
  pen.arc(at.x, at.y, radius, 0, 2 * Math.PI);
  pen.fill();
  pen.globalAlpha = 1;
}

/**
 * The badge of the opened node, in the middle of the dots.
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawOpenedBadge(pen, t) {
  if (openedNode < 0) return;
  pen.font = nameFont;
  pen.textAlign = "center";
  pen.textBaseline = "middle";
  const lines = badgeSentence(openedNode, t).split(/ — |; /);
  lines.forEach((words, i) => drawWords(pen, words, map.width / 2, map.middle + (i - (lines.length - 1) / 2) * 18, "--ink"));
}

/**
 * A node's badge for a screen reader.
 * @param {number} node
 * @param {number} t
 * @returns {string}
 */
function badgeSentence(node, t) {
  const { sentence } = badgeAt(node, t);
  return sentence && pick(sentence) ? nodes[node].name + (isDownAt(node, t) ? ` (${text("down")})` : "") + " — " + pick(sentence) : "";
}

/// A tap or the mouse opens a node's badge. With the focus on the picture, ↓ and ↑ go from node to node.
function beginBadges() {
  const open = (/** @type {number} */ node) => {
    if (node !== openedNode) later();
    openedNode = node;
  };
  mapCanvas.addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => open(nodeAt(placeOf(event))));
  mapCanvas.addEventListener("pointermove", (/** @type {PointerEvent} */ event) => event.pointerType === "mouse" && open(nodeAt(placeOf(event))));
  mapCanvas.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!by) return;
    event.preventDefault();
    open((Math.max(openedNode, by > 0 ? -1 : 0) + by + nodes.length) % nodes.length);
  });
}
