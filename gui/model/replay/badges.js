// The badge of each node: what its protocol declares about its state. The grid is a simpler version of gui/model/badge_layout.cpp.
// Sizes are in units of a value's letters.
const BADGE = { line: 1.5, margin: 0.4, radius: 1.3, tie: 0.6, label: 0.75, entryGap: 0.25, leastEntry: 1.9, cellGap: 0.7, bandGap: 1.4 };
const NODE_ROOM = { x: 3.6, y: 4.4 };
const VALUE_LINE = 0, HARM_LINE = 1, HEADING_LINE = 2, BAR_LINE = 3, LOG_LINE = 4;
/// Pixels. On a phone, the legend's button lies over the foot of the picture.
const LEAST_LETTERS = 10, MOST_LETTERS = 24, LEAST_LABEL = 11, GRID_EDGE = 8, BUTTON_FOOT = 30;

/**
 * @typedef {{x: number, y: number}} Spot
 * @typedef {{isShort: boolean, isBelow: boolean, hasColumns: boolean, perStrip: number}} GridPlan
 * @typedef {{nodes: number[], gap: number, across: number, along: number}} GridStrip
 * @typedef {[number, Both, Both, string[], number, number, number]} BadgeLine kind, label, value, entries, earlier, count, places
 */

/**
 * Null if the nodes stand on the circle, without badges.
 * @type {(GridPlan & {letters: number}) | null}
 */
let badgeGrid = null;

/**
 * @param {number} node
 * @param {boolean} isShort
 * @returns {Spot}
 */
function badgeExtent(node, isShort) {
  const [lines, isTable, hasBar] = run.badgeShapes[node] || [0, 0, 0];
  if (!lines || (isShort && !hasBar)) return { x: 0, y: 0 };
  return isShort ? { x: 5.5, y: BADGE.line + BADGE.margin } : { x: isTable ? 11.5 : 9.5, y: lines * BADGE.line + 2 * BADGE.margin };
}

/**
 * @param {number} node
 * @param {GridPlan} plan
 * @returns {Spot}
 */
function gridCell(node, plan) {
  const badge = badgeExtent(node, plan.isShort);
  return plan.isBelow ? { x: Math.max(NODE_ROOM.x, badge.x) + BADGE.cellGap, y: NODE_ROOM.y + badge.y + BADGE.cellGap }
    : { x: NODE_ROOM.x + badge.x + BADGE.cellGap, y: Math.max(NODE_ROOM.y, badge.y + BADGE.cellGap) };
}

/**
 * A strip is a column or a row of cells.
 * @param {GridPlan} plan
 * @returns {{strips: GridStrip[], across: number, along: number, room: Spot}} `room` is across and along the strips, in pixels
 */
function gridOf(plan) {
  /** @type {GridStrip[]} */
  const strips = [];
  for (const band of run.badgeBands)
    band.forEach((/** @type {number} */ node, /** @type {number} */ i) => {
      if (i % plan.perStrip === 0) strips.push({ nodes: [], gap: i === 0 && strips.length ? BADGE.bandGap : 0, across: 0, along: 0 });
      const cell = gridCell(node, plan), strip = strips[strips.length - 1];
      strip.nodes.push(node);
      strip.across = Math.max(strip.across, plan.hasColumns ? cell.x : cell.y);
      strip.along += plan.hasColumns ? cell.y : cell.x;
    });
  const width = map.width - 2 * GRID_EDGE, height = map.height - 2 * GRID_EDGE - (element("signs").offsetWidth ? BUTTON_FOOT : 0);
  return { strips, across: strips.reduce((sum, s) => sum + s.gap + s.across, 0), along: Math.max(...strips.map((s) => s.along)),
    room: plan.hasColumns ? { x: width, y: height } : { x: height, y: width } };
}

/** @returns {(GridPlan & {letters: number}) | null} the plan with the largest letters: whole badges, or else bars alone */
function chooseGrid() {
  const longest = Math.max(0, ...run.badgeBands.map((/** @type {number[]} */ band) => band.length));
  for (const isShort of [false, true]) {
    if (!nodes.some((_, n) => badgeExtent(n, isShort).x > 0)) continue;
    let best = null;
    for (const hasColumns of [true, false])
      for (const isBelow of [false, true])
        for (let perStrip = longest; perStrip > 0; --perStrip) {
          const plan = { isShort, isBelow, hasColumns, perStrip }, { across, along, room } = gridOf(plan);
          const letters = Math.min(room.x / across, room.y / along, MOST_LETTERS);
          if (!best || letters > best.letters) best = { ...plan, letters };
        }
    if (best && best.letters >= LEAST_LETTERS) return best;
  }
  return null;
}

