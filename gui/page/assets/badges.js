// Draws the badge of each node: what its protocol declares about its state.
const VALUE_LINE = 0, HARM_LINE = 1, HEADING_LINE = 2, BAR_LINE = 3, LOG_LINE = 4, SET_LINE = 5, COUNT_LINE = 6, LOST_BAR_LINE = 7;
const KEPT = 0, REMOVED = 2;
/// Pixels.
const LEAST_LABEL = 11, OPENED_LETTERS = 15;
/// While the run plays, a mark stays for so many microseconds of the viewer's time.
const MARK_STAYS = 2e6;
const MOST_TALLIED = 3;
/// Words are narrowed to this share of their width before they are cut.
const MOST_NARROWED = 0.68;

/**
 * @typedef {{kind: number, label: Both, value: Both, entries: [Both, number][], earlier: number, count: number, places: number,
 *   isNew: boolean, was: Both}} BadgeLine
 * @typedef {{pen: CanvasRenderingContext2D, letters: number, left: number, right: number, y: number, isDown?: boolean}} LineRoom
 */

/// The node whose badge the reader has opened, by a tap, the mouse or a key; -1 if there is none.
let openedNode = -1;

const isDownAt = (/** @type {number} */ node, /** @type {number} */ t) => looks[node].at(t).status === DOWN;
const isBarLine = (/** @type {{kind: number}} */ { kind }) => kind === BAR_LINE || kind === LOST_BAR_LINE;

/**
 * @param {number} node
 * @param {number} t
 * @returns {{lines: BadgeLine[], sentence: Both | null}}
 */
function badgeAt(node, t) {
  const badge = stateBadges[node] && stateBadges[node].at(t);
  return badge ? badgeContent(badge.content) : { lines: [], sentence: null };
}

/**
 * @param {number} content a place in run.badgeContents
 * @returns {{lines: BadgeLine[], sentence: Both}}
 */
function badgeContent(content) {
  const [sentence, ...lines] = run.badgeContents[content];
  return { sentence, lines: lines.map((/** @type {number} */ i) => {
    const [kind, label, value, entries, earlier, count, places, isNew, was] = run.badgeLines[i];
    return { kind, label, value, entries, earlier, count, places, isNew: isNew > 0, was };
  }) };
}

/** @type {(line: BadgeLine) => BadgeLine} */
const withoutMarks = (line) => (
  { ...line, isNew: false, was: ["", ""], entries: line.entries.filter(([, change]) => change !== REMOVED).map(([words]) => [words, KEPT]) });

/**
 * The lines of a badge, with the marks that show now.
 * @param {number} node
 * @param {number} t
 */
function markedLines(node, t) {
  const { lines } = badgeAt(node, t);
  if (!state.playing) return run.marksFrom >= 0 && t >= run.marksFrom ? lines : lines.map(withoutMarks);
  const key = (/** @type {BadgeLine} */ line) => JSON.stringify(withoutMarks(line));
  const earlier = badgeAt(node, t - MARK_STAYS * state.speed).lines.map(key);
  return lines.map((line) => (earlier.includes(key(line)) ? withoutMarks(line) : line));
}

/**
 * @param {LineRoom} room
 * @param {boolean} isLarge
 * @param {boolean} [isBold]
 */
function useBadgeFont({ pen, letters }, isLarge, isBold = isLarge) {
  pen.font = (isBold ? "700 " : "") + (isLarge ? letters : Math.max(letters * BADGE.label, Math.min(letters, LEAST_LABEL))) + "px " + fontFamily;
}

/**
 * Writes words into at most `width` pixels, in the pen's font.
 * @param {LineRoom} room
 * @param {string} words
 * @param {{x: number, width: number, side: CanvasTextAlign, ink: string, isStruck?: boolean}} how
 * @returns {number} the width that they took, with a gap
 */
function writeInBadge({ pen, letters, y, isDown }, words, { x, width, side, ink, isStruck }) {
  if (!words) return 0;
  const signs = Array.from(words);
  let shown = words;
  while (signs.length > 1 && pen.measureText(shown).width * MOST_NARROWED > width + 1) shown = signs.slice(0, --signs.length).join("") + "…";
  const taken = Math.min(pen.measureText(shown).width, Math.max(width + 1, 1));
  pen.textAlign = side;
  pen.fillStyle = colour(isDown && ink === "--ink" ? "--dim" : ink);
  pen.fillText(shown, x, y, taken);
  if (isStruck) pen.fillRect(x - taken, y - 0.5, taken, 1.5);
  return taken + BADGE.entryGap * letters;
}

