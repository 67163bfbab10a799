// Places nodes and their badges in a grid, as gui/model/map/badge_layout.cpp does. On a small picture, the nodes of a side share a badge,
// or each node has only its main values.
// Sizes are in units of a value's letters.
const BADGE = { line: 1.5, thinBar: 0.7, margin: 0.4, radius: 1.3, tie: 0.6, label: 0.75, entryGap: 0.25, leastEntry: 1.9, cellGap: 0.7, bandGap: 0.4, cutGap: 3.4 };
const RIGHT = 0, LEFT = 1, BELOW = 2;
const MOST_WHOLE_BADGES = 12;
/// Columns keep badges out of the way of messages. They win if their letters have this share of those of rows.
const COLUMNS_SHARE = 0.75;
/// Pixels. On a phone, the legend's button lies over the foot of the picture.
const LEAST_LETTERS = 11, MOST_LETTERS = 24, GRID_EDGE = 8, BUTTON_FOOT = 22, NAME_HEIGHT = 21, MAIN_LETTERS = 12, MAIN_NODE = 17;
const MAIN_GAPS = [4, 12, 20, 28, 38, 56, 80];
/// Rows of main values: the most lines of a badge, and the room between two nodes, two rows and two sides, in pixels.
const MOST_MAIN_LINES = 4, ROW_GAP = 5, ROW_CUT_GAP = 22;
/// More nodes show no main values. The width of a main value is measured at so many moments.
const MOST_MAIN_VALUES = 24, MOST_MEASURED = 60;

/**
 * @typedef {{x: number, y: number}} Spot
 * @typedef {{left: number, top: number, width: number, height: number, side: number, nodes: number[]}} BadgeRoom in pixels
 * @typedef {{letters: number, isShort: boolean, isBelow: boolean, hasColumns: boolean, perStrip: number}} GridPlan
 * @typedef {{node: number, side: number, size: Spot, middle: Spot, apart: number}} GridCell
 * @typedef {{letters: number, isShort: boolean, isShared: boolean, mainCount?: number, places: Spot[], rooms: BadgeRoom[]}} BadgeGrid
 *   rooms are by node. With `mainCount`, a badge has only so many main values, and a thin bar
 * @typedef {{left: number, top: number, width: number, height: number}} Box in pixels
 * @typedef {{count: number, isStacked: boolean, rooms: BadgeRoom[]}} MainValues `count` lines of each badge; rooms are by node
 */

/**
 * Null if the nodes stand on the circle, without badges.
 * @type {BadgeGrid | null}
 */
let badgeGrid = null;
/**
 * Null if there is a grid, or if not even these fit.
 * @type {MainValues | null}
 */
let mainValues = null;

/// Whether nodes show their bars as dots.
const hasDots = () => !badgeGrid || !badgeGrid.rooms.length;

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
 * In a crowd, the nodes of a group have only their numbers.
 * @param {number} node
 * @returns {string}
 */
function nameInGrid(node) {
  const { name, group } = nodes[node], number = name.match(/\d+$/);
  return number && nodes.length > MOST_WHOLE_BADGES && nodes.some((other, n) => n !== node && other.group === group) ? number[0] : name;
}

/**
 * @param {number} node
 * @param {number} side
 * @param {GridPlan} plan
 * @param {number} nameWidth in pixels
 * @returns {GridCell}
 */
function gridCell(node, side, { letters, isShort }, nameWidth) {
  const badge = badgeExtent(node, isShort), gap = BADGE.cellGap, isInside = nameWidth < 1.5 * BADGE.radius * letters;
  const half = { x: Math.max(BADGE.radius + BADGE.tie / 2, nameWidth / letters / 2), y: BADGE.radius + Math.max(0.9, isInside ? 0 : NAME_HEIGHT / letters) };
  const apart = Math.max(BADGE.radius + BADGE.tie, side === BELOW ? 0 : half.x);
  if (!badge.x) return { node, side, apart, size: { x: 2 * half.x + gap, y: 2 * half.y }, middle: { x: half.x + gap / 2, y: half.y } };
  if (side === BELOW) {
    const size = { x: Math.max(2 * half.x, badge.x) + gap, y: half.y + apart + badge.y + gap };
    return { node, side, apart, size, middle: { x: size.x / 2, y: half.y } };
  }
  const size = { x: half.x + apart + badge.x + gap, y: Math.max(2 * half.y, badge.y + gap) }, inset = gap / 2 + half.x;
  return { node, side, apart, size, middle: { x: side === RIGHT ? inset : size.x - inset, y: size.y / 2 } };
}

