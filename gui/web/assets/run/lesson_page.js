// The page of a run as a part of a course: a lesson, or one of a lesson's tries. It keeps the student's place and answers.

import { element, made } from "../shared/elements.js";
import { Progress, turnPage } from "../shared/progress.js";
import { answersTable, firstRun } from "./answers.js";
import { fill, pick, run, stops } from "./data.js";
import { allAnswers, questionIdOf, takeAnswers } from "./kept_answers.js";
import { revealed, seenUntil } from "./quiz.js";
import { areResultsOpen, openResults, showResults } from "./results.js";
import { go, state, stopsReached } from "./run_page.js";

/** Null outside a course. */
export const course = JSON.parse(element("course").textContent);
/** The lesson that the page belongs to. Several lessons and tries can share a run: the address selects one. */
export const lesson = course && (course.roles.find(({ role }) => role === new URLSearchParams(location.search).get("as")) || course.roles[0]);
/** The page's run on the lesson's path, and the run after it. */
export const ownRun = course && lesson.runs[lesson.position], nextRun = course && lesson.runs[lesson.position + 1];
export const progress = course && new Progress(course.name);
/** The place in the run is stored at most this often while it plays. Unit: milliseconds. */
const KEEPING_PAUSE = 500;
const keeping = { timer: 0, question: NaN, round: course && progress.now.round };

/** @type {(name: string, ...gaps: any[]) => string} */
export const courseText = (name, ...gaps) => fill(pick(course.texts[name]), gaps);
const workKey = () => JSON.stringify([lesson.name, lesson.tryNumber || ownRun.id || 0]);

/**
 * The address is made again at the click, because it can carry the progress.
 * @param {string} className
 * @param {string} words
 * @param {() => string} address
 */
export function courseLink(className, words, address) {
  const link = made("a", className, words);
  link.href = address();
  link.addEventListener("click", () => { link.href = address(); });
  return link;
}

/** @type {(route?: Record<string, string>) => string} */
export const startPage = (route) => progress.link("index.html", route);
export const afterLesson = () => startPage(lesson.next ? { lesson: lesson.next.name } : {});
export const summaryOfLesson = () => startPage({ summary: lesson.name });
const resultsOfLesson = () => progress.link(lesson.runs.at(-1).address, { open: "results", tried: String(lesson.tryNumber) });
export const startOfNextRun = () => progress.link(nextRun.address, { open: "start" });
const triedNumber = Number(course && progress.takeFromAddress("tried"));
/** The try that Page Down opens from the results: the one after the try that led back to them. Undefined after the last, and after "all". */
const nextTry = course && lesson.tries[triedNumber];

/** @type {(at: number) => boolean} `at` counts from 0 */
export const isTrySeen = (at) => at + 1 === triedNumber || progress.recall(JSON.stringify([lesson.name, at + 1])) !== null;

export function keepWork() {
  clearTimeout(keeping.timer);
  keeping.timer = 0;
  // The student has started over in another tab.
  if (keeping.round !== progress.now.round) return;
  // Another tab may have stored answers meanwhile.
  recallWork();
  progress.keep(workKey(), {
    run: firstRun.fingerprint, t: state.t, nth: state.nth, results: areResultsOpen(),
    given: allAnswers(), seen: [...seenUntil],
    revealed: firstRun.stops.filter((stop) => stop.question && revealed.has(stop.place)).map(questionIdOf),
    // For the start page, which saves the answers of all lessons.
    table: allAnswers().length > 0 && answersTable(),
  });
}

/**
 * Adds the stored answers to those of the page.
 * @returns {any} what was kept; null if there is nothing, or if the teacher has changed the run
 */
function recallWork() {
  const work = progress.recall(workKey());
  if (!work) return null;
  try {
    takeAnswers(work.given, work.run);
    for (const [of, t] of work.seen) seenUntil.set(of, Math.max(t, seenUntil.get(of) ?? t));
    if (work.run !== firstRun.fingerprint) return null;
    // Version 0.1.0 stored places instead of ids.
    for (const { place, question } of firstRun.stops)
      if (question && [place, ...question.id].some((id) => work.revealed.includes(id))) revealed.add(place);
  } catch {
    progress.setAside("work " + workKey());
    return null;
  }
  return work;
}