/**
 * Pink, with a dark bar at its left edge: the ground of something new.
 * @param {CanvasRenderingContext2D} pen
 * @param {{left: number, top: number, width: number, height: number}} box
 */
function drawChangeMark(pen, { left, top, width, height }) {
  pen.fillStyle = colour("--playhead");
  pen.globalAlpha = 0.28;
  pen.fillRect(left, top, width, height);
  pen.globalAlpha = 1;
  pen.fillRect(left, top, 3, height);
}

/**
 * A log begins at the left, so that the logs of all nodes align. A set ends at the right, as a value does.
 * @param {LineRoom} room
 * @param {BadgeLine} line
 */
function drawEntries(room, { kind, entries }) {
  const { pen, letters, left, right, y } = room, gap = BADGE.entryGap * letters, height = BADGE.line * letters - gap;
  const widthsIn = (/** @type {boolean} */ isLarge) => {
    useBadgeFont(room, isLarge);
    return entries.map(([words]) => Math.max(BADGE.leastEntry * letters, pen.measureText(pick(words)).width + 2 * gap) + gap);
  };
  const sum = (/** @type {number[]} */ widths) => widths.reduce((a, b) => a + b, 0);
  const widths = widthsIn(sum(widthsIn(true)) <= right - left), share = Math.min(1, (right - left) / sum(widths));
  let x = kind === LOG_LINE ? left : right + gap - sum(widths) * share;
  entries.forEach(([both, change], i) => {
    const width = widths[i] * share - gap, words = pick(both);
    if (change !== KEPT) drawChangeMark(pen, { left: x, top: y - height / 2, width, height });
    pen.strokeStyle = colour(words ? "--ink" : "--dim");
    pen.setLineDash(words ? [] : [5, 3]);
    if (change !== REMOVED) pen.strokeRect(x, y - height / 2, width, height);
    writeInBadge(room, words, { x: x + width / 2, width, side: "center", ink: "--ink" });
    if (change === REMOVED) pen.stroke(pathOf([{ x: x + gap, y: y + height / 2 - gap }, { x: x + width - gap, y: y - height / 2 + gap }]));
    x += width + gap;
  });
  pen.setLineDash([]);
}

/**
 * @param {LineRoom} room
 * @param {BadgeLine} line
 * @param {{height: number, withNumber: boolean}} how
 */
function drawBar(room, { kind, value, count, places }, { height, withNumber }) {
  const { pen, letters, left, y } = room, ink = kind === LOST_BAR_LINE ? "--bad" : "--ink";
  useBadgeFont(room, true);
  const number = withNumber ? Math.max(writeInBadge(room, pick(value), { x: room.right, width: room.right - left, side: "right", ink }), 1.6 * letters) : 0;
  const width = room.right - number - left, unit = width / Math.max(places, 1), top = y - height / 2;
  if (kind === LOST_BAR_LINE) {
    pen.strokeStyle = colour(ink);
    pen.setLineDash([5, 3]);
    pen.strokeRect(left, top, Math.min(count, places) * unit, height);
    return pen.setLineDash([]);
  }
  pen.strokeStyle = colour("--dim");
  pen.strokeRect(left, top, width, height);
  pen.fillStyle = colour(ink);
  pen.fillRect(left, top, Math.min(count, places) * unit, height);
  pen.fillStyle = colour("--paper");
  for (let place = 1; places <= 50 && unit >= 3 && place < Math.min(count, places); ++place) pen.fillRect(left + place * unit - 0.5, top, 1, height);
}

/**
 * The value stands at the right, in smaller letters if the label would lack room.
 * @param {LineRoom} room
 * @param {BadgeLine} line
 */