/** @returns {Spot} in pixels */
const gridPicture = () => ({ x: map.width - 2 * GRID_EDGE, y: map.height - 2 * GRID_EDGE - (element("signs").offsetWidth ? BUTTON_FOOT : 0) });

/**
 * A strip is a column or a row of cells. In columns, badges point away from the middle, where the messages travel.
 * @param {GridPlan} plan
 * @param {number[]} nameWidths
 * @returns {{cells: GridCell[], gap: number, across: number, along: number}[]}
 */
function gridStrips(plan, nameWidths) {
  const strips = run.badgeBands.flatMap((/** @type {number[]} */ band, /** @type {number} */ b) => band.flatMap((_, i) => (
    i % plan.perStrip ? [] : [{ members: band.slice(i, i + plan.perStrip), gap: i > 0 || b === 0 ? 0 : run.badgeBands[b - 1].length ? BADGE.bandGap : BADGE.cutGap }])));
  return strips.map((/** @type {{members: number[], gap: number}} */ { members, gap }, /** @type {number} */ s) => {
    const side = plan.isBelow ? BELOW : !plan.hasColumns || strips.length === 1 ? RIGHT
      : members.length === 1 ? BELOW : s < Math.floor(strips.length / 2) ? LEFT : RIGHT;
    const cells = members.map((node) => gridCell(node, side, plan, nameWidths[node]));
    return { cells, gap, across: Math.max(...cells.map(({ size }) => (plan.hasColumns ? size.x : size.y))),
      along: cells.reduce((sum, { size }) => sum + (plan.hasColumns ? size.y : size.x), 0) };
  });
}

/**
 * @param {GridPlan} plan
 * @param {number[]} nameWidths
 * @param {Spot} picture
 * @returns {BadgeGrid | null} null if it does not fit
 */
function gridOf(plan, nameWidths, picture) {
  const { letters, isShort, hasColumns } = plan, strips = gridStrips(plan, nameWidths);
  const [roomAcross, roomAlong] = (hasColumns ? [picture.x, picture.y] : [picture.y, picture.x]).map((pixels) => pixels / letters);
  const spare = (roomAcross - strips.reduce((sum, strip) => sum + strip.gap + strip.across, 0)) / strips.length;
  if (spare < 0 || strips.some((strip) => strip.along > roomAlong)) return null;
  /** @type {BadgeGrid} */
  const grid = { letters, isShort, isShared: false, places: [], rooms: [] };
  let across = spare / 2;
  // Single nodes zigzag, so that messages do not pass through the one in the middle.
  const zigzags = strips.length > 2 && strips.length === nodes.length;
  for (const [s, strip] of strips.entries()) {
    across += strip.gap;
    const between = (roomAlong - strip.along) / strip.cells.length;
    let along = between * (!zigzags ? 0.5 : s % 2 ? 0.9 : 0.1);
    for (const { node, side, size, middle, apart } of strip.cells) {
      const corner = across + (strip.across - (hasColumns ? size.x : size.y)) / 2, extent = badgeExtent(node, isShort);
      const x = GRID_EDGE + ((hasColumns ? corner : along) + middle.x) * letters, y = GRID_EDGE + ((hasColumns ? along : corner) + middle.y) * letters;
      const width = extent.x * letters, height = extent.y * letters, far = apart * letters;
      grid.places[node] = { x, y };
      if (width) {
        const left = side === BELOW ? x - width / 2 : side === RIGHT ? x + far : x - far - width;
        grid.rooms[node] = { left, top: side === BELOW ? y + far : y - height / 2, width, height, side, nodes: [node] };
      }
      along += between + (hasColumns ? size.y : size.x);
    }
    across += strip.across + spare;
  }
  return grid;
}

/**
 * Each band is a row: its nodes at the left, and one badge at the right, under the names of the nodes that have it.
 * @param {number} letters
 * @param {Spot} picture
 * @returns {BadgeGrid | null} null if it does not fit
 */
