// The tab Build: the systems to begin with, the edits, and the ending with every strategy.

import { element, made, renew } from "../shared/elements.js";
import { pick, text } from "./data.js";
import { showForm } from "./form.js";
import { buttonFor } from "./lists.js";
import { change, complain, live, prepare } from "./live.js";
import { isQuestionOpen } from "./outcome.js";
import { chooseSpeed, halt, layOut } from "./run_page.js";
import { showDifference, untouched } from "./setup.js";
import { ask, batchEngine } from "./simulator.js";
import { spoken } from "./story.js";
import { isBuilding } from "./tabs.js";
import { gesture, SELECT_TOOL, showTools } from "./tools.js";
/** @typedef {import("./live.js").Made} Made */
/** @typedef {import("./simulator.js").Both} Both */

export const building = {
  /** @type {Made} The run whose endings were asked for last. */
  asked: null,
  /** @type {any} */
  endings: null,
  /** @type {any} The track "if it ends here". */
  lengths: null,
  /** The step that this track is about. */
  step: 0,
  /** @type {Both | null} What the last edit has to say. */
  notice: null,
  /** @type {Both | null} Set for the run behind a cell, whose scenario fits only its own fault. */
  caution: null,
  isDragging: false,
};

/**
 * Shows a notice above the scene. Without one, that line has the run's warning or a hint.
 * @param {Both | null} notice
 * @param {() => void} [keepBoth]
 */
export function tell(notice, keepBoth) {
  building.notice = notice;
  if (document.activeElement === element("keep-both")) element("picks").firstChild.focus();
  Object.assign(element("keep-both"), { hidden: !keepBoth, onclick: keepBoth });
  showNotice();
}

const cautionHere = () => (live.now.file === live.first.file ? building.caution : null);

function showNotice() {
  const [notice, warning] = [building.notice, cautionHere() ?? live.timeline?.warning].map((words) => (words ? pick(words) : ""));
  const hint = gesture.tool !== SELECT_TOOL ? "pressNode" : gesture.chosen.size ? "pressTool" : warning ? "" : "howToCut";
  element("kept").replaceChildren(notice || (hint && text(hint)), " ", made("span", "bad", warning));
}

/**
 * The simulator edits the scenario, with all earlier changes in it.
 * @param {Record<string, any>} edit see gui/web/live/live_run_build.hpp
 * @param {Made} [from] default: the present scenario
 * @returns {Promise<boolean>} whether there is another run now
 */
export async function build(edit, from) {
  /** @type {any} */
  let answer;
  const isBuilt = await change(async (before) => {
    from ??= before;
    answer = await ask({ ask: "build", ...from, ...edit });
    complain(answer.problems || answer.trouble);
    return answer.text ? { ...untouched, file: edit.recipe ? JSON.parse(answer.text).name + ".json" : before.file, text: answer.text } : null;
  });
  if (!isBuilt) return false;
  tell(answer.notice, answer.replaces ? () => build({ ...edit, keeps: true }, from) : undefined);
  if (edit.recipe) chooseSpeed();
  if (edit.recipe || edit.verb) halt(answer.at);
  return true;
}

export async function showBuilder() {
  if (!isBuilding() || !(await prepare())) return;
  const focused = /** @type {HTMLButtonElement} */ (document.activeElement);
  element("undo").disabled = !live.past.length;
  element("redo").disabled = !live.future.length;
  if (focused.disabled) element("build").focus();
  element("recipes").hidden = gesture.chosen.size > 0;
  renew(element("recipes"), live.setup.build.recipes.map(([recipe, title, icon, isUsed]) =>
    Object.assign(buttonFor(icon, pick(title), () => build({ recipe }), isUsed > 0), { name: recipe })));
  showTools();
  showNotice();
  showDifference();
  const form = showForm();
  runEndings();
  showEndings();
  layOut();
  await form;
}

/** The rows of the time bar. One is kept free for the slow track, so that the scene does not move. */
export function builtRows() {
  const MOST_ROWS = 8, { steps: own, effects } = live.timeline;
  const others = [building.lengths ?? { name: ["", ""], bars: [] }, ...effects];
  return [...own.map((track) => ({ ...track, kind: "fault" })), ...others.map((track) => ({ ...track, kind: "wrong" }))].slice(0, MOST_ROWS);
}

/** @param {{name: string, label: Both, chosen: number, brief: Both, detail: Both, tone: string, running: number[]}} ending */
function endingRow({ name, label, chosen, brief, detail, tone, running }) {
  const MOST_DOTS = 9, button = buttonFor("ending", "", () => build({ alternative: name }), chosen === 1);
  const dots = made("small", "", running.length <= MOST_DOTS ? running.map((runs) => (runs ? "●" : "○")).join("") : "");
  dots.title = text("dots");
  button.append(made("b", "", pick(label)), made("span", "tone-" + tone, pick(brief)), made("small", "", spoken(pick(detail))), dots);
  return button;
}

function showEndings() {
  const endings = isQuestionOpen() ? null : building.endings, isBusy = element("ending-rows").hasAttribute("aria-busy");
  element("endings").hidden = endings?.rows.length === 0;
  element("ending-setting").textContent = isQuestionOpen() ? text("outcomeLater") : isBusy || !endings ? text("running") : text("oneRunEach", endings.setting);
  renew(element("ending-rows"), endings ? endings.rows.map(endingRow) : []);
  element("ending-caveat").textContent = endings && !isBusy ? pick(endings.caveat) : "";
}

async function runEndings() {
  const { now } = live;
  if (building.asked === now) return;
  Object.assign(building, { asked: isQuestionOpen() ? null : now, lengths: null });
  batchEngine.cancel();
  if (!building.asked) return;
  element("ending-rows").setAttribute("aria-busy", "true");
  const endings = await batchEngine.ask({ ask: "endings", ...now });
  if (building.asked !== now) return;
  if (!endings.rows) return (building.asked = null), complain(endings.trouble);
  building.endings = endings;
  element("ending-rows").removeAttribute("aria-busy");
  showEndings();
  const faultBars = live.timeline.steps.flatMap(({ bars }) => bars).filter(({ tone }) => tone === "harm");
  const bar = faultBars.find(({ step }) => step === building.step) ?? faultBars[0];
  const lengths = bar && !cautionHere() ? await batchEngine.ask({ ask: "lengths", ...now, step: bar.step }) : {};
  if (building.asked !== now) return;
  if (lengths.isStopped) building.asked = null;
  building.lengths = lengths.bars?.length ? lengths : null;
  layOut();
}
