// The line above the time bar that says how the whole run ends.

import { element, made } from "../shared/elements.js";
import { showBuilder } from "./build.js";
import { pick, run, stops, text } from "./data.js";
import { isLive } from "./live.js";
import { isShown, seenUntil } from "./quiz.js";
import { later } from "./run_page.js";
import { sentence } from "./story.js";
/** @typedef {import("./simulator.js").Both} Both */

/** The result, the future of the time bar and the strategies would answer such a question. */
export const isQuestionOpen = () => stops.some((stop) => stop.question?.right && !hasSeenAll() && !isShown(stop, seenUntil.get(run.fingerprint) ?? 0));
const hasSeenAll = () => seenUntil.get(run.fingerprint) >= run.until;

/** Answers that come later are marked as given afterwards. */
export function revealOutcome() {
  seenUntil.set(run.fingerprint, run.until);
  later();
}

/** @type {(words: string) => string} */
export const capitalised = (words) => words.charAt(0).toUpperCase() + words.slice(1);

/**
 * @param {{lead: Both, rest: Both, isBad: number}} result
 * @returns {(HTMLElement | string)[]}
 */
export function resultWords({ lead, rest, isBad }) {
  const first = made("b", isBad ? "bad" : "");
  first.append(sentence("", capitalised(pick(lead)) + "."));
  return pick(rest) ? [first, " ", sentence("", capitalised(pick(rest)) + ".")] : [first];
}

export function showOutcome() {
  const hides = isQuestionOpen();
  element("whole-run").hidden = !run.result;
  // A lesson may contain a mistake on purpose.
  element("warning").textContent = run.result && !stops.length ? pick(run.result.warning) : "";
  element("warning").hidden = !element("warning").textContent;
  element("show-outcome").hidden = !hides;
  const others = hides || !run.result ? [] : run.result.others;
  element("other-results").hidden = !others.length;
  element("other-results").lastElementChild.replaceChildren(...others.map((/** @type {Both} */ fact) => {
    const item = made("li");
    item.append(sentence("", capitalised(pick(fact)) + "."));
    return item;
  }));
  element("why").hidden = hides || !isLive() || !run.result?.hasReason;
  element("outcome").replaceChildren(...(hides || !run.result ? [made("span", "dim", text("outcomeLater"))] : resultWords(run.result)));
}

export function followOutcome() {
  if (element("show-outcome").hidden !== isQuestionOpen()) return;
  showOutcome();
  showBuilder();
}