function sharedGrid(letters, picture) {
  const step = 2 * BADGE.radius + BADGE.cellGap, bands = run.badgeBands.filter((/** @type {number[]} */ band) => band.length), gap = 1.4;
  const high = picture.y / letters / bands.length;
  const perColumn = Math.floor((high - gap) / step);
  /** @type {BadgeGrid} */
  const grid = { letters, isShort: false, isShared: true, places: [], rooms: [] };
  for (const [b, band] of bands.entries()) {
    const extent = badgeExtent(band[0], false), columns = Math.ceil(band.length / perColumn), rows = Math.ceil(band.length / columns);
    const spare = picture.x / letters - columns * step - extent.x - gap, middle = GRID_EDGE + (b + 0.5) * high * letters;
    if (perColumn < 1 || spare < 0 || extent.y + BADGE.line + gap > high) return null;
    const height = (extent.y + BADGE.line) * letters, left = GRID_EDGE + (spare / 2 + columns * step + BADGE.tie) * letters;
    const room = { left, top: middle - height / 2, width: extent.x * letters, height, side: RIGHT, nodes: band };
    band.forEach((/** @type {number} */ node, /** @type {number} */ i) => {
      grid.places[node] = { x: GRID_EDGE + (spare / 2 + ((i % columns) + 0.5) * step) * letters,
        y: middle + (Math.floor(i / columns) - (rows - 1) / 2) * step * letters };
      grid.rooms[node] = room;
    });
  }
  return grid;
}

/**
 * Breaks the bands into rows. A band joins the row before it if all of it fits there, and a cut lies between two rows.
 * @param {number[]} widths by node
 * @param {number} room
 * @returns {{members: number[], gap: number}[]}
 */
function rowsOfBands(widths, room) {
  const widthOf = (/** @type {number[]} */ members) => members.reduce((sum, node) => sum + widths[node], 0);
  /** @type {{members: number[], gap: number}[]} */
  const lines = [];
  run.badgeBands.forEach((/** @type {number[]} */ band, /** @type {number} */ b) => {
    if (!band.length) return;
    const last = lines[lines.length - 1], isAfterCut = b > 0 && !run.badgeBands[b - 1].length;
    if (last && !isAfterCut && widthOf([...last.members, ...band]) <= room) return void last.members.push(...band);
    // In a single line, messages would pass through other nodes.
    const least = band.length === nodes.length && band.length > 2 ? 2 : 1;
    const fitting = Math.max(1, Math.floor(room / Math.max(...band.map((node) => widths[node]))));
    const perRow = Math.ceil(band.length / Math.max(least, Math.ceil(band.length / fitting)));
    for (let i = 0; i < band.length; i += perRow) lines.push({ members: band.slice(i, i + perRow), gap: i === 0 && isAfterCut ? ROW_CUT_GAP : 0 });
  });
  return lines;
}

/**
 * Rows of nodes, each with its main values below it. All sizes are in pixels.
 * @param {{count: number, perRow: number}} form the lines of a badge, and the number of badges that a row should hold.
 *   With more than three, a cut gets less room too
 * @param {number[]} nameWidths
 * @param {Spot} picture
 * @returns {BadgeGrid | null} null if it does not fit
 */
