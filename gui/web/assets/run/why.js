// Plays the simulator's explanation of the result, an event, a fault or an expectation, step by step.

import { all, element, made, renew } from "../shared/elements.js";
import { happened, pick, run, shortTime, text, Traffic } from "./data.js";
import { buttonFor } from "./lists.js";
import { complain, inTurn, isLive, prepare } from "./live.js";
import { rivalScene } from "./map.js";
import { capitalised, resultWords } from "./outcome.js";
import { openPicture } from "./pictures.js";
import { resultPart } from "./results.js";
import { halt, layOut, play, state, step } from "./run_page.js";
import { ask } from "./simulator.js";
import { lineAt, sentence, spoken } from "./story.js";
import { showTab } from "./tabs.js";
/** @typedef {import("./simulator.js").Both} Both */

/** @typedef {{at: number, says: Both, highlighted?: number, nodes: number[], ways: number[][]}} AnswerStep */
/** @typedef {{line?: number, expected?: number, result?: boolean}} Subject */

export const why = {
  /** @type {Subject | null} Null while the story is shown. */
  subject: null,
  /** @type {Both} */
  title: ["", ""],
  /** @type {any} */
  answer: null,
  /** @type {AnswerStep[]} */
  steps: [],
  step: 0,
  /** @type {any} The result of the run with the remedy, while both runs are shown. */
  rival: null,
};

/** The scene is dimmed only while the playhead stands at the step. */
export const stepHere = () => (why.steps[why.step]?.at === state.t ? why.steps[why.step] : undefined);

/** @param {number} step does nothing if there is no such step */
export function goToStep(step) {
  if (!why.steps[step]) return;
  why.step = step;
  markStep();
  halt(why.steps[step].at);
  if (step > 0) all("#why-steps li")[step].scrollIntoView({ block: "nearest" });
  else element("why-answer").scrollTop = 0;
}

function markStep() {
  all("#why-steps li").forEach((item, i) => (i === why.step ? item.setAttribute("aria-current", "step") : item.removeAttribute("aria-current")));
}

/** @returns {HTMLElement} */
function stepsBlock() {
  const list = resultPart("ol", "", why.steps.map(({ at, says, highlighted }, i) => {
    const button = buttonFor("", "", () => goToStep(i));
    button.append(made("b", "numeral", String(i + 1)), resultPart("span", "", [made("small", "", shortTime(at)), sentence("says", pick(says))]));
    return resultPart("li", highlighted ? "highlighted" : "", [button]);
  }));
  const [back, on] = [-1, 1].map((by) => Object.assign(buttonFor("quiet icon-right" + (by < 0 ? " mirrored" : ""), "", () => step(by)), { title: text(by < 0 ? "before" : "next") }));
  return Object.assign(resultPart("div", "", [back, list, on]), { id: "why-steps" });
}

/**
 * Lays out the lines of an explanation. Events and differences become rows of tables.
 * @param {[string, ...Both[]][]} lines kind, time, text and cells of each
 * @returns {HTMLElement[]}
 */
function explanationBlocks(lines) {
  /** @type {HTMLElement[]} */
  const blocks = [];
  for (const [position, [kind, time, says, ...cells]] of lines.entries()) {
    if (kind === "details") {
      const rest = made("details", "why-details");
      rest.append(made("summary", "", pick(says)), ...explanationBlocks(lines.slice(position + 1)));
      return [...blocks, rest];
    }
    if (kind === "step") {
      if (lines[position + 1]?.[0] !== "step") blocks.push(stepsBlock());
      continue;
    }
    if (!["event", "remark", "occurrence", "part", "difference"].includes(kind)) {
      blocks.push(made("p", `why-${kind}`));
      blocks[blocks.length - 1].append(sentence("", pick(says)));
      continue;
    }
    const last = blocks[blocks.length - 1];
    const table = last instanceof HTMLTableElement ? last : document.createElement("table");
    if (table !== last) blocks.push(table);
    table.className = cells.length ? "why-differences" : "why-events";
    const row = table.insertRow();
    for (const cell of cells.length ? [says, ...cells] : [time, says]) row.insertCell().append(sentence("", pick(cell)));
  }
  return blocks;
}

