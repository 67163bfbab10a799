// Time: the playhead, its buttons and keys.

import { palette } from "../shared/canvas.js";
import { all, element, made } from "../shared/elements.js";
import { language } from "../shared/language.js";
import { beginBadges, closeBadge, openedNode } from "./badges.js";
import { showBuilder } from "./build.js";
import { followChart, showChart } from "./chart.js";
import { countUntil, happened, happenedTimes, length, run, spanText, stops, stopTimes, takeData, text, timeText, traffic } from "./data.js";
import { closeFaultMenu, showFaultOffer } from "./fault_menu.js";
import { drawLanes, lanes, lanesCanvas, lanesScroll, layOutLanes, stackSteps, timeAt } from "./lanes.js";
import { showLegends, toggleSigns } from "./legends.js";
import { beginCourse, course, followCourse, leaveRun, onwardWords, progress, showCourse } from "./lesson_page.js";
import { followActing, followExpected, showExpected, showHead } from "./lists.js";
import { beginLive, isOwnRun, live, redo, undo } from "./live.js";
import { drawMap, layOutMap, mapCanvas, takeMap } from "./map.js";
import { followOutcome, revealOutcome, showOutcome } from "./outcome.js";
import { beginPictures } from "./pictures.js";
import { beginQuestion, followQuestion, showQuestion, stopHere } from "./question.js";
import { seenUntil } from "./quiz.js";
import { areResultsOpen, openResults } from "./results.js";
import { sayWhere } from "./screen_reader.js";
import { showSetup } from "./setup.js";
import { beginStory, followStory, goToLine, layOutStory, lineAt, showStory } from "./story.js";
import { showStudy } from "./study.js";
import { beginTabs, isBuilding, showMenu, showTab } from "./tabs.js";
import { beginBar, followBar, showBar, takeBar } from "./time_bar.js";
import { gesture, SELECT_TOOL, takeTool } from "./tools.js";
import { askWhyLine, closeWhy, goToStep, showWhy, why } from "./why.js";

const speeds = [0.001, 0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 30, 60, 300, 3600];
/// nth: of several stops at one moment, how many are behind the one that is shown.
export const state = { t: 0, nth: 0, playing: false, passesStops: false, speed: 1, last: 0, waits: false, hops: 0 };
/// Who wants no motion sees the run from happening to happening, each for as long as it takes to read.
export const still = matchMedia("(prefers-reduced-motion: reduce)");
const READING_TIME = 2500;

function moveTo(t, nth = t === state.t ? state.nth : 0) {
  state.t = t;
  state.nth = nth;
}

export function go(t, nth) {
  moveTo(Math.max(run.from, Math.min(run.until, t)), nth);
  later();
}

export function halt(t, nth) {
  play(false);
  go(t, nth);
}

/// How many stops the playhead has reached. Those of one moment come one after the other.
export function stopsReached() {
  const before = countUntil(stopTimes, Math.ceil(state.t) - 1);
  return Math.min(countUntil(stopTimes, state.t), before + state.nth + 1);
}

export function haltAt(stop) {
  halt(stop.at, stops.indexOf(stop) - stopTimes.indexOf(stop.at));
}

/// Draws soon, and once however often it is asked.
export function later() {
  if (state.waits) return;
  state.waits = true;
  requestAnimationFrame((now) => {
    state.waits = false;
    if (state.playing && !still.matches) {
      // A page that was hidden goes on where it was. A frame may have begun before Play was pressed in it.
      const passed = Math.min(Math.max(now - state.last, 0), 250);
      reach(state.t + passed * 1000 * state.speed);
      state.last = now;
    }
    draw();
    if (state.playing && !still.matches) later();
  });
}

/// Plays as far as that, or to the stop before it.
function reach(t) {
  const stop = why.subject || state.passesStops ? undefined : stops[stopsReached()];
  if (t < (stop ? stop.at : run.until)) return moveTo(t);
  if (!stop) return halt(run.until);
  haltAt(stop);
  // A question waits there.
  showTab("watch");
}

function hop() {
  reach(nextIn(happenedTimes, 1) ?? run.until);
  later();
}

export function draw() {
  const t = state.t;
  seenUntil.set(run.fingerprint, Math.max(seenUntil.get(run.fingerprint) ?? 0, t));
  element("clock").textContent = timeText(t);
  if (course) followCourse(t);
  followOutcome();
  followChart();
  followBar(t);
  if (areResultsOpen()) return followButtons();
  followActing(t);
  // A loss stays in sight for 0.7 s of the viewer's time.
  drawMap(t, Math.max(1, 0.7e6 * state.speed));
  drawLanes(t, state.playing);
  followStory(t);
  followExpected(t);
  followQuestion(t);
  followButtons();
  sayWhere(t);
}

/// The nearest of some times after the playhead, or before it.
function nextIn(times, by) {
  const t = Math.floor(state.t);
  return by > 0 ? times[countUntil(times, t)] : times[countUntil(times, t - 1) - 1];
}