function mainGrid({ count, perRow }, nameWidths, picture) {
  const radius = BADGE.radius * MAIN_LETTERS, apart = radius + ROW_GAP;
  const cells = nodes.map((_, n) => {
    const [lines, , hasBar] = run.badgeShapes[n], extent = lines ? mainExtent(n, { count, isStacked: false }) : { x: 0, y: 0 };
    // Slightly narrower letters are better than another row.
    const share = Math.floor(picture.x / perRow) - ROW_GAP, width = extent.x * 0.8 < share ? Math.min(extent.x, share) : extent.x;
    const height = extent.y && extent.y + hasBar * BADGE.thinBar * MAIN_LETTERS;
    // The sign of a pause takes the place of the name.
    const name = nameWidths[n] < 1.5 * radius && !looks[n].items.some((look) => look.status === PAUSED) ? 0 : NAME_HEIGHT;
    const crown = looks[n].items.some((look) => look.hasCrown) ? 19 : 0;
    return { width, height, above: radius + crown + (width ? name : 0), below: width ? apart + height : radius + name };
  });
  const widths = cells.map(({ width }, n) => Math.max(width, nameWidths[n], 2 * radius + ROW_GAP) + ROW_GAP);
  const lines = rowsOfBands(widths, picture.x).map(({ members, gap }) => (
    { members, gap: perRow > 3 ? gap / 2 : gap, above: Math.max(...members.map((n) => cells[n].above)), below: Math.max(...members.map((n) => cells[n].below)) }));
  const spare = (picture.y + ROW_GAP - lines.reduce((sum, { gap, above, below }) => sum + gap + above + below + ROW_GAP, 0)) / lines.length;
  if (spare < 0 || Math.max(...widths) > picture.x || !cells.some(({ width }) => width)) return null;
  /** @type {BadgeGrid} */
  const grid = { letters: MAIN_LETTERS, isShort: true, isShared: false, mainCount: count, places: [], rooms: [] };
  let top = GRID_EDGE + spare / 2;
  for (const { members, gap, above, below } of lines) {
    const between = (picture.x - members.reduce((sum, n) => sum + widths[n], 0)) / members.length, y = top + gap + above;
    let left = GRID_EDGE + between / 2;
    for (const n of members) {
      const x = left + widths[n] / 2, { width, height } = cells[n];
      grid.places[n] = { x, y };
      if (width) grid.rooms[n] = { left: x - width / 2, top: y + apart, width, height, side: BELOW, nodes: [n] };
      left += widths[n] + between;
    }
    top = y + below + ROW_GAP + spare;
  }
  return grid;
}

/**
 * @param {boolean} isShort
 * @param {number[]} nameWidths
 * @param {Spot} picture
 * @returns {BadgeGrid | null} the grid with the largest letters; null if none fits
 */
function bestGrid(isShort, nameWidths, picture) {
  // In a single line, messages would pass through other nodes.
  const longest = run.badgeBands.length === 1 ? Math.ceil(nodes.length / 2) : Math.max(...run.badgeBands.map((/** @type {number[]} */ band) => band.length));
  if (!nodes.some((_, n) => badgeExtent(n, isShort).x > 0)) return null;
  const [columns, rows] = [true, false].map((hasColumns) => {
    for (let letters = MOST_LETTERS; letters >= LEAST_LETTERS; --letters)
      for (const isBelow of [false, true])
        for (let perStrip = longest; perStrip > 0; --perStrip) {
          const grid = gridOf({ letters, isShort, isBelow, hasColumns, perStrip }, nameWidths, picture);
          if (grid) return grid;
        }
    return null;
  });
  return columns && (!rows || columns.letters >= COLUMNS_SHARE * rows.letters) ? columns : rows;
}

/**
 * Each band is a column of nodes without badges. Unlike the circle, it has room for the names of several groups.
 * @param {number[]} nameWidths
 * @param {Spot} picture
 * @returns {BadgeGrid | null} null if it does not fit, or if the nodes are of one group
 */
function dotGrid(nameWidths, picture) {
  const bands = run.badgeBands.filter((/** @type {number[]} */ band) => band.length), radius = BADGE.radius * MAIN_LETTERS;
  const widths = bands.map((/** @type {number[]} */ band) => Math.max(3 * radius, ...band.map((n) => nameWidths[n])));
  const between = (picture.x - widths.reduce((/** @type {number} */ sum, /** @type {number} */ width) => sum + width, 0)) / bands.length;
  const height = picture.y - NAME_HEIGHT / 2, longest = Math.max(...bands.map((/** @type {number[]} */ band) => band.length));
  if (bands.length < 3 || between < 0 || height / longest < 2 * radius + ROW_GAP) return null;
  /** @type {BadgeGrid} */
  const grid = { letters: MAIN_LETTERS, isShort: true, isShared: false, places: [], rooms: [] };
  let left = GRID_EDGE + between / 2;
  for (const [b, band] of bands.entries()) {
    for (const [i, node] of band.entries())
      grid.places[node] = { x: left + widths[b] / 2, y: GRID_EDGE + NAME_HEIGHT / 2 + ((i + 0.5) * height) / band.length };
    left += widths[b] + between;
  }
  return grid;
}