function drawBadgeLine(room, line) {
  const { pen, letters, y } = room, { kind } = line, gap = BADGE.entryGap * letters, whole = room.right - room.left;
  const label = (kind === HARM_LINE && pick(line.label) ? "✕ " : "") + pick(line.label), value = pick(line.value);
  const isMain = kind === VALUE_LINE || kind === COUNT_LINE || kind === HARM_LINE, ink = kind === HARM_LINE ? "--bad" : "--ink";
  let { left, right } = room;
  useBadgeFont(room, false);
  const labelWidth = Math.min(pen.measureText(label).width + gap, 0.6 * whole);
  useBadgeFont(room, true);
  useBadgeFont(room, isMain && pen.measureText(value).width <= whole - labelWidth, isMain);
  const width = Math.min(pen.measureText(value).width, whole - Math.min(labelWidth, 0.3 * whole)), height = BADGE.line * letters - gap;
  if (line.isNew) drawChangeMark(pen, { left: right - width - 1.5 * gap, top: y - height / 2, width: width + 2 * gap, height });
  right -= writeInBadge(room, value, { x: right, width, side: "right", ink: kind === HEADING_LINE ? "--dim" : ink }) + (line.isNew ? 1.5 * gap : 0);
  useBadgeFont(room, false);
  left += writeInBadge(room, label, { x: left, width: (right - left) * (line.entries.length ? 0.35 : 1), side: "left", ink: kind === HARM_LINE ? ink : "--dim" });
  if (line.earlier) left += writeInBadge(room, "+" + line.earlier, { x: left, width: right - left, side: "left", ink: "--dim" });
  if (pen.measureText(pick(line.was)).width <= right - left)
    writeInBadge(room, pick(line.was), { x: right, width: right - left, side: "right", ink: "--dim", isStruck: true });
  drawEntries({ ...room, left, right }, line);
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {BadgeLine[]} lines
 * @param {BadgeRoom} room
 * @param {{letters: number, isShort: boolean, from: Spot | null, isDown?: boolean}} how `from`: the node to which a tie leads.
 *   In a short badge, a bar below its value is thin.
 *   A node that is down shows its last state: grey, in a dashed frame
 */
function drawBadge(pen, lines, { left, width, side, ...room }, { letters, isShort, from, isDown }) {
  if (!lines.length) return;
  const margin = (BADGE.margin * letters) / (isShort ? 2 : 1), isBarAlone = isShort && lines.every(isBarLine);
  const steps = lines.map((line) => (isShort && !isBarAlone && isBarLine(line) ? BADGE.thinBar : BADGE.line) * letters);
  const height = steps.reduce((a, b) => a + b, 2 * margin);
  const top = side === BELOW ? room.top : room.top + (room.height - height) / 2;
  pen.save();
  pen.textBaseline = "middle";
  pen.strokeStyle = colour("--dim");
  if (from) {
    pen.lineWidth = 0.16 * letters;
    pen.beginPath();
    pen.moveTo(from.x + (side === BELOW ? 0 : side === RIGHT ? 0.9 : -0.9) * map.node, from.y + (side === BELOW ? 0.9 * map.node : 0));
    pen.lineTo(Math.min(Math.max(from.x, left), left + width), Math.min(Math.max(from.y, top), top + height));
    pen.stroke();
  }
  pen.lineWidth = 1.5;
  pen.fillStyle = colour("--paper");
  pen.fillRect(left, top, width, height);
  pen.setLineDash(isDown ? [5, 3] : []);
  pen.strokeRect(left, top, width, height);
  pen.setLineDash([]);
  let y = top + margin;
  lines.forEach((line, i) => {
    const lineRoom = { pen, letters, isDown, left: left + margin, right: left + width - margin, y: y + steps[i] / 2 };
    if (isBarLine(line)) drawBar(lineRoom, line, { height: Math.max(steps[i] - 0.4 * letters, 0.5 * letters), withNumber: isBarAlone });
    else drawBadgeLine(lineRoom, line);
    y += steps[i];
  });
  pen.restore();
}

/** @type {(name: string, lines: BadgeLine[]) => BadgeLine[]} */
const underName = (name, lines) => (
  lines.length ? [{ ...withoutMarks(lines[0]), kind: COUNT_LINE, label: ["", ""], value: [name, name], entries: [], earlier: 0 }, ...lines] : []);

/**
 * The badge that a band shares is that of its opened node, or of its first. A heading names all nodes that have the same.
 * @param {number[]} band
 * @param {number} t
 * @returns {BadgeLine[]}
 */
function sharedLines(band, t) {
  const key = (/** @type {number} */ node) => JSON.stringify(badgeAt(node, t).lines.map(withoutMarks));
  const running = band.filter((node) => !isDownAt(node, t));
  if (!running.length) return [];
  const shown = running.includes(openedNode) ? openedNode : running.find((node) => badgeAt(node, t).lines.length) ?? running[0];
  const lines = markedLines(shown, t), names = running.filter((node) => key(node) === key(shown)).map((node) => nodes[node].name).join(" = ");
  return underName(names, lines);
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawBadges(pen, t) {
  const line = sceneLines.at(t), words = line ? pick(line.says) : "";
  if (element("scene-line").textContent !== words) element("scene-line").textContent = words;
  if (!badgeGrid) return;
  const { letters, isShort, isShared, mainCount } = badgeGrid;
  badgeGrid.rooms.forEach((room, node) => {
    if (isShared && node !== room.nodes[0]) return;
    const all = isShared ? sharedLines(room.nodes, t) : markedLines(node, t), bars = all.filter(isBarLine);
    const lines = mainCount ? mainLines(all, mainCount) : isShort ? bars : all;
    // A bar follows the line with its number.
    const above = mainCount && bars.length ? lines.findIndex((line) => line.value === all[all.indexOf(bars[0]) - 1].value) : -1;
    if (above >= 0) lines.splice(above + 1, 0, bars[0]);
    drawBadge(pen, lines, room, { letters, isShort, from: isShared ? null : map.places[node], isDown: !isShared && isDownAt(node, t) });
  });
}

/**
 * The first values of a badge, for a picture without room for all of it. Harms are chosen before other values. A row of a table takes its heading.
 * @param {BadgeLine[]} lines
 * @param {number} count
 * @returns {BadgeLine[]}
 */
function mainLines(lines, count) {
  const values = lines.filter(({ kind }) => kind === VALUE_LINE || kind === COUNT_LINE || kind === HARM_LINE);
  const heading = lines.length && lines[0].kind === HEADING_LINE ? pick(lines[0].label) + " " : "";
  // The first value labels a bar. Without a bar, a single line goes to a harm.
  const keepsFirst = count > 1 || lines.some(isBarLine);
  const rank = (/** @type {BadgeLine} */ line) => (line === values[0] && keepsFirst ? 0 : line.kind === HARM_LINE ? 1 : 2);
  const chosen = [...values].sort((a, b) => rank(a) - rank(b)).slice(0, count);
  return values.filter((line) => chosen.includes(line)).map((line) => {
    const label = (line.kind === VALUE_LINE ? heading : "") + pick(line.label);
    return { ...line, label: [label, label], was: ["", ""] };
  });
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawMainValues(pen, t) {
  if (!mainValues && !badgeGrid) drawTally(pen, t);
  if (!mainValues) return;
  const { rooms, count, isStacked } = mainValues;
  rooms.forEach((room, node) => {
    const lines = mainLines(markedLines(node, t), count);
    if (!lines.length) return;
    pen.strokeStyle = colour("--dim");
    pen.lineWidth = 2;
    pen.stroke(pathOf([map.places[node], { x: room.left + room.width / 2, y: room.top + room.height / 2 }]));
    /** @type {BadgeLine[]} */
    const stacked = [{ ...withoutMarks(lines[0]), value: ["", ""] }, { ...lines[0], label: ["", ""] }];
    drawBadge(pen, isStacked ? stacked : lines, room, { letters: MAIN_LETTERS, isShort: true, from: null, isDown: isDownAt(node, t) });
  });
}

/**
 * A crowd with badges of one line has the most frequent ones in its middle, each with the shape and the number of its nodes.
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawTally(pen, t) {
  if (!run.badgeBands.length || run.badgeShapes.some(([lines]) => lines > 1)) return;
  /** @type {Map<string, number[]>} */
  const holders = new Map();
  for (const node of nodes.keys()) {
    const [line] = badgeAt(node, t).lines;
    if (!line || isDownAt(node, t)) continue;
    const words = pick(line.label) + ": " + pick(line.value);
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
  const bar = !hasDots() || isDownAt(node, t) ? undefined : badgeAt(node, t).lines.find(({ kind }) => kind === BAR_LINE);
  if (bar) drawDot(pen, map.places[node], map.node * Math.sqrt(bar.count / Math.max(bar.places, bar.count, 1)));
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
 * The whole badge of the opened node, if the picture does not show it already.
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawOpenedBadge(pen, t) {
  if (!run.badgeShapes[openedNode] || (badgeGrid && !badgeGrid.isShort)) return;
  const from = map.places[openedNode], extent = badgeExtent(openedNode, false), apart = map.node + BADGE.tie * OPENED_LETTERS;
  const width = extent.x * OPENED_LETTERS, height = (extent.y + BADGE.line) * OPENED_LETTERS, side = from.x < map.width / 2 ? RIGHT : LEFT;
  const left = Math.max(1, Math.min(side === RIGHT ? from.x + apart : from.x - apart - width, map.width - width - 1));
  const top = Math.max(1, Math.min(from.y - height / 2, map.height - height - 1));
  const lines = underName(nodes[openedNode].name, markedLines(openedNode, t));
  if (width) drawBadge(pen, lines, { left, top, width, height, side, nodes: [openedNode] },
    { letters: OPENED_LETTERS, isShort: false, from, isDown: isDownAt(openedNode, t) });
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
