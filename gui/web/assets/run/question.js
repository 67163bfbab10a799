// What is to be seen where the run stands, and the question that is asked there.

import { element, made } from "../shared/elements.js";
import { firstRun, keepAnswers, recallAnswers, saveAnswers } from "./answers.js";
import { pick, run, shortTime, stops, text } from "./data.js";
import { course } from "./lesson_page.js";
import { showTables } from "./lists.js";
import { given, guesses, isRight, isShown, revealed, seenUntil, verdictOn, wordsOf } from "./quiz.js";
import { draw, layOut, stopsReached } from "./run_page.js";

const answerField = element("number");
/// The stop whose question is on the page.
let asked = null;
/// What was typed last, if it answers nothing: an earlier answer stays.
let refused = "";

export const stopHere = () => stops[stopsReached() - 1];

export function showQuestion(stop) {
  asked = stop;
  refused = "";
  element("question").hidden = !stops.length;
  const { question, tables } = stop || { tables: [] };
  const says = stop ? pick(stop.says) : stops.length ? text("firstStop", shortTime(stops[0].at)) : "";
  element("seen").textContent = says;
  element("seen").hidden = !says;
  element("answers").hidden = !question;
  element("asks").textContent = question ? pick(question.asks) : "";
  element("offers").replaceChildren(...(question ? question.offers : []).map((offer, i) => {
    const button = made("button", "offer", pick(offer));
    button.type = "button";
    button.addEventListener("click", () => answer(i));
    return button;
  }));
  element("typed").hidden = !question || question.offers.length > 0;
  const guess = stop && guesses.get(stop.place);
  answerField.value = typeof guess === "string" ? guess : "";
  answerField.placeholder = text("numberHint");
  element("unit").textContent = question?.unit ?? "";
  showTables(tables);
  // If not all of it fits, the facts come first.
  if (stop) for (const id of ["question", "seen"]) bringIntoSight(element(id));
}

/// On a phone all words scroll together. Among the details the reader is somewhere else.
function bringIntoSight(e) {
  if (document.body.classList.contains("lesson")) e.scrollIntoView({ block: "nearest" });
}

function answer(guess) {
  if (guess === "") return;
  refused = asked.question.right && isRight(asked, guess) === undefined ? guess : "";
  if (refused) return draw();
  guesses.set(asked.place, guess);
  const { shown } = asked.question;
  const wasShown = revealed.has(asked.place) || (shown > asked.at && seenUntil.get(run.fingerprint) >= shown);
  given.set(asked.place, { stop: asked, guess, run: run.fingerprint, wasShown, page: firstRun.fingerprint, when: Date.now() });
  keepAnswers();
  draw();
}

/// What can be said of the question on the page at a time.
function resultAt(stop, t) {
  const { question } = stop, guess = guesses.get(stop.place);
  if (question.trouble) return { says: text("noAnswer", pick(question.trouble)) };
  if (!question.right) return { says: "" };
  const isKnown = isShown(stop, t);
  const verdict = guess === undefined ? { says: isKnown ? text("rightIs", pick(question.right)) : "" }
    : isKnown ? verdictOn(stop) : { says: text("youSaid", wordsOf(stop, guess)) };
  return refused ? { says: [text("noNumber", refused), verdict.says].filter((part) => part).join(". ") } : verdict;
}

/// The verdicts on the answers before this question, as far as the run has shown them: the last two, at the end all.
function earlierAt(stop, t) {
  const isJudged = (before) => guesses.has(before.place) && isRight(before, guesses.get(before.place)) !== undefined;
  // A teacher asks the room and clicks on no answer.
  const told = stops.filter((before) => before.place < stop.place && before.question && before.question.right &&
    before.question.shown <= t && (isJudged(before) || t >= run.until));
  const verdicts = told.slice(t >= run.until ? 0 : -2).map((before) =>
    [before, isJudged(before) ? verdictOn(before) : { says: text("rightIs", pick(before.question.right)), is: "" }]);
  const last = verdicts.length ? verdicts[verdicts.length - 1][1].is : "";
  return { says: verdicts.map(([before, verdict]) => "• " + pick(before.question.asks) + " " + verdict.says).join("\n"),
    is: verdicts.every(([, verdict]) => verdict.is === last) ? last : "" };
}

/**
 * @param {string} id
 * @param {{says: string, is?: string}} verdict
 */
function put(id, { says, is }) {
  const e = element(id);
  e.className = is || "";
  // A text that stays is not said again.
  if (e.textContent === says) return;
  e.textContent = says;
  if (says) bringIntoSight(e);
}

export function followQuestion(t) {
  const stop = stopHere();
  const isAsking = Boolean(course && stop?.question) && t <= stop.at;
  if (document.body.classList.contains("asking") !== isAsking) {
    document.body.classList.toggle("asking", isAsking);
    requestAnimationFrame(() => layOut());
  }
  if (stop !== asked) showQuestion(stop);
  element("earlier").hidden = element("result").hidden = !stop;
  element("hand-in").hidden = !given.size && !revealed.size;
  if (!stop) return;
  put("result", stop.question ? resultAt(stop, t) : { says: "", is: "" });
  // Last, so that it is in sight where both are new: the reader has answered that one.
  put("earlier", earlierAt(stop, t));
  if (!stop.question) return;
  const guess = guesses.get(stop.place);
  [...element("offers").children].forEach((offer, i) => offer.setAttribute("aria-pressed", String(i === guess)));
  element("reveal").hidden = !stop.question.right || isShown(stop, t);
}

export function beginQuestion() {
  if (!course) recallAnswers();
  element("hand-in").addEventListener("click", saveAnswers);
  element("typed").addEventListener("submit", (event) => {
    event.preventDefault();
    answer(answerField.value.trim());
    // What is typed next mends what was refused. Else Space plays on.
    if (refused) answerField.select();
    else answerField.blur();
  });
  element("reveal").addEventListener("click", () => {
    revealed.add(asked.place);
    draw();
  });
}
