// The whole run in one line of time: when faults acted, when something was as it should not be, where to stop.

import { all, element, made, renew } from "../shared/elements.js";
import { building, builtRows } from "./build.js";
import { conditions, FAULT, faults, hidesAhead, pick, run, shortTime, steps, stops, text, timeText } from "./data.js";
import { addHandles } from "./handles.js";
import { tickStep, tickText } from "./lanes.js";
import { buttonFor } from "./lists.js";
import { live } from "./live.js";
import { isQuestionOpen } from "./outcome.js";
import { go, halt, haltAt, stopsReached } from "./run_page.js";
import { spoken } from "./story.js";
import { isBuilding } from "./tabs.js";
import { goToStep, why } from "./why.js";
/** @typedef {import("./simulator.js").Both} Both */

const slider = element("playhead");
const barRows = element("bar-rows");
const MOST_FAULT_ROWS = 3;

/// The end of the bar: see axis_end() in gui/model/playback/lesson.hpp.
let barUntil = 0;
export const barLength = () => Math.max(barUntil - run.from, 1);

/// The share of the run that has passed at t, as a style has it.
const shareAt = (t) => ((Math.min(Math.max(t, run.from), barUntil) - run.from) / barLength()) * 100 + "%";

/// A row for each fault, however often it acts; those beyond a few have one together, but none that was made by hand.
function faultRowsOfBar() {
  const titles = (some) => some.map((fault) => fault.title[0]);
  const all = [...new Set([...titles(faults.filter((fault) => fault.isByHand)).reverse(), ...titles(faults)])];
  // One alone keeps its name.
  const own = all.length > MOST_FAULT_ROWS + 1 ? all.slice(0, MOST_FAULT_ROWS) : all;
  const byName = new Map();
  for (const fault of faults) {
    const name = own.includes(fault.title[0]) ? fault.title : run.texts.otherFaults;
    if (!byName.has(name[0])) byName.set(name[0], { name, kind: "fault", bars: [] });
    byName.get(name[0]).bars.push({ begin: fault.begin, end: fault.end, says: fault.scope, tone: "fault" });
  }
  return [...byName.values()];
}

/// Repairs and deeds have a row together: they say when, and the story says what. It has the name of a single one.
function otherStepsOfBar() {
  const others = steps.filter((step) => step.nature !== FAULT);
  if (!others.length) return [];
  const isOne = others.every((step) => step.title[0] === others[0].title[0]);
  return [{ name: isOne ? others[0].title : run.texts.steps, kind: "step", bars: others.map(({ begin }) => ({ begin, end: begin, tone: "line" })) }];
}

/** @typedef {{begin: number, end: number, tone: string, says?: Both, step?: number}} Bar An end of -1 is none. */
/** @type {{name: Both, kind: string, bars: Bar[], isRole?: boolean}[]} A row of the kind "wrong" could answer a question. */
export let barOf = [];
export const endOf = (/** @type {{end: number}} */ { end }) => (end < 0 ? Infinity : end);

function watchedRows() {
  // The row of a unique role is red while two nodes have it.
  const { holders } = run.scenes;
  const states = conditions.filter(({ hasTwoHolders }) => !(holders && hasTwoHolders))
    .map(({ name, spans, isHarm }) => ({ name, bars: spans.map(([begin, end]) => ({ begin, end, tone: isHarm ? "harm" : "wait" })) }));
  // A request stands at the time of its sending, which would show its failure too early.
  const troubles = [holders, ...states, !hidesAhead && run.result?.requests].filter(Boolean).map((track) => ({ ...track, kind: "wrong", isRole: track === holders }));
  return [...faultRowsOfBar(), ...otherStepsOfBar(), ...troubles];
}

export function takeBar() {
  barOf = watchedRows();
  slider.min = run.from;
  slider.max = barUntil = run.until;
}

/** @type {(piece: HTMLElement, period: {begin: number, end: number}) => void} */
export function placePiece(piece, period) {
  piece.style.left = shareAt(period.begin);
  piece.style.width = "max(3px, " + shareAt(endOf(period)) + " - " + shareAt(period.begin) + " - 1px)";
}

/** @param {Bar} bar */
function pieceOf(bar) {
  const piece = made("span", "piece tone-" + bar.tone);
  if (bar.says) piece.append(made("span", "", (piece.title = spoken(pick(bar.says)))));
  placePiece(piece, bar);
  if (bar.step >= 0) addHandles(piece, bar);
  return piece;
}