/** @param {number} t */
export function followCourse(t) {
  if (areResultsOpen() && (t < run.until || state.playing)) openResults(false);
  keeping.timer = keeping.timer || setTimeout(keepWork, KEEPING_PAUSE);
  if (lesson.tryNumber) return;
  const own = firstRun.stops.filter((stop) => stop.question).findIndex((stop) => stop.at >= Math.floor(t));
  // Questions are counted through the whole lesson, so the start page can find the run.
  const earlier = lesson.runs.slice(0, lesson.position).flatMap(({ questions }) => questions).length;
  const question = earlier + (own < 0 && lesson.runs.length > 1 ? ownRun.questions.length - 1 : own);
  if (question === keeping.question) return;
  keeping.question = question;
  progress.visit(lesson.name, { question });
  element("home").href = startPage();
}

/** The Next button at the end of the run. */
export const onwardWords = () => courseText(
  lesson.tryNumber ? "backToResults" : !areResultsOpen() ? "toResults" : nextRun ? "nextRun" : nextTry ? "tryThis"
    : lesson.hasSummary ? "summary" : lesson.next ? "nextLesson" : "allLessons");

/**
 * Leads a presenter's clicker beyond the ends of the run.
 * @param {number} by 1 or -1
 * @returns {boolean} whether it did
 */
export function leaveRun(by) {
  if (areResultsOpen() && (turnPage(element("results"), by) || turnPage(document.documentElement, by))) return true;
  const isOutside = by > 0 ? state.t >= run.until && !stops[stopsReached()] : areResultsOpen() || (state.t <= run.from && stopsReached() <= 1);
  if (!isOutside) return false;
  if (lesson.tryNumber) location.href = resultsOfLesson();
  else if (areResultsOpen() === by < 0) openResults(by > 0);
  else if (by > 0 && nextRun) location.href = startOfNextRun();
  else if (by < 0 && lesson.position) location.href = progress.link(lesson.runs[lesson.position - 1].address, { open: "results" });
  else if (by > 0 && nextTry) location.href = progress.link(nextTry.address, { open: "start" });
  else if (by > 0 && lesson.hasSummary) location.href = summaryOfLesson();
  else location.href = by > 0 ? afterLesson() : startPage({ lesson: lesson.name });
  return true;
}

export function showCourse() {
  progress.keepLanguage();
  element("home").href = startPage();
  const title = pick(lesson.heading) + (lesson.tryNumber ? " · " + courseText("tryThis") : "");
  document.title = title + " · " + pick(course.title);
  element("kind").textContent = pick(course.title);
  // The lesson's texts explain its settings. The heading names only those that the student has changed.
  element("title").textContent = pick(lesson.heading) + (pick(run.chosen) === pick(firstRun.chosen) ? "" : " · " + pick(run.chosen));
  // The description of a scenario or variant often tells the outcome that the lesson asks about.
  element("about").hidden = lesson.tryNumber > 0 || Boolean(lesson.isIntroduced || pick(ownRun.says));
  element("trying").replaceChildren([pick(ownRun.heading), pick(ownRun.says)].filter(Boolean).join(". "));
  element("trying").hidden = !lesson.tryNumber && !element("trying").textContent;
  if (lesson.tryNumber)
    element("trying").replaceChildren(pick(lesson.tries[lesson.tryNumber - 1].says), " ", courseLink("", courseText("backToResults"), resultsOfLesson));
  if (areResultsOpen()) showResults();
}

/** Opens where the address says, or else where the student stopped. */
export function beginCourse() {
  const work = recallWork(), wanted = progress.takeFromAddress("open");
  const resumes = work && !wanted && !new URLSearchParams(location.hash.slice(1)).has("t");
  if (resumes && Number.isFinite(work.t)) go(work.t, Number(work.nth) || 0);
  if (!lesson.tryNumber && (wanted === "results" || (resumes && work.results))) openResults(true);
  // These buttons act on the run, so it must be in sight before they do.
  for (const id of ["build", "compare", "details", "why"]) element(id).addEventListener("click", () => openResults(false), { capture: true });
  window.addEventListener("pagehide", keepWork);
  document.addEventListener("visibilitychange", keepWork);
  window.addEventListener("pageshow", (event) => {
    progress.refresh();
    // The browser has kept this page since before the student started over.
    if (event.persisted && keeping.round !== progress.now.round) location.reload();
  });
}
