// The end of a lesson: each question with the given and the true answer, the explanation, and what comes next.

import { element, made } from "../shared/elements.js";
import { withMarkup } from "../shared/markup.js";
import { firstRun, saveAnswers } from "./answers.js";
import { pick, run, stops, text } from "./data.js";
import { withoutQuestion } from "./kept_answers.js";
import { afterLesson, courseLink, courseText, isTrySeen, keepWork, lesson, nextRun, ownRun, progress, showCourse } from "./lesson_page.js";
import { startOfNextRun, startPage, summaryOfLesson } from "./lesson_page.js";
import { given, isRight, readingsOf, seenUntil, wordsOf } from "./quiz.js";
import { halt, layOut, showDetails } from "./run_page.js";
import { showTab } from "./tabs.js";
import { closeWhy } from "./why.js";

export const areResultsOpen = () => !element("results").hidden;

/**
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string | false)[]} children those that are false or empty are left out
 * @returns {HTMLElement}
 */
export function resultPart(tag, className, children) {
  const part = made(tag, className);
  for (const child of children) if (child) part.append(child);
  return part;
}

/**
 * A typed number and the true one. Of two readings, as in "6.200", the nearer one counts.
 * @returns {{typed: number, truth: number} | null} null if the answer is no number
 */
function numbersOf({ stop: { question }, guess }) {
  if (typeof guess !== "string") return null;
  const truth = (question.least + question.most) / 2;
  const readings = readingsOf(guess, question).sort((a, b) => Math.abs(a - truth) - Math.abs(b - truth));
  return readings.length ? { typed: readings[0], truth } : null;
}

/**
 * @param {string} label the name of a text
 * @param {HTMLElement} words
 * @param {number | null} share the length of its bar, in [0, 1]
 */
function answerLine(label, words, share) {
  const bar = share !== null && made("i", "amount");
  if (bar) bar.style.width = "max(2px, " + share * 55 + "%)";
  return resultPart("div", "answer " + label, [made("dt", "", courseText(label)), resultPart("dd", "", [bar, words])]);
}

