// The start page of a course: the way through its lessons, and each lesson's introduction. The address selects the view:
// #lesson=NAME, #exercise=NAME, or neither.

import { offerAnswers } from "../shared/answer_file.js";
import { language } from "../shared/language.js";
import { withMarkup } from "../shared/markup.js";
import { turnPage } from "../shared/progress.js";
import { assignmentButtons, assignmentView, openDroppedSheet, opened } from "./assignment.js";
import { exerciseView } from "./exercise.js";
import { allLessonsLink, course, element, introductionOf, linkTo, made, minutesText, ornament, pick, progress } from "./syllabus_parts.js";
import { resultsOf, text } from "./syllabus_parts.js";

const phone = matchMedia("(max-width: 700px)");

/** @type {(lesson: any) => boolean} */
const hasStoppedIn = ({ name }) => progress.now.at === name && !progress.isDone(name);

/** @type {(lesson: any) => {asks: string[], address: string}[]} */
const questionsOf = ({ runs }) => runs.flatMap(({ questions, address }) => questions.map((asks) => ({ asks, address })));

/** Where the student stopped, or else the next lesson that is not done. Undefined when all are done. */
function currentLesson() {
  const from = Math.max(course.lessons.findIndex(({ name }) => name === progress.now.at), 0);
  return [...course.lessons.slice(from), ...course.lessons].find(({ name }) => !progress.isDone(name));
}

/**
 * The link into a lesson's run. It notes the visit, because in Firefox the run's page cannot tell this page.
 * @param {any} lesson
 * @param {boolean} resumes at the student's place, instead of the start
 */
function runLink(lesson, resumes) {
  const { address } = (resumes && questionsOf(lesson)[progress.now.question]) || lesson.runs[0];
  const link = linkTo("primary", progress.link(address, resumes ? {} : { open: "start" }), text(resumes ? "goOn" : "start"));
  if (!resumes) link.addEventListener("click", () => progress.visit(lesson.name, {}));
  return link;
}

/** @param {any} lesson the current one */
function placePanel(lesson) {
  const left = course.lessons.filter(({ name }) => !progress.isDone(name)), total = course.lessons.length;
  const tally = made("div", "tally", made("p", "count", text("lessonsDone", total - left.length, total)),
    lesson && made("p", "dim", text("timeLeft", minutesText(left.reduce((sum, { minutes }) => sum + minutes, 0)))));
  if (!lesson) return made("section", "panel place", made("div", "", made("h1", "", text("allDone")), made("p", "row", ...assignmentButtons())), tally);
  const resumes = hasStoppedIn(lesson), isNew = !resumes && left.length === total, { question } = progress.now;
  const asked = resumes && questionsOf(lesson)[question]?.asks;
  const line = asked ? text("questionOf", question + 1, questionsOf(lesson).length, pick(asked)) : isNew && pick(course.about);
  const button = resumes ? runLink(lesson, true) : linkTo("primary", introductionOf(lesson), text(isNew ? "start" : "goOn"));
  return made("section", "panel place",
    made("div", "", made("p", "dim", text(resumes ? "stoppedHere" : isNew ? "beginHere" : "upNext")), made("h1", "", pick(lesson.heading)),
      line && made("p", "line", line), made("p", "row", button, minutesText(lesson.minutes), ...assignmentButtons())), tally);
}

/**
 * @param {any} lesson
 * @param {any} current
 */
function lessonStop(lesson, current) {
  const isDone = progress.isDone(lesson.name), isBehind = !current || lesson.number < current.number;
  const link = linkTo("", introductionOf(lesson), ornament("stop", isDone ? "✓" : String(lesson.number)), made("span", "unseen", lesson.number + " "),
    made("span", "title", pick(lesson.title)), made("span", "minutes", minutesText(lesson.minutes)), isDone && made("span", "unseen", ", " + text("done")));
  if (lesson === current) link.setAttribute("aria-current", "step");
  return made("li", [isDone && "done", isBehind && "behind"].filter(Boolean).join(" "), link);
}

/**
 * A chapter folds only on a phone.
 * @param {string} title
 * @param {any[]} lessons
 * @param {{current: any, isOpen: boolean}} how
 */
function chapterRow(title, lessons, { current, isOpen }) {
  const list = made("ol", "", ...lessons.map((lesson) => lessonStop(lesson, current)));
  if (!title || !phone.matches) return made("section", "chapter", title && made("h2", "", title), list);
  const done = lessons.map(({ name }) => progress.isDone(name));
  const dots = ornament("dots", ...done.map((isDone) => made("i", isDone ? "done" : "", isDone && "✓")));
  const count = made("span", "unseen", text("lessonsDone", done.filter(Boolean).length, done.length));
  return Object.assign(made("details", "chapter", made("summary", "", made("h2", "", title), dots, count), list), { open: isOpen });
}