/// Puts the nodes into a grid, if their badges fit.
function layOutBadges() {
  badgeGrid = chooseGrid();
  if (!badgeGrid) return;
  const { letters, hasColumns, isBelow } = badgeGrid, grid = gridOf(badgeGrid);
  const spare = (grid.room.x / letters - grid.across) / grid.strips.length;
  let across = spare / 2;
  for (const strip of grid.strips) {
    across += strip.gap;
    const between = (grid.room.y / letters - strip.along) / strip.nodes.length;
    let along = between / 2;
    for (const node of strip.nodes) {
      const cell = gridCell(node, badgeGrid), middle = across + (strip.across - (hasColumns ? cell.x : cell.y)) / 2;
      const x = (hasColumns ? middle : along) + (isBelow ? cell.x : BADGE.cellGap + NODE_ROOM.x) / 2;
      const y = (hasColumns ? along : middle) + (isBelow ? BADGE.cellGap + NODE_ROOM.y : cell.y) / 2;
      map.places[node] = { angle: 0, x: GRID_EDGE + x * letters, y: GRID_EDGE + y * letters };
      along += between + (hasColumns ? cell.y : cell.x);
    }
    across += strip.across + spare;
  }
  Object.assign(map, { names: UNDER, node: BADGE.radius * letters, middle: map.height / 2, reach: map.width / 2, radius: map.height / 2 });
}

/**
 * The room of a node's badge, in pixels.
 * @param {number} node
 */
function badgeRoom(node) {
  const { letters, isShort, isBelow } = badgeGrid, { x, y } = map.places[node], extent = badgeExtent(node, isShort);
  const width = extent.x * letters, height = extent.y * letters, apart = map.node + BADGE.tie * letters;
  return { left: isBelow ? x - width / 2 : x + apart, top: isBelow ? y + apart : y - height / 2, width, height };
}

/**
 * The place of a node and the corners of its badge, moved inwards by `inset` pixels.
 * @param {number} node
 * @param {number} inset
 * @returns {Spot[]}
 */
function pointsOf(node, inset) {
  const room = badgeGrid && badgeRoom(node);
  if (!room || !room.width) return [map.places[node]];
  const dx = Math.max(0, room.width / 2 - inset), dy = Math.max(0, room.height / 2 - inset);
  const x = room.left + room.width / 2, y = room.top + room.height / 2;
  return [map.places[node], ...[-dx, dx].flatMap((h) => [-dy, dy].map((v) => ({ x: x + h, y: y + v })))];
}

/**
 * Writes words into at most `width` pixels.
 * @param {CanvasRenderingContext2D} pen
 * @param {string} words
 * @param {{x: number, y: number, width: number, side: CanvasTextAlign, isBold: boolean, ink: string}} how
 * @returns {number} the width that they took, with a gap
 */
function writeInBadge(pen, words, { x, y, width, side, isBold, ink }) {
  if (!words) return 0;
  pen.font = badgeLetters(isBold);
  const letters = Array.from(words);
  let shown = words;
  while (letters.length > 1 && pen.measureText(shown).width > width + 1) shown = letters.slice(0, --letters.length).join("") + "…";
  pen.textAlign = side;
  pen.fillStyle = colour(ink);
  pen.fillText(shown, x, y);
  return pen.measureText(shown).width + BADGE.entryGap * badgeGrid.letters;
}

const badgeLetters = (/** @type {boolean} */ isBold) =>
  (isBold ? "700 " + badgeGrid.letters : Math.max(badgeGrid.letters * BADGE.label, Math.min(badgeGrid.letters, LEAST_LABEL))) + "px " + fontFamily;

/**
 * A log begins at the left, so that the logs of all nodes align. A set ends at the right, as a value does.
 * @param {CanvasRenderingContext2D} pen
 * @param {BadgeLine} line
 * @param {{left: number, right: number, y: number}} room
 */
