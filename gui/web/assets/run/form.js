// Paints the rows of the builder's form: for the whole system, for one chosen node, or for the link between two.

import { element, made, renew } from "../shared/elements.js";
import { build, showBuilder } from "./build.js";
import { pick, text } from "./data.js";
import { buttonFor } from "./lists.js";
import { live } from "./live.js";
import { resultPart } from "./results.js";
import { state } from "./run_page.js";
import { chooser, labelled, typedField } from "./setup.js";
import { ask } from "./simulator.js";
import { spoken } from "./story.js";
import { gesture } from "./tools.js";
/** @typedef {import("./simulator.js").Both} Both */

/** @typedef {{kind: string, id: string, label: Both, help: Both, value: string, usual: string, writes: number, choices: string[], helps: Both[]}} FormRow */

/** @type {Set<string>} */
const openSections = new Set();
const formState = () => ({ open: [...openSections], chosen: [...gesture.chosen], at: Math.floor(state.t) });

/** @type {(row: FormRow, value: string) => void} */
function writeRow({ id }, value) {
  // A new group needs its lines next.
  build({ ...formState(), row: id, value }).then((isBuilt) => isBuilt && id === "add-group" && openSection("section:lines"));
}

/** @param {FormRow} row */
function formButton(row) {
  const { kind, id, label, value, usual } = row;
  const button = buttonFor(kind === "section" ? "section icon-" + (value ? "down" : "right") : "", spoken(pick(label)) + (usual && " · " + usual), () => {
    if (row.writes) return writeRow(row, "pressed");
    if (kind === "button") gesture.chosen.clear();
    else if (!openSections.delete(id)) return openSection(id);
    return showBuilder();
  });
  if (kind === "section") button.setAttribute("aria-expanded", String(value !== ""));
  return Object.assign(button, { name: id });
}

/** @param {FormRow} row */
function formList(row) {
  const { kind, label, value, usual, choices, helps } = row;
  const none = kind === "menu" ? pick(label) : "(" + (usual || text("usual")) + ")";
  /** @type {[string, string][]} */
  const options = choices.map((choice, i) => [choice, (choice || none) + (helps[i] ? " · " + pick(helps[i]) : "")]);
  if (!choices.includes(value)) options.unshift([value, value || none]);
  return chooser(options, value, (chosen) => writeRow(row, chosen));
}

/**
 * @param {FormRow} row
 * @returns {HTMLElement}
 */
function formRow(row) {
  const { kind, id, label, help, value, usual } = row;
  if (kind === "heading" || kind === "note") return made(kind === "note" ? "p" : "h3", "", pick(label));
  if (kind === "section" || kind === "button") return formButton(row);
  const field = kind === "list" || kind === "menu" ? formList(row) : typedField(value, (typed) => writeRow(row, typed));
  Object.assign(field, { name: id, id: "field:" + id, placeholder: usual }, kind === "check" && { type: "checkbox", checked: value !== "" });
  if (kind === "menu") return Object.assign(field, { title: pick(label) });
  if (kind !== "count") return labelled(pick(label), field, pick(help));
  const [fewer, more] = [-1, 1].map((by) => Object.assign(
    buttonFor(by < 0 ? "icon-minus" : "icon-plus", "", () => writeRow(row, (field.value = String(Number(field.value) + by)))),
    { title: by < 0 ? "−1" : "+1", tabIndex: -1, disabled: Number(value) + by < 1 }));
  return Object.assign(labelled(pick(label), resultPart("span", "count", [fewer, field, more])), { htmlFor: field.id });
}

export async function showForm() {
  const { rows = [] } = await ask({ ask: "form", ...live.now, ...formState() });
  const typing = /** @type {HTMLInputElement} */ (document.activeElement);
  // The user may already type into the next field. That text stays, and its own change renews the form.
  if (element("form-rows").contains(typing) && typing.dataset.isTyped) return;
  renew(element("form-rows"), rows.map(formRow));
}

/**
 * @param {string} id
 * @returns {Promise<HTMLElement | undefined>} its head
 */
export async function openSection(id) {
  if (id.startsWith("step:")) gesture.chosen.clear();
  openSections.add(id);
  await showBuilder();
  const [head] = document.getElementsByName(id);
  head?.scrollIntoView({ block: "center" });
  return head;
}