/** The lessons that have every word of the search, in either language. Accents and plurals do not count. */
function foundLessons() {
  const plain = (/** @type {string} */ words) => words.normalize("NFD").replace(/[\u0300-\u036f]/g, "").toLowerCase();
  const wanted = plain(element("find").value).split(/\s+/).map((word) => (word.length > 5 ? word.replace(/e?s$/, "") : word));
  return course.lessons.filter(({ name, heading, chapter, before, runs, takeaway, exercise }) => {
    const parts = [name, heading, course.chapters[chapter], before, runs.map(({ after, questions }) => [after, questions]), takeaway, exercise?.task];
    const words = plain(parts.flat(Infinity).filter((part) => typeof part === "string").join(" "));
    return wanted.every((word) => words.includes(word));
  });
}

function startOver() {
  if (!confirm(text("reallyStartOver"))) return;
  progress.startOver();
  Object.assign(opened, { sheet: null, answers: {} });
  show();
  element("view").focus();
}

/**
 * The tables of answers that the pages of these lessons have stored, also for runs that the course has dropped.
 * @param {string[]} names
 */
export function answerTables(names) {
  const keys = progress.keys().sort();
  return names.flatMap((name) => {
    const begin = JSON.stringify([name, 0]).slice(0, -2), { tries = 0, runs = [] } = course.lessons.find((lesson) => lesson.name === name) || {};
    const isTry = (/** @type {string} */ key) => parseInt(key.slice(begin.length)) > 0 && parseInt(key.slice(begin.length)) <= tries;
    return [...new Set([...runs.map(({ id }) => JSON.stringify([name, id || 0])), ...keys.filter((key) => key.startsWith(begin) && !isTry(key))])];
  }).map((key) => progress.recall(key)?.table).filter((table) => table && Array.isArray(table.rows));
}

const finishedLessons = () => [...new Set([...course.lessons.map(({ name }) => name), ...progress.now.done])].filter((name) => progress.isDone(name));

/** @param {{rows: string[][]}[]} tables those of version 0.1.0 lack the last columns */
export function joinedTable(tables) {
  const head = course.answerHead.map(pick);
  return { head, rows: tables.flatMap((table) => table.rows).map((row) => head.slice(1).map((_, i) => row[i] ?? "")) };
}

function saveAllAnswers() {
  const who = prompt(text("yourName"), ""), tables = answerTables(finishedLessons());
  if (who !== null && tables.length) offerAnswers(course.name + " " + text("answersFile"), who, joinedTable(tables));
}

function wayView() {
  const current = currentLesson(), found = foundLessons(), isSearch = element("find").value.trim() !== "";
  if (isSearch) element("found").textContent = found.length ? text("found", found.length) : text("nothingFound");
  const chapters = course.chapters.map((title, i) => {
    const lessons = found.filter(({ chapter }) => chapter === i);
    return lessons.length > 0 && chapterRow(pick(title), lessons, { current, isOpen: isSearch || current?.chapter === i });
  });
  const again = Object.assign(made("button", "", text("startOver")), { id: "start-over", type: "button", onclick: startOver });
  const save = answerTables(finishedLessons()).length > 0 &&
    Object.assign(made("button", "", text("saveAllAnswers")), { id: "save-all", type: "button", onclick: saveAllAnswers });
  const hasBegun = progress.now.at !== "" || progress.now.done.length > 0;
  return [!isSearch && placePanel(current), found.length > 0 && made("nav", "panel way", ...chapters),
    !isSearch && made("p", "row end", save, hasBegun && again)];
}

/**
 * @param {{says: string[], addresses: string[]}} picture
 * @returns {HTMLElement}
 */
function figureOf({ says, addresses }) {
  // The caption is the text for a screen reader.
  const image = Object.assign(made("img", ""), { src: pick(addresses) ?? addresses[0], alt: "" });
  return made("figure", "", image, made("figcaption", "", pick(says)));
}

/** @param {any} lesson */
function summaryView(lesson) {
  const next = course.lessons[lesson.number];
  const onward = Object.assign(next ? linkTo("", introductionOf(next), text("nextLesson")) : allLessonsLink(), { id: "onward", className: "primary" });
  return [made("section", "panel sheet pictured",
    made("h1", "", text("summary") + ": " + pick(lesson.title)),
    figureOf(lesson.summary),
    withMarkup("div", "before", lesson.takeaway),
    made("p", "row", onward, linkTo("button", resultsOf(lesson), text("backToResults"))))];
}