/** @returns {BadgeGrid | null} the first that fits: whole badges, shared tables, main values, bars alone, or dots */
function chooseGrid() {
  // On the circle, no connection passes through a third node.
  if (!run.badgeBands.length || (run.connections.length && nodes.length > 2)) return null;
  const pen = mapCanvas.getContext("2d"), picture = gridPicture();
  pen.font = nameFont;
  const nameWidths = nodes.map((_, n) => pen.measureText(nameInGrid(n)).width);
  const areFew = run.badgeShapes.filter((/** @type {number[]} */ [lines]) => lines).length <= MOST_WHOLE_BADGES;
  const areReplicas = areFew && run.badgeShapes.every((/** @type {number[]} */ [, isTable]) => isTable);
  let grid = areFew ? bestGrid(false, nameWidths, picture) : null;
  for (let letters = MOST_LETTERS; !grid && areReplicas && letters >= LEAST_LETTERS; --letters) grid = sharedGrid(letters, picture);
  for (let count = MOST_MAIN_LINES; !grid && areFew && count > 0; --count)
    grid = mainGrid({ count, perRow: 3 }, nameWidths, picture) || mainGrid({ count, perRow: 4 }, nameWidths, picture);
  return grid || bestGrid(true, nameWidths, picture) || (areFew ? null : dotGrid(nameWidths, picture));
}

/**
 * The parts of the circle that a main value must not cover: each node with its crown, and its name.
 * @returns {Box[]}
 */
function boxesOnCircle() {
  const pen = mapCanvas.getContext("2d"), r = map.node;
  pen.font = nameFont;
  const boxes = nodes.flatMap(({ name }, n) => {
    const { x, y, angle } = map.places[n], width = pen.measureText(name).width, items = looks[n].items;
    const crown = map.names === UNDER && items.some((look) => look.hasCrown) ? 20 : 0;
    const node = { left: x - r, top: y - r - crown, width: 2 * r, height: 2 * r + crown };
    if (map.names === RAYS) {
      const along = (/** @type {number} */ far) => (map.isInward ? -1 : 1) * (r + far);
      return [node, ...[0.25, 0.7].map((share) => (
        { left: x + Math.cos(angle) * along(share * width) - 7, top: y + Math.sin(angle) * along(share * width) - 7, width: 14, height: 14 }))];
    }
    if (map.names === BESIDE) {
      const cos = Math.cos(angle), share = Math.abs(cos) < 0.1 ? 0.5 : cos > 0 ? 0 : 1;
      return [node, { left: x + cos * (r + 8) - share * width, top: y + Math.sin(angle) * (r + 13) - 8, width, height: 16 }];
    }
    const isInside = r > 10 && width < 1.5 * r;
    const hasWord = items.some((look) => look.status === PAUSED) || faults.some(({ trouble, troubled }) => trouble && troubled.includes(n));
    const wide = Math.max(isInside ? 0 : width, hasWord ? 60 : 0), high = (isInside ? 0 : 18) + (hasWord ? 18 : 0);
    return wide ? [node, { left: x - wide / 2, top: y + r, width: wide, height: high }] : [node];
  });
  const button = element("signs").offsetWidth;
  return button ? [...boxes, { left: map.width - button - 10, top: map.height - 34, width: button + 10, height: 34 }] : boxes;
}

/**
 * The size that a node's main values need at any time of the run.
 * @param {number} node
 * @param {{count: number, isStacked: boolean}} form
 * @returns {Spot} in pixels; 0 if the node has none
 */
function mainExtent(node, { count, isStacked }) {
  const pen = mapCanvas.getContext("2d"), room = { pen, letters: MAIN_LETTERS, left: 0, right: 0, y: 0 }, extent = { x: 0, y: 0 };
  const widthOf = (/** @type {string} */ words, /** @type {boolean} */ isValue) => (useBadgeFont(room, isValue), pen.measureText(words).width);
  const changes = run.badgeChanges[node] || [], stride = 2 * Math.ceil(changes.length / 2 / MOST_MEASURED);
  for (let i = changes.length - 1; i > 0; i -= stride) {
    const lines = mainLines(badgeContent(changes[i]).lines, count);
    for (const { kind, label, value } of lines) {
      const words = widthOf((kind === HARM_LINE ? "✕ " : "") + pick(label), false) + 8, number = widthOf(pick(value), true);
      extent.x = Math.max(extent.x, (isStacked ? Math.max(words - 8, number) : words + number) + 10);
      extent.y = Math.max(extent.y, ((isStacked ? 2 : lines.length) * BADGE.line + BADGE.margin) * MAIN_LETTERS);
    }
  }
  return extent;
}