export function showBar() {
  const ROOMY_ROWS = 3, SHORTEST_LABEL = 70;
  if (building.isDragging) return;
  barOf = isBuilding() && live.timeline ? builtRows() : watchedRows();
  barRows.classList.toggle("many", barOf.length > (isBuilding() ? 2 : 1) * ROOMY_ROWS);
  renew(barRows, barOf.flatMap(({ name, kind, bars, isRole }) => {
    const label = made("span", "bar-name " + kind, pick(name)), track = made("span", "track " + kind + (isRole ? " holders" : ""));
    label.title = pick(name);
    track.append(...bars.filter(({ begin }) => begin <= barUntil).map(pieceOf));
    return [label, track];
  }));
  // A cut number would read as another one.
  for (const words of all(".piece > span").filter((e) => e.clientWidth < Math.min(e.scrollWidth, SHORTEST_LABEL))) words.hidden = true;
  showStops();
  showTicks();
}

/// The steps of an answer, or else the stops. They stand side by side where they would cover each other.
function showStops() {
  const track = element("stops"), width = track.clientWidth, wide = 24;
  const shown = why.steps.length ? why.steps : stops;
  const places = shown.map((stop) => ((stop.at - run.from) / barLength()) * width);
  for (let i = 1; i < places.length; ++i) places[i] = Math.max(places[i], places[i - 1] + wide);
  for (let i = places.length - 1, most = width; i >= 0; --i, most -= wide) places[i] = Math.min(places[i], most);
  element("stops-name").textContent = shown.length ? text(shown === stops ? "stops" : "steps") : "";
  track.replaceChildren(...shown.map((stop, i) => {
    const button = shown === stops ? buttonFor("stop", stop.question ? "?" : "", () => haltAt(stop)) : buttonFor("stop", String(i + 1), () => goToStep(i));
    // The keys and the buttons beside the scene lead to them.
    button.tabIndex = -1;
    button.title = text(stop.question ? "questionAt" : "stopAt", shortTime(stop.at));
    button.setAttribute("aria-label", button.title);
    button.style.left = places[i] + "px";
    return button;
  }));
}

function showTicks() {
  const track = element("ticks"), step = tickStep(barLength(), Math.max(track.clientWidth / 80, 1)), ticks = [];
  for (let t = Math.ceil(run.from / step) * step; t <= barUntil; t += step) {
    const tick = made("span", "", tickText(t, step));
    tick.style.left = shareAt(t);
    ticks.push(tick);
  }
  track.replaceChildren(...ticks);
}

/// What is wrong is seen when it comes about: the class is asked about it before.
export function followBar(t) {
  const until = t < run.earlyAxis && stops.length && !isBuilding() && !why.steps.length ? run.earlyAxis : run.until;
  if (until !== barUntil) {
    slider.max = barUntil = until;
    showBar();
  }
  slider.value = Math.round(t);
  slider.setAttribute("aria-valuetext", timeText(t));
  element("playline").style.left = shareAt(t);
  const hides = isQuestionOpen();
  barOf.forEach(({ kind, bars }, i) => {
    const label = barRows.children[2 * i], track = barRows.children[2 * i + 1];
    label.classList.toggle("acts", bars.some((bar) => bar.begin <= t && t < endOf(bar)));
    // Its place stays: nothing jumps when it comes.
    label.classList.toggle("ahead", hides && kind === "wrong" && !bars.some(({ begin }) => begin <= t));
    track.classList.toggle("untold", hides && kind === "wrong");
    track.style.clipPath = hides && kind === "wrong" ? "inset(0 calc(100% - " + shareAt(t) + ") 0 0)" : "";
  });
  if (why.steps.length) return [...element("stops").children].forEach((button, i) => button.classList.toggle("was", i === why.step));
  const reached = stopsReached();
  // The place of a later note could answer a question about a time.
  const open = stops.findIndex((stop, i) => stop.question && i + 1 >= reached);
  stops.forEach((stop, i) => {
    element("stops").children[i].classList.toggle("was", i < reached);
    element("stops").children[i].classList.toggle("secret", open >= 0 && i > open && !stop.question);
  });
}

/// A press or a drag anywhere on the rows goes there.
export function beginBar() {
  slider.addEventListener("input", () => go(Number(slider.value)));
  const point = (event) => {
    if (!(event.buttons & 1) || building.isDragging) return;
    const { left, width } = element("stops").getBoundingClientRect();
    halt(run.from + ((event.clientX - left) / width) * barLength());
  };
  barRows.addEventListener("pointerdown", point);
  barRows.addEventListener("pointermove", point);
}