/** @param {any} lesson */
function introductionView(lesson) {
  const bases = lesson.buildsOn.map((i) => linkTo("", introductionOf(course.lessons[i]), pick(course.lessons[i].heading)));
  const [before, after] = text("buildsOn", "\n").split("\n"), isDone = progress.isDone(lesson.name);
  const onward = Object.assign(runLink(lesson, false), { id: "onward" });
  const resume = hasStoppedIn(lesson) && Object.assign(runLink(lesson, true), { className: "button" });
  return [made("section", lesson.picture ? "panel sheet pictured" : "panel sheet",
    made("p", "dim", [pick(course.chapters[lesson.chapter]), minutesText(lesson.minutes), isDone && "✓ " + text("done")].filter(Boolean).join(" · ")),
    made("h1", "", pick(lesson.heading)),
    bases.length > 0 && made("p", "dim", before, ...bases.flatMap((basis, i) => [i > 0 && ", ", basis]), after),
    withMarkup("div", "before", lesson.before),
    lesson.objectives.length > 0 &&
      made("div", "objectives", made("h2", "", text("objectives")), made("ul", "", ...lesson.objectives.map((item) => withMarkup("li", "", item)))),
    lesson.picture && figureOf(lesson.picture),
    made("p", "row", onward, resume, isDone && linkTo("button", resultsOf(lesson), text("results")),
      isDone && lesson.exercise && linkTo("button", progress.link("", { exercise: lesson.name }), text("exercise")), allLessonsLink()))];
}

/** The lesson that the address names, if any. */
function route() {
  const parts = new URLSearchParams(location.hash.slice(1));
  const lesson = course.lessons.find(({ name }) => name === (parts.get("exercise") ?? parts.get("summary") ?? parts.get("lesson")));
  const shows = (/** @type {string} */ part) => Boolean(lesson && lesson[part] && parts.has(part));
  return { lesson, isExercise: shows("exercise"), isSummary: shows("summary"), sheet: parts.has("assignment") && opened.sheet };
}

function show() {
  const { lesson, isExercise, isSummary, sheet } = route();
  progress.refresh();
  document.documentElement.lang = language.at ? "es" : "en";
  progress.keepLanguage();
  document.title = (lesson ? pick(lesson.heading) + " · " : "") + pick(course.title);
  Object.assign(element("home"), { textContent: pick(course.title), href: progress.link("") });
  Object.assign(element("find"), { placeholder: text("find"), hidden: Boolean(lesson || sheet) }).setAttribute("aria-label", text("find"));
  element("languages").setAttribute("aria-label", text("language"));
  ["en", "es"].forEach((id, at) => element(id).setAttribute("aria-pressed", String(at === language.at)));
  element("found").textContent = "";
  const parts = sheet ? assignmentView(sheet) : !lesson ? wayView()
    : isExercise ? exerciseView(lesson) : isSummary ? summaryView(lesson) : introductionView(lesson);
  element("view").replaceChildren(...parts.filter(Boolean));
}

/**
 * A presenter's clicker leads from an introduction into the run, and back to the results of the lesson before.
 * @param {KeyboardEvent} event
 */
function press(event) {
  const { lesson, isExercise, isSummary } = route();
  const isInField = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
  if (!lesson || isInField || event.ctrlKey || event.altKey || event.metaKey || !["PageDown", "PageUp"].includes(event.key)) return;
  event.preventDefault();
  if (turnPage(document.documentElement, event.key === "PageDown" ? 1 : -1)) return;
  const earlier = isExercise || isSummary ? lesson : course.lessons[lesson.number - 2];
  if (event.key === "PageDown") element("onward").click();
  else location.href = earlier && progress.isDone(earlier.name) ? progress.link(earlier.runs.at(-1).address, { open: "results", tried: "all" }) : progress.link("");
}

function begin() {
  openDroppedSheet();
  language.at = progress.language(language.at);
  ["en", "es"].forEach((id, at) => element(id).addEventListener("click", () => {
    language.at = at;
    show();
  }));
  element("find").addEventListener("input", show);
  element("find").addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    if (event.key === "Enter" && element("find").value.trim()) element("view").querySelector(".way a")?.click();
  });
  document.addEventListener("keydown", press);
  window.addEventListener("hashchange", () => {
    language.at = progress.language(language.at);
    element("find").value = "";
    show();
    element("view").focus({ preventScroll: true });
    scrollTo(0, 0);
  });
  window.addEventListener("pageshow", (event) => event.persisted && show());
  // A lesson was finished in another tab.
  window.addEventListener("storage", (event) => event.key === progress.prefix + "progress" && !route().lesson && show());
  phone.addEventListener("change", show);
  show();
}

begin();
