// The tab Compare: one setting with several values, over many seeds.

import { element, made, renew } from "../shared/elements.js";
import { build } from "./build.js";
import { themedPicture } from "./chart.js";
import { pick, text } from "./data.js";
import { buttonFor } from "./lists.js";
import { complain, live } from "./live.js";
import { capitalised, revealOutcome } from "./outcome.js";
import { savePicture } from "./pictures.js";
import { resultPart } from "./results.js";
import { ask, batchEngine } from "./simulator.js";
import { spoken } from "./story.js";
import { makeStudyRuns } from "./study_runs.js";
import { showTab } from "./tabs.js";
/** @typedef {import("./live.js").Made} Made */

const study = {
  /** @type {Made} The scenario of `settings`. */
  of: null,
  /** @type {any[]} */
  settings: [],
  /** @type {any} The last answer, with the `setting` and the scenario that it is `of`. */
  result: null,
  /** The name of the column that the chart shows. Default: the first. */
  column: "",
};

const chosenSetting = () => study.settings.find(({ name }) => name === element("study-setting").value);
const chosenColumn = () => study.result.columns.find(({ name }) => name === study.column) ?? study.result.columns[0];

/** @param {boolean} isNew */
function showSetting(isNew) {
  const { help, present, values } = chosenSetting();
  element("study-help").textContent = [capitalised(pick(help)), present && text("present", present)].filter(Boolean).join(". ");
  if (isNew) element("study-values").value = values;
}

export async function showStudy() {
  if (document.body.dataset.tab !== "compare") return;
  const { now } = live, list = element("study-setting"), before = list.value;
  if (study.of !== now) {
    const { settings, problems, trouble } = await ask({ ask: "settings", ...now });
    if (!settings) return complain(problems || trouble);
    Object.assign(study, { of: now, settings });
  }
  /** @type {Map<string, HTMLElement>} */
  const groups = new Map();
  for (const { name, group, label, isMain } of study.settings) {
    if (!groups.has(pick(group))) groups.set(pick(group), Object.assign(made("optgroup"), { label: spoken(pick(group)) }));
    groups.get(pick(group)).append(new Option(spoken(pick(label)), name, isMain > 0, isMain > 0));
  }
  list.replaceChildren(...groups.values());
  if (study.settings.some(({ name }) => name === before)) list.value = before;
  showSetting(list.value !== before);
  if (study.result && study.result.of !== now) {
    batchEngine.cancel();
    study.result = null;
    element("study-status").textContent = "";
  }
  showStudyResult();
}

/** @param {string} value */
async function watchValue(value) {
  const { result } = study;
  showTab("watch");
  // The table stays true, because the scenario changes only in the compared setting.
  if (await build({ setting: result.setting.name, value })) result.of = live.now;
}

function showStudyResult() {
  element("study-result").hidden = !study.result?.columns.length;
  if (element("study-result").hidden) return;
  const { columns, values, setting } = study.result, shown = chosenColumn();
  const heads = columns.map((column) => resultPart("th", "", [buttonFor("quiet", pick(column.title), () => {
    study.column = column.name;
    showStudyResult();
  }, column === shown)]));
  renew(element("study-table"), [resultPart("thead", "", [resultPart("tr", "", [made("th", "", spoken(pick(setting.label))), ...heads])]),
    resultPart("tbody", "", values.map((value, row) => resultPart("tr", "", [
      resultPart("th", "", [buttonFor("quiet icon-play", value, () => watchValue(value))]), ...columns.map(({ cells }) => made("td", "", pick(cells[row])))])))]);
  element("study-finding").textContent = capitalised(pick(shown.chart.says));
  element("study-chart").replaceChildren(themedPicture(shown.chart, text("chart")));
}

async function runStudy() {
  const of = live.now, setting = chosenSetting(), status = element("study-status");
  const showBusy = (/** @type {boolean} */ on) => ((element("study-stop").hidden = !on), (element("study-run").disabled = on));
  revealOutcome();
  showBusy(true);
  study.result = null;
  showStudyResult();
  status.textContent = text("running");
  const values = element("study-values").value.trim().replace(/,?\s*\n\s*/g, ", ");
  const answer = await makeStudyRuns({ ...of, setting: setting.name, values, seeds: element("study-seeds").value }, (table) => {
    study.result = { ...table, of, setting };
    status.textContent = text("runsDone", table.done, table.total);
    showStudyResult();
  });
  showBusy(false);
  if (answer.problems || answer.trouble) status.replaceChildren(made("b", "bad", pick(answer.problems || answer.trouble)));
  else if (answer.isStopped) status.prepend(text("stopped") + " ");
  else if (!answer.columns.length) status.textContent = text("nothingMeasured");
}

export function beginStudy() {
  element("study-setting").addEventListener("change", () => showSetting(true));
  element("study-stop").addEventListener("click", () => batchEngine.cancel());
  element("study-form").addEventListener("submit", (event) => {
    event.preventDefault();
    runStudy();
  });
  for (const format of ["svg", "png"]) element("study-" + format).addEventListener("click", () => savePicture(chosenColumn().chart, "comparison", format));
}
