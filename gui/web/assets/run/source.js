// The editor for the scenario's text, and files that the user opens or drops.

import { numberLines } from "../shared/editor.js";
import { element } from "../shared/elements.js";
import { textOfFile } from "../shared/files.js";
import { showOpened } from "./address.js";
import { fill, run } from "./data.js";
import { change, complain, inTurn, live, runAgain } from "./live.js";
import { untouched } from "./setup.js";

/** Unit: megabytes. */
const LARGEST_SCENARIO = 8;

/**
 * Opens the editor, at the line of the last error if there is one.
 * @param {string} file
 */
export function editFile(file) {
  const LINES_ABOVE = 5, field = element("text"), lines = field.value.split("\n"), line = live.wrongLine;
  element("text-name").textContent = file;
  element("source").showModal();
  numberLines(field);
  field.focus();
  const begin = lines.slice(0, Math.max(line - 1, 0)).reduce((sum, one) => sum + one.length + 1, 0);
  field.setSelectionRange(begin, begin + (lines[line - 1] ?? "").length);
  field.scrollTo(0, (field.scrollHeight * (line - LINES_ABOVE)) / lines.length);
}

/** @param {string} file */
async function runText(file) {
  const written = { ...untouched, file, text: element("text").value }, isFirst = document.body.classList.contains("opening");
  const isOther = isFirst || file !== live.now.file;
  element("source").close();
  if (isFirst) live.first = written;
  if (!(await (isFirst ? inTurn(() => runAgain(written)) : change(() => written)))) return element("complaint").hidden && !isFirst ? undefined : editFile(file);
  if (isOther) showOpened(0);
}

/** @param {File} [file] */
async function takeFile(file) {
  if (!file) return;
  if (file.size > LARGEST_SCENARIO * 1e6) return complain(run.texts.tooLarge.map((words) => fill(words, [LARGEST_SCENARIO])));
  const { content, badLine } = await textOfFile(file);
  if (badLine) return complain(run.texts.notText.map((words) => fill(words, [file.name, badLine])));
  if (!content.includes("{")) return complain(run.texts.noScenario.map((words) => fill(words, [file.name])));
  element("text").value = content;
  await runText(file.name);
}

export function beginSource() {
  element("text").addEventListener("input", () => numberLines(element("text")));
  element("run-text").addEventListener("click", () => runText(element("text-name").textContent));
  element("edit-text").addEventListener("click", () => editFile(live.wrongLine ? element("text-name").textContent : live.now.file));
  element("open-file").addEventListener("click", () => element("file").click());
  element("file").addEventListener("change", ({ target }) => takeFile(target.files[0]).then(() => (target.value = "")));
  document.addEventListener("dragover", (event) => event.preventDefault());
  document.addEventListener("drop", (event) => {
    event.preventDefault();
    takeFile(event.dataTransfer.files[0]);
  });
}