/** An answer counts against the run in which it was given: that can have another seed or variant. */
function resultCard(stop, answer) {
  const { question } = answer ? answer.stop : stop;
  const is = answer && question.right ? isRight(answer.stop, answer.guess) : undefined;
  const numbers = is === undefined ? null : numbersOf(answer);
  const scale = numbers && numbers.typed >= 0 && numbers.truth >= 0 && (Math.max(numbers.typed, numbers.truth) || 1);
  const truth = question.right ? pick(question.right) : text("noAnswer", pick(question.trouble || ["", ""]));
  // The tolerance of a number follows it in brackets.
  const [value, ...tolerance] = question.units ? truth.split(/(?= \()/) : [truth];
  const words = resultPart("span", "", [made("b", "", value), made("span", "tolerance", tolerance.join(""))]);
  const lines = [answerLine("itWas", words, scale ? numbers.truth / scale : null)];
  if (is !== undefined) {
    const verdict = is ? "right" : !numbers ? "wrong" : numbers.typed < numbers.truth ? "tooLow" : "tooHigh";
    lines.unshift(answerLine("youSaid", made(is ? "span" : "s", "", wordsOf(answer.stop, answer.guess)), scale ? numbers.typed / scale : null));
    lines[0].append(made("dd", is ? "mark good" : "mark bad", (is ? "✔ " : "✘ ") + courseText(verdict)));
  }
  const late = is !== undefined && answer.wasShown && made("small", "", text("afterwards"));
  const earlier = answer && answer.isEarlier && made("small", "", text("earlierVersion"));
  return resultPart("li", "card", [made("h3", "", pick(question.asks)), resultPart("dl", "", lines), late, earlier]);
}

/** @type {(name: string, className: string, children: (Node | string | false)[]) => HTMLElement} */
const titledPart = (name, className, children) => resultPart("section", className, [made("h2", "", courseText(name)), ...children]);

function answersPart() {
  const questions = firstRun.stops.filter((stop) => stop.question);
  const right = [...given.values()].filter(({ stop, guess }) => stop.question.right && isRight(stop, guess)).length;
  const title = given.size ? courseText("score", right, questions.length) : courseText("results");
  const cards = [...questions.map((stop) => resultCard(stop, given.get(stop.place))),
    ...[...withoutQuestion.values()].map((answer) => resultCard(answer.stop, answer))];
  return cards.length > 0 && resultPart("section", "", [made("h2", "", title), resultPart("ol", "", cards)]);
}

function claimsPart() {
  const items = lesson.claims.map(({ says, verdict, note, figure }) => resultPart("li", "", [
    resultPart("p", "", [pick(says) + " ", made("b", "name", pick(verdict))]),
    ...[note, figure].map((words) => pick(words) && made("p", "aside", pick(words)))]));
  return items.length > 0 && resultPart("details", "claims", [made("summary", "", courseText("claims")), resultPart("ul", "", items)]);
}

function onwardPart() {
  const { next } = lesson, save = made("button", "", courseText("saveAnswers"));
  save.type = "button";
  save.id = "save-answers";
  save.addEventListener("click", saveAnswers);
  const sheet = progress.recall("sheet"), isAssigned = sheet?.predictions?.includes(lesson.name);
  const handsIn = isAssigned ? courseLink("button", courseText("yourAssignment", sheet.assignment), () => startPage({ assignment: "open" })) : save;
  const onward = courseLink("primary", courseText(next ? "nextLesson" : "allLessons"), afterLesson);
  return resultPart("section", "onward", [
    next && made("h2", "", courseText("upNext")), next && made("p", "heading", pick(next.heading)),
    resultPart("p", "row", [onward, next && next.takes]),
    resultPart("p", "row", [firstRun.stops.some((stop) => stop.question) && handsIn, next && courseLink("button", courseText("allLessons"), startPage)])]);
}

function tablePart() {
  const rows = lesson.table.map((cells, row) => resultPart("tr", "", cells.map((words, column) => made(row && column ? "td" : "th", "", pick(words)))));
  return rows.length > 0 && titledPart("allRuns", "runs", [resultPart("table", "", rows)]);
}

function conclusionParts() {
  const tries = lesson.tries.map(({ says, address }, at) => resultPart("li", isTrySeen(at) ? "seen" : "", [
    courseLink("", (isTrySeen(at) ? courseText("seen") + ": " : "") + pick(says), () => progress.link(address, { open: "start" }))]));
  const takeaway = withMarkup("div", "takeaway", lesson.takeaway), reading = lesson.reading.map((item) => withMarkup("li", "", item));
  const exercise = lesson.task && courseLink("", pick(lesson.task), () => startPage({ exercise: lesson.name }));
  return [tablePart(), takeaway && titledPart("takeaway", "", [takeaway]), onwardPart(),
    tries.length > 0 && titledPart("tryThis", "tries", [resultPart("ul", "", tries)]),
    lesson.hasSummary && resultPart("section", "exercise summary", [courseLink("", courseText("summary"), summaryOfLesson)]),
    exercise && titledPart("exercise", "exercise", [exercise]), reading.length > 0 && titledPart("reading", "", [resultPart("ul", "", reading)])];
}

export function showResults() {
  const isAfterTry = lesson.tries.some((_, at) => isTrySeen(at)), after = withMarkup("div", "", ownRun.after);
  const heading = pick(ownRun.heading) || (isAfterTry && courseText("firstRun"));
  const onward = nextRun && titledPart("upNext", "onward", [
    made("p", "heading", pick(nextRun.heading)), resultPart("p", "row", [courseLink("primary", courseText("nextRun"), startOfNextRun)])]);
  element("results").setAttribute("aria-label", courseText("results"));
  element("results").replaceChildren(
    resultPart("div", "", [heading && made("h2", "", heading), answersPart(), after && titledPart("explanation", "", [after]), !nextRun && claimsPart()]),
    resultPart("div", "", nextRun ? [onward] : conclusionParts()));
}

/** @param {boolean} on */
export function openResults(on) {
  if (on === areResultsOpen()) return;
  if (on) {
    showTab("watch");
    closeWhy();
    showDetails(false);
    halt(run.until, stops.length);
    // Answers that come later are marked so in the saved file.
    seenUntil.set(firstRun.fingerprint, firstRun.until);
    if (!nextRun) progress.visit(lesson.name, { isDone: true });
  }
  element("results").hidden = !on;
  document.body.classList.toggle("finished", on);
  showCourse();
  layOut();
  keepWork();
  if (on) element("results").focus();
}
