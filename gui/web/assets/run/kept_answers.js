// Finds the questions of stored answers after the teacher has changed the lesson. The rules are those of sim/course/given_answer.cpp.

import { firstRun } from "./answers.js";
import { given, guesses } from "./quiz.js";

/**
 * @typedef {object} KeptAnswer
 * @property {any} stop The stop as the student saw it, with the true answer. Version 0.1.0 stored no ids.
 * @property {number | string} guess
 * @property {string} run The fingerprint of the run, which the student may have changed.
 * @property {boolean} wasShown
 * @property {string} [page] The fingerprint of the page's own run at that time.
 * @property {number} [when] Unit: milliseconds since 1970.
 * @property {boolean} [isEarlier] The run, the question or the option has changed since.
 */

/** @type {Map<string, KeptAnswer>} by the time and wording of a question that is gone */
export const withoutQuestion = new Map();
/** @type {() => KeptAnswer[]} */
export const allAnswers = () => [...given.values(), ...withoutQuestion.values()];
/** @type {(stop: any) => string} */
export const questionIdOf = (stop) => stop.question.id?.[0] ?? "";
/** @type {(answer: KeptAnswer) => string} */
export const optionIdOf = ({ stop, guess }) => stop.question.offerIds?.[guess]?.[0] ?? "";
/** @type {(stop: any, answer: KeptAnswer) => number} -1 if there is none */
const offerWithId = (stop, answer) => stop.question.offerIds.findIndex((ids) => ids.includes(optionIdOf(answer)));
/** @type {(ids: string[], id: string) => boolean} */
const isWrittenId = ([stored, derived], id) => stored === id && stored !== derived;
/** @type {(stop: any, answer: KeptAnswer) => boolean} */
const hasWording = (stop, answer) => stop.question.asks.includes(answer.stop.question.asks[0]);

/**
 * @param {((stop: any) => boolean)[]} tests
 * @returns {any} the stop that alone passes a test, for the first such test; otherwise undefined
 */
function onlyQuestion(tests) {
  return tests.map((test) => firstRun.stops.filter((stop) => stop.question && test(stop))).find((found) => found.length === 1)?.[0];
}

/**
 * @param {KeptAnswer[]} answers
 * @returns {any[]} the stop of each; undefined if its question is gone
 */
function findQuestions(answers) {
  const certain = answers.map((answer) => onlyQuestion([
    (stop) => isWrittenId(stop.question.id, questionIdOf(answer.stop)),
    (stop) => stop.at === answer.stop.at && hasWording(stop, answer),
    (stop) => stop.question.id.includes(questionIdOf(answer.stop)),
    (stop) => stop.at === answer.stop.at && offerWithId(stop, answer) >= 0]));
  // Without an id, the wording or the time alone must do.
  return answers.map((answer, i) => (certain[i] || questionIdOf(answer.stop) ? certain[i] : onlyQuestion([
    (stop) => !certain.includes(stop) && hasWording(stop, answer), (stop) => !certain.includes(stop) && stop.at === answer.stop.at])));
}

/**
 * @param {any} stop
 * @param {KeptAnswer} answer
 * @returns {number | string | undefined} undefined if the stop no longer offers this answer
 */
function guessAt(stop, answer) {
  const { offers, offerIds } = stop.question;
  if (typeof answer.guess === "string") return offers.length ? undefined : answer.guess;
  const [said] = answer.stop.question.offers[answer.guess];
  return [offerIds.findIndex((ids) => isWrittenId(ids, optionIdOf(answer))), offers.findIndex((offer) => offer.includes(said)),
    offerWithId(stop, answer)].find((place) => place >= 0);
}

/**
 * Adds stored answers to those of the page. Of two answers to a question, the newer one stays. Throws if they are damaged.
 * @param {KeptAnswer[]} answers
 * @param {string} page the fingerprint of the page that stored them
 */
export function takeAnswers(answers, page) {
  findQuestions(answers).forEach((stop, i) => {
    const answer = { page, when: 0, ...answers[i], stop: { ...answers[i].stop, place: stop ? stop.place : -1 }, isEarlier: true };
    if (!stop) withoutQuestion.set(JSON.stringify([answer.stop.at, answer.stop.question.asks]), answer);
    if (!stop || given.get(stop.place)?.when >= answer.when) return;
    const guess = answer.page === firstRun.fingerprint ? guessAt(stop, answer) : undefined;
    answer.isEarlier = guess === undefined;
    if (answer.isEarlier) guesses.delete(stop.place);
    else guesses.set(stop.place, guess);
    given.set(stop.place, !answer.isEarlier && answer.run === firstRun.fingerprint ? { ...answer, stop, guess } : answer);
  });
}
