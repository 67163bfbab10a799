// Paints the shapes that gui/model/scene has laid out, as gui/web/pages/run_page_scene.cpp writes them. Lengths are in tenths of a unit.

import { colour, penOf } from "../shared/canvas.js";
import { element } from "../shared/elements.js";
import { openedNode } from "./badges.js";
import { countUntil, pick, rows, run, Traffic } from "./data.js";
import { legendItem } from "./legends.js";
import { drawFlying, drawStep, scene } from "./map.js";
import { state } from "./run_page.js";
import { fontFamily } from "./symbols.js";
import { isBuilding } from "./tabs.js";
/** @typedef {import("./why.js").AnswerStep} AnswerStep */

const BOX_SHAPE = 0, TEXT_SHAPE = 1, ICON_SHAPE = 2, CURVE_SHAPE = 4, DOTS_SHAPE = 5, CARD_DEPTH = 2;
export const MOST_LEGEND_ENTRIES = 6;
export const ROUTINE_MESSAGE = "1", MESSAGE_ON_LINE = "3";
export const routineSwitch = element("routine");

/** @typedef {{x: number, y: number}} Spot */
/** @typedef {{x: number, y: number, width: number, height: number}} CardBox */
/** @typedef {{points: Spot[], wall: number}} Route A message that a cut stops ends at the share `wall` of its length. */

/** The owners of the shapes that no explanation dims, and the opacity of the dimmed ones. */
const OF_ALL_NODES = -2, OF_CAPTION = -3, DIMMED = 0.42;

/** One run on one canvas. */
export class SceneView {
  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    this.width = this.height = 0;
    /** @type {any} The member "scenes" of the run's data. */
    this.data = null;
    /** @type {Traffic} */
    this.traffic = null;
    /** @type {any} The wide or the narrow scene. Undefined if the run failed at its start. */
    this.film = undefined;
    this.frame = -1;
    /** @type {{shape: number[], words: string[]}[]} The shapes of that frame, in the order of painting. */
    this.shown = [];
    this.scale = 1;
    this.corner = { x: 0, y: 0 };
    /** @type {(CardBox | undefined)[]} By node, in pixels. */
    this.boxes = [];
    /** @type {Spot[]} */
    this.places = [];
    /** @type {Map<string, Route>} By the cards at its ends, in pixels. */
    this.routes = new Map();
  }

  layOut() {
    ({ width: this.width, height: this.height } = this.canvas.parentElement.getBoundingClientRect());
    const PHONE = 480, isNarrow = this.width < (this.width < PHONE ? 1.7 : 1.3) * this.height;
    // The widest scene that needs little shrinking, or else the smallest.
    const films = this.data?.films.filter((/** @type {any} */ film) => film.narrow > 0 === isNarrow) ?? [], LEAST_SCALE = 0.88;
    this.film = films.find((/** @type {any} */ film) => this.width >= LEAST_SCALE * film.width) ?? films.pop();
    this.frame = -1;
    if (this.film) this.showFrame(state.t);
  }

  /** @param {{size: number[], cards: number[], routes: number[][]}} stage */
  placeStage({ size: [width, height], cards, routes }) {
    // On a phone, the button of the legend lies over the foot of the picture.
    const room = this.height - (element("signs").offsetHeight ? 18 : 0), scale = Math.min(this.width / width, room / height);
    const corner = { x: (this.width - width * scale) / 2, y: (room - height * scale) / 2 };
    const spot = (/** @type {number[]} */ flat, /** @type {number} */ i) => ({ x: corner.x + flat[i] * scale, y: corner.y + flat[i + 1] * scale });
    const boxes = this.film.cardOf.map((/** @type {number} */ card) => (
      card < 0 ? undefined : { ...spot(cards, 4 * card), width: cards[4 * card + 2] * scale, height: cards[4 * card + 3] * scale }));
    Object.assign(this, { scale, corner, boxes, routes: new Map() });
    for (const [from, to, wall, ...flat] of routes) {
      this.routes.set([from, to].join(), { points: rows(flat, 2, spot), wall: wall / 1000 });
      this.routes.set([to, from].join(), { points: rows(flat, 2, spot).reverse(), wall: 1 - wall / 1000 });
    }
    // A node without a card goes with the last one that has a card.
    const last = this.boxes.filter((box) => box).pop() ?? { ...corner, width: 0, height: 0 };
    this.places = this.boxes.map((box = last) => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 }));
  }

  /** @param {number} t */
  showFrame(t) {
    const { film } = this, frame = Math.max(0, countUntil(this.data.times, t) - 1);
    if (frame === this.frame) return;
    if (film.stageOf[frame] !== film.stageOf[this.frame]) this.placeStage(film.stages[film.stageOf[frame]]);
    this.frame = frame;
    this.shown = [];
    film.changes.forEach((/** @type {number[]} */ changes, /** @type {number} */ i) => {
      let words = -1;
      for (let at = 0; changes[at] <= frame; at += 2) words = changes[at + 1];
      if (words >= 0) this.shown.push({ shape: film.shapes[i], words: this.data.texts[words] });
    });
    // A frame lies on the larger one that contains it.
    this.shown.sort(({ shape: a }, { shape: b }) => a[1] - b[1] || b[7] - a[7]);
  }

  /** @type {(from: number, to: number) => Route | undefined} */
  routeBetween(from, to) {
    return this.routes.get([this.film.cardOf[from], this.film.cardOf[to]].join());
  }

  /**
   * @param {{from: number, to: number, use: string}} message
   * @returns {Route | undefined} undefined if the message is not drawn
   */
  routeOf({ from, to, use }) {
    return use > ROUTINE_MESSAGE || (use === ROUTINE_MESSAGE && routineSwitch.checked) ? this.routeBetween(from, to) : undefined;
  }

  /**
   * @param {CanvasRenderingContext2D} pen
   * @param {Iterable<number>} marked nodes
   */
  outline(pen, marked) {
    pen.strokeStyle = colour("--accent");
    pen.lineWidth = 2;
    for (const node of marked) if (this.boxes[node]) pen.stroke(roundedBox(this.boxes[node], 110 * this.scale));
  }

  /**
   * @param {number} t
   * @param {number} fade
   * @param {AnswerStep} [step] dims all but its nodes and messages
   * @param {number} [stop] the place of the stop at `t`, whose caption replaces the usual one
   * @returns {CanvasRenderingContext2D}
   */
  draw(t, fade, step, stop) {
    const pen = penOf(this.canvas, this.width, this.height);
    if (!this.film) return pen;
    this.showFrame(t);
    const bright = new Set(step?.nodes.map((node) => this.film.cardOf[node]));
    const caption = this.film.stops[stop]?.map((/** @type {any[]} */ [shape, words]) => ({ shape, words }));
    const shown = caption ? [...this.shown.filter(({ shape }) => shape[3] !== OF_CAPTION), ...caption] : this.shown;
    const paint = (/** @type {(depth: number, openedBy: number) => boolean} */ isMeant) => {
      pen.save();
      pen.translate(this.corner.x, this.corner.y);
      pen.scale(this.scale, this.scale);
      for (const { shape, words } of shown) {
        const [, depth, openedBy, owner] = shape;
        if (!isMeant(depth, openedBy)) continue;
        pen.globalAlpha = !bright.size || owner <= OF_ALL_NODES || openedBy >= 0 || bright.has(this.film.cardOf[owner]) ? 1 : DIMMED;
        paintShape(pen, shape, this.data.icons, words, t / this.film.end);
      }
      pen.restore();
    };
    paint((depth) => depth < CARD_DEPTH);
    if (!step) drawFlying(this, pen, t, fade);
    paint((depth, openedBy) => depth >= CARD_DEPTH && openedBy < 0);
    if (step) drawStep(this, pen, step);
    if (openedNode >= 0 && !isBuilding()) paint((_, openedBy) => openedBy === openedNode);
    return pen;
  }
}

