// A student's sheet of an assignment, and the file to hand in. sim/course/handout.hpp has the same rules.

import { offerAnswers } from "../shared/answer_file.js";
import { textOfFile } from "../shared/files.js";
import { valueInLink } from "../shared/unpacking.js";
import { chartOf, roundTime, selectField } from "./exercise.js";
import { answerTables, joinedTable } from "./syllabus.js";
import { allLessonsLink, course, introductionOf, linkTo, made, pick, progress, text } from "./syllabus_parts.js";

/** Unit: bytes. */
const LARGEST_PROGRAM = 30000, LARGEST_SHEET = 4e6;

/** @type {(words: {en: string, es: string}) => string[]} */
const pairOf = ({ en, es }) => [String(en), String(es)];
/** @type {(sheet: any) => string} */
const sheetKey = (sheet) => "assignment: " + sheet.code;
/** @type {(sheet: any) => Record<string, string[]>} the answer and its option, by the id of the field */
const sheetAnswers = (sheet) => ({ ...progress.recall(sheetKey(sheet)), ...opened.answers[sheetKey(sheet)] });
/** For browsers that store nothing. */
export const opened = { sheet: progress.recall("sheet"), answers: {} };

/**
 * @param {string} accept
 * @param {number} largest
 * @param {(content: string, name: string) => void} take gets no content if the file is too large
 * @returns {HTMLInputElement}
 */
function fileField(accept, largest, take) {
  const input = Object.assign(made("input", ""), { type: "file", accept });
  input.addEventListener("change", async () => {
    const [file] = input.files;
    if (!file) return;
    const { content, badLine } = await textOfFile(file.size > largest ? new Blob() : file);
    if (badLine) alert(text("notText", file.name, badLine));
    else take(content, file.name);
    input.value = "";
  });
  return input;
}

/** @param {string} content */
function openSheet(content) {
  try {
    const sheet = JSON.parse(content);
    if (sheet.format !== 1 || sheet.course !== course.name) throw new TypeError("another kind of file");
    assignmentView(sheet);
    opened.sheet = sheet;
    progress.keep("sheet", sheet);
    location.href = progress.link("", { assignment: "open" });
  } catch {
    alert(text("noHandout"));
  }
}

/** The start page of the application passes on a sheet that was dropped there. */
export function openDroppedSheet() {
  const packed = progress.takeFromAddress("dropped");
  if (packed) valueInLink(packed).then((file) => openSheet(file.text), () => alert(text("noHandout")));
}

/** @returns {HTMLElement[]} */
export function assignmentButtons() {
  const input = fileField(".json", LARGEST_SHEET, openSheet);
  return [opened.sheet && linkTo("button", progress.link("", { assignment: "open" }), text("yourAssignment", opened.sheet.assignment)),
    Object.assign(made("button", "", text("openAssignment")), { type: "button", onclick: () => input.click() }),
    Object.assign(input, { id: "sheet-file", hidden: true })];
}

/**
 * @param {any} sheet
 * @param {any} task
 * @param {any} field
 * @returns {{label: HTMLElement, chart?: HTMLElement}}
 */
function sheetField(sheet, task, { id, title, kind, options }) {
  const [answer = "", option = ""] = sheetAnswers(sheet)[id] || [], name = pick(pairOf(title)), note = made("span", "dim");
  const keep = (/** @type {string} */ words, chosen = "") => {
    opened.answers[sheetKey(sheet)] = { ...opened.answers[sheetKey(sheet)], [id]: [words, chosen] };
    progress.keep(sheetKey(sheet), sheetAnswers(sheet));
  };
  if (kind === "choice") {
    const label = selectField(name, [["", ""], ...options.map(pairOf)], Number(option));
    label.addEventListener("change", () => keep(label.control.selectedOptions[0].textContent, String(label.control.selectedIndex)));
    return { label };
  }
  if (kind === "program") {
    const noteOn = (/** @type {string} */ source) => source && text("programKept", source.split("\n").length - 1);
    note.textContent = noteOn(answer);
    const input = fileField(".py,.exs,.java", LARGEST_PROGRAM, (source, file) => {
      const extension = source && file.toLowerCase().match(/\.(py|exs|java)$/)?.[0];
      if (extension) keep(source, extension);
      note.textContent = extension ? noteOn(source) : text("noProgram");
    });
    return { label: made("label", "field", made("b", "", name), input, note) };
  }
  const length = task["length-ns"] / 1e3;
  const slider = Object.assign(made("input", ""), { type: "range", min: 0, max: length, step: roundTime(length / 100), value: parseFloat(answer) * 1e6 || 0 });
  const curves = task.curves.map((curve) => ({ ...curve, title: pairOf(curve.title), largest: pairOf(curve.largest) }));
  const { chart, follow } = chartOf({ curves, length, begins: 0, ends: 0 }, slider);
  note.textContent = answer || text("pointAtTime");
  slider.addEventListener("input", () => {
    note.textContent = Number(slider.value) / 1e6 + " s";
    keep(note.textContent);
    follow(false);
  });
  follow(false);
  return { label: made("label", "field", made("b", "", name), slider, note), chart };
}

/** @param {any} sheet */
function handIn(sheet) {
  const answers = sheetAnswers(sheet);
  const rows = sheet.tasks.flatMap((task) => task.fields).map(({ id, title }) =>
    [sheetKey(sheet), "0 s", pick(pairOf(title)), answers[id]?.[0] ?? "", "", "", sheet.code, id, answers[id]?.[1] ?? ""]);
  offerAnswers(sheet.assignment, sheet.student, joinedTable([...answerTables(sheet.predictions), { rows }]));
}

/**
 * Whether a question of the lesson has no answer in the file to hand in.
 * @param {any} one a lesson
 */
function lacksPredictions({ name, runs }) {
  const ANSWER_COLUMN = 3;
  const rowsOf = (/** @type {string} */ id) => progress.recall(JSON.stringify([name, id || 0]))?.table?.rows ?? [];
  return runs.some(({ id, questions }) => rowsOf(id).filter((row) => row[ANSWER_COLUMN]).length < questions.length);
}

/** @param {any} sheet */
export function assignmentView(sheet) {
  const tasks = sheet.tasks.map((task) => {
    const fields = task.fields.map((field) => sheetField(sheet, task, field));
    return made("section", "panel assigned", made("h2", "", pick(pairOf(task.title))), made("p", "task lines", pick(pairOf(task.text))),
      made("div", task.curves ? "mystery" : "", ...fields.map(({ chart }) => chart), made("div", "", ...fields.map(({ label }) => label))));
  });
  const missing = course.lessons.filter((one) => sheet.predictions.includes(one.name) && lacksPredictions(one));
  const save = Object.assign(made("button", "primary", text("handIn")), { id: "hand-in", type: "button", onclick: () => handIn(sheet) });
  return [made("h1", "", sheet.assignment + ": " + sheet.student), ...tasks,
    missing.length > 0 && Object.assign(made("p", "task", text("lessonsMissing", missing.map(({ heading }) => pick(heading)).join("; "))), { id: "missing" }),
    missing.length > 0 && made("p", "row", ...missing.map((one) => linkTo("button", introductionOf(one), pick(one.heading)))),
    made("p", "row", save, allLessonsLink())];
}