export function showWhy() {
  element("reasons").hidden = !why.subject;
  document.body.classList.toggle("two-runs", Boolean(why.rival));
  if (!why.subject) return;
  const { lines = [], remedy, tried } = why.answer ?? { tried: 0 };
  // The title has the heading of the result.
  const shown = lines.filter((/** @type {any} */ _, /** @type {number} */ i) => !remedy?.lines.includes(i) && !(i === 0 && why.subject.result && !run.result.isExpectation));
  element("why-subject").replaceChildren(text("why") + " ", sentence("", capitalised(pick(why.title))));
  const wasOpen = all("#why-answer details[open]").length > 0;
  const onward = resultPart("p", "row", [buttonFor("", text("diagram"), () => openPicture("diagram")),
    why.subject.result && buttonFor("", text("endings"), () => showTab("build"))]);
  renew(element("why-answer"), [...explanationBlocks(shown), tried === undefined ? onward : made("p", "tried", text("tried", tried))]);
  for (const details of all("#why-answer details")) details.toggleAttribute("open", wasOpen);
  markStep();
  element("remedy").hidden = !remedy;
  if (!remedy) return;
  element("remedy-says").replaceChildren(sentence("", pick(remedy.says)));
  element("remedy-price").replaceChildren(sentence("", pick(remedy.price)));
  element("side-by-side").textContent = text(why.rival ? "oneRun" : "bothRuns");
  if (!why.rival) return;
  element("own-title").replaceChildren(made("b", "", text("thisRun")), resultPart("small", "", resultWords(run.result)));
  element("rival-title").replaceChildren(made("b", "", spoken(pick(remedy.says))), resultPart("small", "", resultWords(why.rival)));
}

/**
 * Shows the first answer at once, and then improves it. Another subject cancels the work.
 * @param {Subject} subject
 * @param {Both} title
 */
export async function askWhy(subject, title) {
  showTab("watch");
  closeWhy();
  play(false);
  Object.assign(why, { subject, title });
  showWhy();
  element("reasons").focus();
  element("reasons").parentElement.scrollTop = 0;
  if (!(await inTurn(prepare))) return closeWhy();
  for (let tries = false; why.subject === subject; tries = true) {
    const answer = await ask({ ask: "why", ...subject, tries });
    if (why.subject !== subject) return;
    if (!answer.lines) return complain(answer.problems || answer.trouble), closeWhy();
    const hasOtherSteps = JSON.stringify(answer.steps) !== JSON.stringify(why.steps);
    Object.assign(why, { answer, steps: answer.steps });
    showWhy();
    if (hasOtherSteps) layOut(), goToStep(0);
    if (answer.tried === undefined) return;
  }
}

export function askWhyLine() {
  const line = lineAt(state.t);
  if (line >= 0 && isLive()) askWhy({ line }, happened[line].says);
}

export function closeWhy() {
  if (!why.subject) return;
  const opener = element(why.subject.result ? "why" : "why-line"), hadFocus = element("reasons").contains(document.activeElement);
  Object.assign(why, { subject: null, answer: null, steps: [], step: 0, rival: null });
  rivalScene.data = null;
  showWhy();
  layOut();
  if (hadFocus) opener.focus();
}

/** Shows the run with the remedy beside this one, or takes it away. */
export async function toggleRival() {
  const { answer } = why;
  const other = why.rival ? {} : await ask({ ask: "rival", sets: answer.remedy.sets });
  if (why.answer !== answer) return;
  complain(other.problems || other.trouble);
  why.rival = other.run?.result;
  Object.assign(rivalScene, { data: other.run?.scenes, traffic: other.run && new Traffic(other.run) });
  showWhy();
  layOut();
  element("scenes").scrollIntoView({ block: "nearest" });
}
