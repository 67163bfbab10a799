// Paints the shapes that gui/model/scene has laid out, as gui/page/replay_scene.cpp writes them. Lengths are in tenths of a unit.
const BOX_SHAPE = 0, TEXT_SHAPE = 1, ICON_SHAPE = 2, CURVE_SHAPE = 4, CARD_DEPTH = 2;
const MOST_LEGEND_ENTRIES = 6;
const ROUTINE_MESSAGE = "1", MESSAGE_ON_LINE = "3";
const routineSwitch = element("routine");

/** @typedef {{x: number, y: number}} Spot */
/** @typedef {{x: number, y: number, width: number, height: number}} CardBox */
/** @typedef {{points: Spot[], wall: number}} Route A message that a cut stops ends at the share `wall` of its length. */

const scene = {
  /** @type {any} The wide or the narrow scene. Undefined if the run failed at its start. */
  film: undefined,
  frame: -1,
  /** @type {{shape: number[], words: string[]}[]} The shapes of that frame, in the order of painting. */
  shown: [],
  scale: 1,
  corner: { x: 0, y: 0 },
  /** @type {(CardBox | undefined)[]} By node, in pixels. */
  boxes: [],
  /** @type {Map<string, Route>} By the cards at its ends, in pixels. */
  routes: new Map(),
};

function chooseFilm() {
  const isNarrow = map.width < 1.3 * map.height, before = scene.film, { films } = run.scenes;
  scene.film = films.find((/** @type {any} */ film) => film.narrow > 0 === isNarrow);
  scene.frame = -1;
  if (scene.film) showFrame(state.t);
  if (scene.film !== before) showLegends();
}

/** @param {{size: number[], cards: number[], routes: number[][]}} stage */
function placeStage({ size: [width, height], cards, routes }) {
  // On a phone, the button of the legend lies over the foot of the picture.
  const room = map.height - (element("signs").offsetHeight ? 18 : 0), scale = Math.min(map.width / width, room / height);
  const corner = { x: (map.width - width * scale) / 2, y: (room - height * scale) / 2 };
  const spot = (/** @type {number[]} */ flat, /** @type {number} */ i) => ({ x: corner.x + flat[i] * scale, y: corner.y + flat[i + 1] * scale });
  const boxes = scene.film.cardOf.map((/** @type {number} */ card) => (
    card < 0 ? undefined : { ...spot(cards, 4 * card), width: cards[4 * card + 2] * scale, height: cards[4 * card + 3] * scale }));
  Object.assign(scene, { scale, corner, boxes, routes: new Map() });
  for (const [from, to, wall, ...flat] of routes) {
    scene.routes.set([from, to].join(), { points: rows(flat, 2, spot), wall: wall / 1000 });
    scene.routes.set([to, from].join(), { points: rows(flat, 2, spot).reverse(), wall: 1 - wall / 1000 });
  }
  // A node without a card goes with the last one that has a card.
  const last = scene.boxes.filter((box) => box).pop();
  map.places = scene.boxes.map((box = last) => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 }));
}

/** @param {number} t */
function showFrame(t) {
  const { film } = scene, frame = Math.max(0, countUntil(run.scenes.times, t) - 1);
  if (frame === scene.frame) return;
  if (film.stageOf[frame] !== film.stageOf[scene.frame]) placeStage(film.stages[film.stageOf[frame]]);
  scene.frame = frame;
  scene.shown = [];
  film.changes.forEach((/** @type {number[]} */ changes, /** @type {number} */ i) => {
    let words = -1;
    for (let at = 0; changes[at] <= frame; at += 2) words = changes[at + 1];
    if (words >= 0) scene.shown.push({ shape: film.shapes[i], words: run.scenes.texts[words] });
  });
  // A frame lies on the larger one that contains it.
  scene.shown.sort(({ shape: a }, { shape: b }) => a[1] - b[1] || b[6] - a[6]);
}

const captionAt = (/** @type {number} */ t) => (scene.film ? pick(run.scenes.texts[run.scenes.captions[Math.max(0, countUntil(run.scenes.times, t) - 1)]]) : "");

const paintOf = (/** @type {number} */ paint) => (run.scenes.paints[paint] ? colour("--paint-" + run.scenes.paints[paint]) : "transparent");

/**
 * @param {CardBox} box
 * @param {number} radius
 * @returns {Path2D}
 */
