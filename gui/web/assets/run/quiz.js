// What was answered, and whether it is right.

import { pick, text } from "./data.js";

/// By the stop's place in the lesson, so that they outlive a change of the run: the position of what was chosen, or the
/// number as it was typed.
export const guesses = new Map();
export const revealed = new Set();
/// By the same, for whoever corrects them: the run and its question, and whether the answer was in sight already.
export const given = new Map();
/// By run, how far it was seen.
export const seenUntil = new Map();

/**
 * Reads "1 200", "3,5 %", "2 min 30 s" or "1:30", with the grammar of sim/report/typed_answer.cpp.
 * @param {string} typed without a sign
 * @param {string} mark the decimal mark
 * @param {Map<string, number>} units
 * @returns {number} in the base unit; NaN if the text is not one number
 */
function readNumber(typed, mark, units) {
  const group = mark === "." ? "[, ']" : "[. ']";
  const number = `(?:(?:[1-9]\\d{0,2}(?:${group}\\d{3}(?!\\d))+|\\d+)(?:[${mark}]\\d*)?|[${mark}]\\d+)(?:e[+-]?\\d\\d?)?`;
  const valueOf = (/** @type {string} */ digits) => Number(digits.replace(new RegExp(group, "g"), "").replace(",", "."));
  const clock = typed.match(`^(?:(\\d+):)?(\\d+):(${number})$`);
  if (clock) return ((Number(clock[1] || 0) * 60 + Number(clock[2])) * 60 + valueOf(clock[3])) * units.get("s");
  const pieces = [...typed.matchAll(new RegExp(`(${number})(\\D*)`, "gy"))];
  const words = pieces.map((piece) => piece[2].trim()), factors = words.map((word) => units.get(word));
  // Only a time has several pieces, and their units get smaller.
  const isTime = units.has("min") && words.every((word, i) => word && (i === 0 || factors[i] < factors[i - 1]));
  if (!pieces.length || (pieces.length > 1 && !isTime)) return NaN;
  return pieces.reduce((sum, piece, i) => sum + valueOf(piece[1]) * factors[i], 0);
}

/**
 * "6.200" is six thousand in Spain and about six in England. Either may be right, but a count has no decimals.
 * @param {string} guess
 * @param {{units?: Record<string, number>, bare?: string}} question version 0.1.0 stored `bare`, and units with capitals
 * @returns {number[]}
 */
export function readingsOf(guess, { units: written = {}, bare = "" }) {
  const units = new Map(Object.entries({ "": written[bare] || 1, ...written }).map(([word, factor]) => [word.toLowerCase(), factor]));
  const plain = guess.replace(/[A-Z]/g, (letter) => letter.toLowerCase()).replace(/[\t\u00a0\u2009\u202f]/g, " ")
    .replace(/\u2019/g, "'").replace(/\u2212/g, "-").trim();
  const unsigned = plain.replace(units.has("$") ? /^[+-]?(\$ *)?/ : /^[+-]?/, "");
  const sizes = [".", ","].map((mark) => Math.round(readNumber(unsigned, mark, units))).filter((size) => size < 9e18).sort((a, b) => a - b);
  return [...new Set(sizes)].slice(units.size === 1 ? -1 : 0).map((size) => (plain.startsWith("-") ? -size : size));
}

/// Nothing if it is no answer to what is asked.
export function isRight({ question }, guess) {
  if (typeof guess === "number") return guess === question.offer;
  const values = readingsOf(guess, question);
  return values.length ? values.some((value) => question.least <= value && value <= question.most) : undefined;
}

/// The run shows the answer from a time on. What can be seen at once is asked all the same.
export function isShown(stop, t) {
  const { shown } = stop.question;
  return revealed.has(stop.place) || t > shown || (t === shown && (shown > stop.at || guesses.has(stop.place)));
}

export function wordsOf(stop, guess) {
  return typeof guess === "number" ? pick(stop.question.offers[guess]) : guess;
}

/// A sentence on an answer, and whether it is right.
export function verdictOn(stop) {
  const guess = guesses.get(stop.place), right = pick(stop.question.right);
  return isRight(stop, guess) ? { says: text("right", right), is: "good" }
    : { says: text("wrong", wordsOf(stop, guess), right), is: "bad" };
}
