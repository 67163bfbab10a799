// What was answered, as a table to hand in.

import { offerAnswers } from "../shared/answer_file.js";
import { pick, run, shortTime, text } from "./data.js";
import { allAnswers, optionIdOf, questionIdOf, takeAnswers, withoutQuestion } from "./kept_answers.js";
import { course, keepWork, lesson, ownRun, progress } from "./lesson_page.js";
import { given, isRight, revealed, seenUntil, wordsOf } from "./quiz.js";

/// What the run has not shown yet is not told by the file either.
function verdictInFile({ stop, guess, run: of, wasShown, isEarlier }) {
  const { right, shown } = stop.question;
  const known = right && (revealed.has(stop.place) || (seenUntil.get(of) ?? -1) >= shown);
  const is = known ? isRight(stop, guess) : undefined, earlier = isEarlier ? text("earlierVersion") : "";
  if (is === undefined) return [earlier, ""];
  const remarks = [wasShown && text("afterwards"), earlier].filter(Boolean).map((remark) => " (" + remark + ")");
  return [text(is ? "isRight" : "isWrong") + remarks.join(""), pick(right)];
}

/** For offerAnswers(). In a course every row names its run, because one file can have several runs of a scenario. */
export function answersTable() {
  const begin = (stop) => [firstRun.scenario, shortTime(stop.at), pick(stop.question.asks)];
  const answered = (answer) => [...begin(answer.stop), wordsOf(answer.stop, answer.guess), ...verdictInFile(answer), answer.run,
    questionIdOf(answer.stop), optionIdOf(answer)];
  const rows = firstRun.stops.filter((stop) => stop.question).map((stop) => (given.has(stop.place) ? answered(given.get(stop.place))
    : [...begin(stop), "", text(revealed.has(stop.place) ? "lookedUp" : "unanswered"), "", course ? firstRun.fingerprint : "", questionIdOf(stop), ""]));
  const head = ["who", "scenario", "askedAt", "questionWord", "yourAnswer", "verdict", "rightAnswer", "run", "questionId", "optionId"];
  return { head: head.map((name) => text(name)), rows: [...rows, ...[...withoutQuestion.values()].map(answered)] };
}

export function saveAnswers() {
  const who = prompt(text("yourName"), "");
  if (who === null) return;
  const { head, rows } = answersTable();
  const ofRun = (/** @type {any} */ one) => (one === ownRun ? rows : progress.recall(JSON.stringify([lesson.name, one.id || 0]))?.table?.rows ?? []);
  offerAnswers(run.scenario + " " + text("answersFile"), who, { head, rows: course && !lesson.tryNumber ? lesson.runs.flatMap(ofRun) : rows });
}

/// A page that is loaded again has its answers, where the browser keeps them for as long as its window is open.
/// A course keeps them longer: see lesson_page.js.
const answersKey = () => "netsplit " + run.scenario + " " + firstRun.fingerprint;
export const firstRun = run;

export function keepAnswers() {
  if (course) return keepWork();
  try {
    sessionStorage.setItem(answersKey(), JSON.stringify(allAnswers()));
  } catch {
    // It keeps nothing for pages from a disk, or for nobody.
  }
}

export function recallAnswers() {
  try {
    takeAnswers(JSON.parse(sessionStorage.getItem(answersKey()) || "[]"), firstRun.fingerprint);
  } catch {
    // The same.
  }
}