function goStop(by) {
  if (course && leaveRun(by)) return;
  showTab("watch");
  closeWhy();
  const reached = stopsReached(), isAt = reached > 0 && stopTimes[reached - 1] === Math.floor(state.t);
  const stop = stops[by > 0 ? reached : reached - (isAt ? 2 : 1)];
  if (stop) haltAt(stop);
  else halt(by > 0 ? run.until : run.from);
}

/// The next button says what waits there.
function followButtons() {
  const next = stops[stopsReached()];
  const leaves = Boolean(course) && !next && state.t >= run.until;
  const words = leaves ? onwardWords() : text(!next ? "toEnd" : next.question ? "nextQuestion" : "nextStop");
  element("back").hidden = element("next-stop").hidden = !course && !stops.length;
  if (element("next-stop").textContent !== words) element("next-stop").textContent = words;
}

export function play(on, { passesStops = on && state.passesStops } = {}) {
  if (on && state.t >= run.until && !stops[stopsReached()]) moveTo(run.from);
  Object.assign(state, { playing: on, passesStops });
  state.last = performance.now();
  clearInterval(state.hops);
  if (on && still.matches) state.hops = setInterval(hop, READING_TIME);
  element("play").className = on ? "icon-pause" : "icon-play";
  element("play").replaceChildren(made("span", "unseen", text(on ? "pause" : "play")));
  later();
}

/// From happening to happening, also within an instant.
export function step(by) {
  if (why.steps.length) return goToStep(why.step + by);
  const now = lineAt(state.t), next = by > 0 ? now + 1 : happenedTimes[now] < Math.floor(state.t) ? now : now - 1;
  if (happened[next]) goToLine(next);
  else halt(by > 0 ? run.until : run.from);
}

function setSpeed(speed) {
  state.speed = speed;
  element("speed").value = String(speed);
}

/// All that has words or comes of the run: after another run, or in another language.
export function showAll() {
  showHead();
  if (course) showCourse();
  showExpected();
  showChart();
  showStory();
  showQuestion(stopHere());
  showLegends();
  showSpans();
  showSetup();
  showOutcome();
  showWhy();
  showBuilder();
  showStudy();
  showFaultOffer();
  element("own-run").hidden = !isOwnRun() || !run.stops.length;
  layOut();
}

function setLanguage(at) {
  language.at = at;
  lanesCanvas.setAttribute("aria-label", text("lanesAbout"));
  for (const option of element("speed").options) option.textContent = String(option.value).replace(".", at ? "," : ".") + " ×";
  play(state.playing);
  showAll();
}

/// The lesson alone, or with it all else that the page has of the run.
export function showDetails(on) {
  document.body.classList.toggle("details", on);
  document.body.classList.toggle("lesson", !on);
  element("details").setAttribute("aria-pressed", String(on));
  layOut();
}

/// How much of the run the diagram shows: some round spans, and all of it.
const roundSpans = [1e3, 1e4, 1e5, 5e5, 2e6, 5e6, 10e6, 30e6, 60e6, 300e6, 1800e6, 7200e6, 86400e6];
let spanChoices;
function showSpans() {
  element("spans").replaceChildren(...[...spanChoices, length].map((span) => {
    const button = made("button", "", span === length ? text("whole") : spanText(span));
    button.type = "button";
    button.setAttribute("aria-pressed", String(span === lanes.span));
    button.addEventListener("click", () => {
      lanes.span = span;
      lanes.begin = Math.max(run.from, Math.min(state.t - span / 2, run.until - span));
      showSpans();
      later();
    });
    return button;
  }));
}

/// At first so much that the messages in sight can be told apart.
function chooseSpan() {
  spanChoices = roundSpans.filter((span) => span < length * 0.7).slice(-5);
  const covered = Math.max(run.messagesUntil - run.messagesFrom, 1);
  const inSight = (span) => (traffic.messages.length * span) / covered;
  const fitting = spanChoices.filter((span) => inSight(span) <= 800);
  lanes.span = inSight(length) <= 800 ? length : fitting.length ? fitting[fitting.length - 1] : spanChoices[0] || length;
}

export function layOut() {
  palette.clear();
  lanes.drawn = "";
  showBar();
  // At once: what lies ahead is not to be seen for a moment either.
  followBar(state.t);
  later();
  if (areResultsOpen()) return;
  layOutMap();
  layOutLanes();
  layOutStory();
}

/// #t=45&lang=es&speed=2: where a link to the page begins.
function readFragment() {
  const asked = new URLSearchParams(location.hash.slice(1));
  const seconds = Number(asked.get("t"));
  if (asked.has("t") && Number.isFinite(seconds)) go(seconds * 1e6);
  if (speeds.includes(Number(asked.get("speed")))) setSpeed(Number(asked.get("speed")));
  if (asked.has("lang")) setLanguage(asked.get("lang") === "es" ? 1 : 0);
}