/**
 * Puts a small box beside each node of the circle, as near as possible, and rather outside than inside.
 * @param {Spot[]} extents by node
 * @param {Box[]} taken gets the boxes too
 * @param {{gaps: number[], first: number}} how the distances to try, in pixels, and the node that chooses first
 * @returns {BadgeRoom[] | null} by node; null if one has no room
 */
function mainRooms(extents, taken, { gaps, first }) {
  const rooms = [], ways = 24;
  const overlap = (/** @type {Box} */ a, /** @type {Box} */ b) => (
    a.left < b.left + b.width + 2 && b.left < a.left + a.width + 2 && a.top < b.top + b.height + 2 && b.top < a.top + a.height + 2);
  for (const turn of nodes.keys()) {
    const node = (first + turn) % nodes.length, { x: width, y: height } = extents[node];
    if (!width) continue;
    const { x, y, angle } = map.places[node], clamp = (/** @type {number} */ v) => Math.max(-1, Math.min(1, 1.5 * v));
    const room = gaps.flatMap((gap) => Array.from({ length: ways }, (_, i) => {
      const way = angle + ((i % 2 ? -1 : 1) * Math.ceil(i / 2) * 2 * Math.PI) / ways;
      return { left: x + clamp(Math.cos(way)) * (map.node + gap + width / 2) - width / 2,
        top: y + clamp(Math.sin(way)) * (map.node + gap + height / 2) - height / 2, width, height, side: RIGHT, nodes: [node] };
    })).find((box) => box.left >= 1 && box.top >= 1 && box.left + width < map.width && box.top + height < map.height &&
      !taken.some((other) => overlap(box, other)));
    if (!room) return null;
    taken.push((rooms[node] = room));
  }
  return rooms;
}

/**
 * Makes the nodes smaller if it finds a form.
 * @returns {MainValues | null} the first form that fits: two values, one value, or one value under its label
 */
function chooseMainValues() {
  const shapes = run.badgeShapes.filter((/** @type {number[]} */ [lines]) => lines), radius = map.node;
  if (!shapes.length || shapes.length > MOST_MAIN_VALUES) return null;
  const forms = [{ count: 2, isStacked: false }, { count: 1, isStacked: false }, { count: 1, isStacked: true }];
  map.node = Math.min(radius, MAIN_NODE);
  const extents = forms.map((form) => nodes.map((_, n) => (run.badgeShapes[n][0] ? mainExtent(n, form) : { x: 0, y: 0 }))), taken = boxesOnCircle();
  // A box that is far from its node seems to belong to another one.
  for (const gaps of shapes.length > MOST_WHOLE_BADGES ? [MAIN_GAPS.slice(0, 2)] : [3, 4, 5, 7].map((count) => MAIN_GAPS.slice(0, count)))
    for (const [f, form] of forms.entries())
      for (const first of nodes.keys()) {
        const rooms = mainRooms(extents[f], [...taken], { gaps, first });
        if (rooms) return { ...form, rooms };
      }
  map.node = radius;
  return null;
}

/// Puts the nodes into a grid, if their badges fit. Otherwise they stay on the circle, with their main values.
function layOutBadges() {
  badgeGrid = chooseGrid();
  mainValues = badgeGrid ? null : chooseMainValues();
  if (!badgeGrid) return;
  badgeGrid.places.forEach((place, node) => { map.places[node] = { angle: 0, ...place }; });
  Object.assign(map, { names: UNDER, node: BADGE.radius * badgeGrid.letters, middle: map.height / 2, reach: map.width / 2, radius: map.height / 2 });
}

/**
 * The place of a node and the corners of its badge, moved inwards by `inset` pixels.
 * @param {number} node
 * @param {number} inset
 * @returns {Spot[]}
 */
function pointsOf(node, inset) {
  const room = badgeGrid && badgeGrid.rooms[node];
  if (!room) return [map.places[node]];
  const dx = Math.max(0, room.width / 2 - inset), dy = Math.max(0, room.height / 2 - inset);
  const x = room.left + room.width / 2, y = room.top + room.height / 2;
  return [map.places[node], ...[-dx, dx].flatMap((h) => [-dy, dy].map((v) => ({ x: x + h, y: y + v })))];
}