function roundedBox({ x, y, width, height }, radius) {
  const path = new Path2D(), corners = [[x + width, y], [x + width, y + height], [x, y + height], [x, y]];
  path.moveTo(x + width / 2, y);
  corners.forEach(([cx, cy], i) => path.arcTo(cx, cy, corners[(i + 1) % 4][0], corners[(i + 1) % 4][1], Math.max(0, radius)));
  path.closePath();
  return path;
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {string} words
 * @param {CardBox} box
 * @param {number[]} lettering
 * @param {string} [red] a part of the words
 */
function paintText(pen, words, { x, y, width, height }, [isBold, align, isStruck], red) {
  pen.font = `${isBold ? 600 : 400} ${height}px ${fontFamily}`;
  pen.textAlign = "left";
  pen.textBaseline = "alphabetic";
  const used = Math.min(width, pen.measureText(words).width), left = x + ((width - used) * align) / 2;
  const place = red ? words.indexOf(red) : -1, base = y + 0.85 * height;
  if (place < 0) pen.fillText(words, left, base, width);
  else {
    const at = (/** @type {number} */ letters) => pen.measureText(words.slice(0, letters)).width;
    pen.transform(used / at(words.length), 0, 0, 1, left, base);
    pen.fillText(words.slice(0, place), 0, 0);
    pen.fillText(words.slice(place + red.length), at(place + red.length), 0);
    pen.fillStyle = colour("--paint-harm");
    pen.fillText(red, at(place), 0);
  }
  if (isStruck) pen.fillRect(left, y + 0.5 * height, used, height / 12);
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {number} icon
 * @param {CardBox} box
 */
function paintIcon(pen, icon, { x, y, width }) {
  const [outline, filled] = run.scenes.icons[icon];
  pen.translate(x, y);
  pen.scale(width / 24, width / 24);
  pen.lineWidth = 1.8;
  pen.lineCap = "round";
  pen.stroke(new Path2D(outline + filled));
  pen.fill(new Path2D(filled));
}

/**
 * @param {CanvasRenderingContext2D} pen scaled to tenths of a unit
 * @param {number[]} shape
 * @param {string[]} [words]
 * @param {number} [played] the share of the run before the playhead
 */
function paintShape(pen, [kind, , , ink, x, y, width, height, ...rest], words, played = 1) {
  const box = { x, y, width, height }, [fill, stroke, lineWidth, radius, ...flat] = rest;
  pen.save();
  pen.strokeStyle = pen.fillStyle = paintOf(ink);
  pen.lineJoin = "round";
  if (kind === TEXT_SHAPE) paintText(pen, pick(words), box, rest, pick(words.slice(2)));
  else if (kind === ICON_SHAPE) paintIcon(pen, rest[0], box);
  else {
    const path = kind === BOX_SHAPE ? roundedBox(box, radius) : new Path2D();
    let end = 0;
    for (; end < flat.length && (kind !== CURVE_SHAPE || flat[end] <= x + played * width); end += 2) path.lineTo(flat[end], flat[end + 1]);
    const area = new Path2D(path);
    if (kind === CURVE_SHAPE) for (const foot of [flat[end - 2], flat[0]]) area.lineTo(foot, y + height);
    pen.fillStyle = paintOf(fill);
    pen.fill(area);
    pen.lineWidth = lineWidth;
    pen.setLineDash([[], [3.5, 2], [2, 2]][stroke].map((dash) => dash * lineWidth));
    pen.stroke(path);
  }
  pen.restore();
}

/**
 * @param {Spot[]} points
 * @param {number} share
 * @param {number} margin the least distance from both ends, in pixels
 * @returns {Spot & {angle: number}}
 */
function spotOnRoute(points, share, margin) {
  const pieces = points.slice(1).map((p, i) => Math.hypot(p.x - points[i].x, p.y - points[i].y));
  const whole = pieces.reduce((sum, piece) => sum + piece), edge = Math.min(margin, whole / 2);
  let left = edge + share * (whole - 2 * edge), i = 0;
  for (; i + 1 < pieces.length && left > pieces[i]; ++i) left -= pieces[i];
  const angle = Math.atan2(points[i + 1].y - points[i].y, points[i + 1].x - points[i].x);
  return { x: points[i].x + left * Math.cos(angle), y: points[i].y + left * Math.sin(angle), angle };
}

/**
 * @param {{from: number, to: number, use: string}} message
 * @returns {Route | undefined} undefined if the message is not drawn
 */
function routeOf({ from, to, use }) {
  const isShown = use > ROUTINE_MESSAGE || (use === ROUTINE_MESSAGE && routineSwitch.checked);
  return isShown ? scene.routes.get([scene.film.cardOf[from], scene.film.cardOf[to]].join()) : undefined;
}

/**
 * A line around a node, for marking it.
 * @param {number} node
 * @returns {Path2D}
 */
function outlineOf(node) {
  return scene.boxes[node] ? roundedBox(scene.boxes[node], 110 * scene.scale) : new Path2D();
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 * @param {number} fade
 */
function drawScene(pen, t, fade) {
  showFrame(t);
  const paint = (/** @type {(depth: number, openedBy: number) => boolean} */ isMeant) => {
    pen.save();
    pen.translate(scene.corner.x, scene.corner.y);
    pen.scale(scene.scale, scene.scale);
    for (const { shape, words } of scene.shown) if (isMeant(shape[1], shape[2])) paintShape(pen, shape, words, t / scene.film.end);
    pen.restore();
  };
  paint((depth) => depth < CARD_DEPTH);
  drawFlying(pen, t, fade);
  paint((depth, openedBy) => depth >= CARD_DEPTH && openedBy < 0);
  if (openedNode >= 0 && !hands.open) paint((_, openedBy) => openedBy === openedNode);
}

/** @returns {HTMLElement[]} */
function sceneLegend() {
  return scene.film.legend.map((/** @type {any[]} */ [words, ...shapes]) => legendItem((/** @type {CanvasRenderingContext2D} */ pen) => {
    pen.scale(0.1, 0.1);
    for (const shape of shapes) paintShape(pen, shape);
  }, pick(words)));
}