const keys = {
  " ": () => play(!state.playing),
  ArrowLeft: () => step(-1),
  ArrowRight: () => step(1),
  PageDown: () => goStop(1),
  PageUp: () => goStop(-1),
  Home: () => go(run.from),
  End: () => go(run.until),
  w: askWhyLine,
  "+": () => setSpeed(speeds[Math.min(speeds.indexOf(state.speed) + 1, speeds.length - 1)]),
  "-": () => setSpeed(speeds[Math.max(speeds.indexOf(state.speed) - 1, 0)]),
};

/// Closes the last thing that was opened.
function closeLast() {
  if (closeFaultMenu()) return;
  if (!element("patience").hidden) element("leave-it").click();
  else if (!element("menu").hidden) showMenu(false);
  else if (why.subject) closeWhy();
  else if (isBuilding()) gesture.chosen.clear(), takeTool(SELECT_TOOL), showBuilder();
  else if (openedNode >= 0) closeBadge(), later();
  else openResults(false);
}

function press(event) {
  if (all("dialog[open]").length || (document.body.dataset.tab === "compare" && event.key !== "Escape")) return;
  const { tagName, type } = event.target;
  const isInField = tagName === "TEXTAREA" || type === "text", letter = (event.ctrlKey || event.metaKey) && event.key.toLowerCase();
  if (event.key === "Escape" && !isInField) return closeLast();
  if ((letter === "z" || letter === "y") && !isInField && live.first) return letter === "z" && !event.shiftKey ? undo() : redo();
  const typing = tagName === "SELECT" || isInField || event.ctrlKey || event.altKey || event.metaKey;
  // A button that has the focus is pressed by Space, as everywhere.
  const pressing = event.key === " " && (tagName === "BUTTON" || tagName === "SUMMARY" || type === "checkbox");
  const key = (why.steps.length && { ArrowUp: "ArrowLeft", ArrowDown: "ArrowRight" }[event.key]) || event.key;
  if (typing || pressing || event.defaultPrevented || !keys[key]) return;
  event.preventDefault();
  keys[key]();
}

export function chooseSpeed() {
  // The run lasts about a minute and a half; each speed is one of the list.
  const wanted = length / 90e6;
  setSpeed(speeds.reduce((best, s) => (Math.abs(Math.log(s / wanted)) < Math.abs(Math.log(best / wanted)) ? s : best)));
}

function beginLanes() {
  const point = (event) => {
    if (event.buttons & 1) go(timeAt(event.clientX - lanesCanvas.getBoundingClientRect().left));
  };
  lanesCanvas.addEventListener("pointerdown", point);
  lanesCanvas.addEventListener("pointermove", point);
  lanesScroll.addEventListener("scroll", later);
}

function beginButtons() {
  const presses = {
    play: () => play(!state.playing), back: () => goStop(-1), "next-stop": () => goStop(1), "show-outcome": revealOutcome,
    signs: toggleSigns, "map-legend": toggleSigns, before: () => step(-1), next: () => step(1),
    details: () => (showTab("watch"), showDetails(document.body.classList.contains("lesson"))),
  };
  for (const [id, pressed] of Object.entries(presses)) element(id).addEventListener("click", pressed);
  element("speed").addEventListener("change", (event) => setSpeed(Number(event.target.value)));
  for (const e of all("[data-language]"))
    e.addEventListener("click", () => setLanguage(e.dataset.language === "es" ? 1 : 0));
  document.addEventListener("keydown", press);
}

/// Shows a run: the page's own, or another in its place, from where it says on.
export function takeRun(data) {
  takeData(data);
  takeBar();
  takeMap();
  stackSteps();
  chooseSpan();
  moveTo(run.opening);
}

/**
 * Lays the page out for paper, or for the screen again. Browsers print without another frame, so it draws at once.
 * @param {boolean} on
 */
function showPrinted(on) {
  document.documentElement.classList.toggle("printed", on);
  if (on) play(false);
  palette.clear();
  showLegends();
  layOut();
  draw();
}

function begin() {
  for (const speed of speeds) element("speed").append(new Option("", String(speed)));
  takeRun(run);
  chooseSpeed();
  beginBar();
  beginQuestion();
  beginStory();
  beginLanes();
  beginButtons();
  beginBadges();
  beginTabs();
  beginPictures();
  setLanguage(course ? progress.language(language.at) : language.at);
  readFragment();
  if (course) beginCourse();
  // The picture's own size changes with the window, and with the question beside it.
  new ResizeObserver(layOut).observe(mapCanvas.parentElement);
  window.addEventListener("resize", layOut);
  window.addEventListener("hashchange", readFragment);
  window.addEventListener("beforeprint", () => showPrinted(true));
  window.addEventListener("afterprint", () => showPrinted(false));
  still.addEventListener("change", () => play(false));
  beginLive();
  for (const query of ["(prefers-color-scheme: dark)", "(prefers-contrast: more)", "(forced-colors: active)"])
    matchMedia(query).addEventListener("change", () => {
      palette.clear();
      showLegends();
      layOut();
    });
}

begin();