function drawEntries(pen, [kind, , , entries], { left, right, y }) {
  const { letters } = badgeGrid, gap = BADGE.entryGap * letters, height = BADGE.line * letters - gap;
  const widthsIn = (/** @type {boolean} */ isBold) => {
    pen.font = badgeLetters(isBold);
    return entries.map((entry) => Math.max(BADGE.leastEntry * letters, pen.measureText(entry).width + 2 * gap) + gap);
  };
  const sum = (/** @type {number[]} */ widths) => widths.reduce((a, b) => a + b, 0);
  const isBold = sum(widthsIn(true)) <= right - left, widths = widthsIn(isBold), share = Math.min(1, (right - left) / sum(widths));
  let x = kind === LOG_LINE ? left : right + gap - sum(widths) * share;
  entries.forEach((entry, i) => {
    const width = widths[i] * share - gap;
    pen.strokeStyle = colour(entry ? "--ink" : "--dim");
    pen.setLineDash(entry ? [] : [5, 3]);
    pen.strokeRect(x, y - height / 2, width, height);
    writeInBadge(pen, entry, { x: x + width / 2, y, width, side: "center", isBold, ink: "--ink" });
    x += width + gap;
  });
  pen.setLineDash([]);
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {BadgeLine} line
 * @param {{left: number, right: number, y: number}} room
 */
function drawBadgeLine(pen, line, { left, right, y }) {
  const [kind, label, value, entries, earlier, count, places] = line, { letters, isShort } = badgeGrid;
  const ink = kind === HARM_LINE ? "--bad" : "--ink";
  if (kind === BAR_LINE) {
    if (isShort) right -= Math.max(writeInBadge(pen, pick(value), { x: right, y, width: right - left, side: "right", isBold: true, ink }), 1.6 * letters);
    const unit = (right - left) / Math.max(places, 1), height = (BADGE.line - 0.4) * letters, top = y - height / 2;
    pen.fillStyle = colour("--grid");
    pen.fillRect(left, top, right - left, height);
    pen.fillStyle = colour("--ink");
    pen.fillRect(left, top, Math.min(count, places) * unit, height);
    pen.fillStyle = colour("--paper");
    for (let place = 1; places <= 50 && unit >= 3 && place < places; ++place) pen.fillRect(left + place * unit - 0.5, top, 1, height);
    return;
  }
  left += writeInBadge(pen, (kind === HARM_LINE ? "✕ " : "") + pick(label),
    { x: left, y, width: (right - left) * (entries.length ? 0.3 : 0.6), side: "left", isBold: false, ink: kind === HARM_LINE ? ink : "--dim" });
  right -= writeInBadge(pen, pick(value),
    { x: right, y, width: right - left, side: "right", isBold: kind === VALUE_LINE || kind === HARM_LINE, ink: kind === HEADING_LINE ? "--dim" : ink });
  if (earlier) left += writeInBadge(pen, "+" + earlier, { x: left, y, width: right - left, side: "left", isBold: false, ink: "--dim" });
  drawEntries(pen, line, { left, right, y });
}

/**
 * @param {number} node
 * @param {number} t
 * @returns {{lines: BadgeLine[], sentence: Both | null}}
 */
function badgeAt(node, t) {
  const badge = stateBadges[node] && stateBadges[node].at(t);
  if (!badge) return { lines: [], sentence: null };
  const [sentence, ...lines] = run.badgeContents[badge.content];
  return { lines: lines.map((/** @type {number} */ i) => run.badgeLines[i]), sentence };
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawBadges(pen, t) {
  if (!badgeGrid) return;
  const { letters, isShort, isBelow } = badgeGrid, margin = (BADGE.margin * letters) / (isShort ? 2 : 1), step = BADGE.line * letters;
  pen.save();
  pen.textBaseline = "middle";
  nodes.forEach((_, node) => {
    const lines = badgeAt(node, t).lines.filter(([kind]) => !isShort || kind === BAR_LINE);
    const { left, top: roomTop, width } = badgeRoom(node), { x, y } = map.places[node];
    if (!lines.length || !width) return;
    const height = lines.length * step + 2 * margin, top = isBelow ? roomTop : y - height / 2;
    pen.strokeStyle = colour("--dim");
    pen.lineWidth = 0.16 * letters;
    pen.beginPath();
    pen.moveTo(x, y);
    pen.lineTo(isBelow ? x : left, isBelow ? top : y);
    pen.stroke();
    pen.lineWidth = 1.5;
    pen.fillStyle = colour("--paper");
    pen.fillRect(left, top, width, height);
    pen.strokeRect(left, top, width, height);
    lines.forEach((line, i) => drawBadgeLine(pen, line, { left: left + margin, right: left + width - margin, y: top + margin + (i + 0.5) * step }));
  });
  pen.restore();
}

/**
 * The badges of all nodes, for a screen reader.
 * @param {number} t
 * @returns {string[]}
 */
const badgeSentences = (t) => nodes.flatMap(({ name }, node) => {
  const { sentence } = badgeAt(node, t);
  return sentence && pick(sentence) ? [name + " — " + pick(sentence)] : [];
});
