// What happened, in sentences with their reasons.

import { element, made } from "../shared/elements.js";
import { countUntil, happened, happenedTimes, hidesAhead, pick, shortTime, text } from "./data.js";
import { row } from "./lists.js";
import { halt } from "./run_page.js";

const story = element("happened");
/// How many sentences have come about, as the page shows it, and which of them is marked.
let told = null, marked = -1;
/// Of several that came about in one instant, the one that the reader went to.
let wanted = -1;

/// The sentence where the run stands: the last one, or the one of its instant that is wanted; -1 before the first.
export function lineAt(t) {
  const last = countUntil(happenedTimes, t) - 1;
  return wanted >= 0 && wanted <= last && happenedTimes[wanted] === Math.floor(t) ? wanted : last;
}

export function goToLine(line) {
  wanted = line;
  halt(happenedTimes[line]);
}

/// By what a line tells: a mark, trouble, its end, something that people do.
const storySigns = ["", "✕ ", "↺ ", "▸ "], storyClasses = ["", "fault", "repair", "deed"];

/**
 * Keeps each number on one line with its unit.
 * @param {string} words
 * @returns {(string | HTMLElement)[]}
 */
const withWholeQuantities = (words) => words.split(/(\d (?:%|[mµn]?s|min|h|[kMG]?(?:i?B|bit))(?!\p{L}))/u).map((part, i) => (i % 2 ? made("span", "quantity", part) : part));

/// A sentence whose names of nodes stand between marks: they become chips, and need no quotation marks.
export function sentence(className, words) {
  const e = made("span", className);
  e.append(...words.split(/\x0e«?([^»\x0f]*)»?\x0f/).flatMap((part, i) => (i % 2 ? made("b", "name", part) : withWholeQuantities(part))));
  return e;
}

/// The same for a voice.
export const spoken = (words) => words.replace(/[\x0e\x0f«»]/g, "");

/// What a line says at a time: while it still happens, nothing that lies ahead.
export const toldAt = (line, t) => (line.at <= t && line.soFar.find(({ until }) => t < until)) || line;

function saysOf({ sign }, { says, because }) {
  const e = sentence("says", storySigns[sign] + pick(says));
  if (pick(because)) e.append(sentence("because", pick(because)));
  return e;
}

/// Whether some line has been told anew.
function growStory(t) {
  const grown = happened.map((line, i) => {
    const now = toldAt(line, t);
    if (line.told === now) return false;
    line.told = now;
    story.children[i].querySelector(".says").replaceWith(saysOf(line, now));
    return true;
  });
  return grown.includes(true);
}

export function showStory() {
  told = null;
  marked = wanted = -1;
  story.replaceChildren(...happened.map((line) => {
    line.told = line;
    const item = row(storyClasses[line.sign], line.at, [made("span", "when", shortTime(line.at)), saysOf(line, line)]);
    item.firstChild.tabIndex = -1;
    item.dataset.later = text("later");
    return item;
  }));
  [...story.children].forEach((item, line) => item.addEventListener("click", () => goToLine(line)));
}

/// The present sentence. Tab leads there; the arrows go on from it.
function markLine(line) {
  for (const [i, is] of [[marked, false], [line, true]]) {
    const item = story.children[i];
    if (!item) continue;
    item.classList.toggle("now", is);
    if (is) item.setAttribute("aria-current", "true");
    else item.removeAttribute("aria-current");
    item.firstChild.tabIndex = is ? 0 : -1;
  }
  marked = line;
  if (line >= 0) keepInSight(story.children[line]);
  else story.scrollTop = 0;
}

/// The last thing that has happened is marked and in sight. What lies ahead is dim, or is not there where the
/// scenario asks for it.
export function followStory(t) {
  const past = countUntil(happenedTimes, t), line = lineAt(t);
  const hasGrown = growStory(t), isElsewhere = told !== past || marked !== line;
  if (!isElsewhere && !hasGrown) return;
  const items = story.children;
  const begin = told === null ? 0 : Math.min(told, past), end = told === null ? items.length : Math.max(told, past);
  for (let i = Math.max(0, begin - 1); i < end; ++i) {
    items[i].classList.toggle("ahead", i >= past);
    items[i].hidden = hidesAhead && i >= past;
  }
  told = past;
  element("why-line").disabled = !past;
  element("nothing").hidden = past > 0 && happened.length > 0;
  element("nothing").textContent = text(happened.length || hidesAhead ? "nothingYet" : "nothingHappened");
  markLine(line);
}

/// There is more or less room for it.
export function layOutStory() {
  if (marked >= 0) keepInSight(story.children[marked]);
}

function keepInSight(item) {
  const list = story.getBoundingClientRect(), here = item.getBoundingClientRect();
  if (here.top < list.top || here.bottom > list.bottom) story.scrollTop += here.bottom - list.bottom + 4;
}

export function beginStory() {
  new ResizeObserver(layOutStory).observe(story);
  story.addEventListener("keydown", (event) => {
    const by = { ArrowDown: "nextElementSibling", ArrowUp: "previousElementSibling" }[event.key];
    const item = by && event.target.closest("li")[by];
    if (!item || item.hidden) return;
    event.preventDefault();
    item.firstChild.focus();
  });
}