export const captionAt = (/** @type {number} */ t) => (scene.film ? pick(run.scenes.texts[run.scenes.captions[Math.max(0, countUntil(run.scenes.times, t) - 1)]]) : "");

const paintOf = (/** @type {number} */ paint) => (run.scenes.paints[paint] ? colour("--paint-" + run.scenes.paints[paint]) : "transparent");

/**
 * @param {CardBox} box
 * @param {number} radius
 * @returns {Path2D}
 */
export function roundedBox({ x, y, width, height }, radius) {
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
 * @param {string[]} icon
 * @param {CardBox} box
 */
function paintIcon(pen, [outline, filled], { x, y, width }) {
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
 * @param {Record<number, string[]>} icons
 * @param {string[]} [words]
 * @param {number} [played] the share of the run before the playhead
 */
function paintShape(pen, [kind, , , , ink, x, y, width, height, ...rest], icons, words, played = 1) {
  const box = { x, y, width, height }, [fill, stroke, lineWidth, radius, ...flat] = rest;
  pen.save();
  pen.strokeStyle = pen.fillStyle = paintOf(ink);
  pen.lineJoin = "round";
  if (kind === TEXT_SHAPE) paintText(pen, pick(words), box, rest, pick(words.slice(2)));
  else if (kind === ICON_SHAPE) paintIcon(pen, icons[rest[0]], box);
  else {
    const path = kind === BOX_SHAPE ? roundedBox(box, radius) : new Path2D();
    let end = 0;
    for (; kind === DOTS_SHAPE && end < flat.length; end += 2) {
      path.moveTo(flat[end] + radius, flat[end + 1]);
      path.arc(flat[end], flat[end + 1], radius, 0, 2 * Math.PI);
    }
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
export function spotOnRoute(points, share, margin) {
  const pieces = points.slice(1).map((p, i) => Math.hypot(p.x - points[i].x, p.y - points[i].y));
  const whole = pieces.reduce((sum, piece) => sum + piece), edge = Math.min(margin, whole / 2);
  let left = edge + share * (whole - 2 * edge), i = 0;
  for (; i + 1 < pieces.length && left > pieces[i]; ++i) left -= pieces[i];
  const angle = Math.atan2(points[i + 1].y - points[i].y, points[i + 1].x - points[i].x);
  return { x: points[i].x + left * Math.cos(angle), y: points[i].y + left * Math.sin(angle), angle };
}

/** @returns {HTMLElement[]} */
export function sceneLegend() {
  return scene.film.legend.map((/** @type {any[]} */ [words, ...shapes]) => legendItem((/** @type {CanvasRenderingContext2D} */ pen) => {
    pen.scale(0.1, 0.1);
    for (const shape of shapes) paintShape(pen, shape, run.scenes.icons);
  }, pick(words)));
}
