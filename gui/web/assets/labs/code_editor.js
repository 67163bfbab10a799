// The editor of a lab's program: CodeMirror if the site has it, and otherwise the plain text area.

import { numberLines } from "../shared/editor.js";
import { element } from "../shared/elements.js";

const INDENT = "    ";
const codeField = /** @type {HTMLTextAreaElement} */ (element("code"));
const editor = {
  /** @type {any} */
  coloured: null,
  /** After Escape, Tab leaves the editor. */
  isLeaving: false,
};

export const codeText = () => editor.coloured?.getValue() ?? codeField.value;

/** @param {string} source */
export function showCode(source) {
  if (editor.coloured && codeText() !== source) editor.coloured.setValue(source);
  if (codeField.value !== source) codeField.value = source;
  numberLines(codeField);
}

/**
 * Shows another lab's program. Undo does not lead back to the one before.
 * @param {string} source
 * @param {string} label for screen readers
 */
export function openCode(source, label) {
  showCode(source);
  editor.coloured?.clearHistory();
  editor.coloured?.setOption("screenReaderLabel", label);
  codeField.setAttribute("aria-label", label);
}

/** @param {KeyboardEvent} event */
function isLeavingTab(event) {
  const leaves = event.key === "Tab" && editor.isLeaving;
  if (event.key !== "Shift") editor.isLeaving = event.key === "Escape";
  return leaves;
}

/** @param {KeyboardEvent} event */
function indentInField(event) {
  const { value, selectionStart, selectionEnd } = codeField, line = value.slice(0, selectionStart).split("\n").at(-1);
  const isTab = !isLeavingTab(event) && event.key === "Tab" && !event.shiftKey && selectionStart === selectionEnd;
  if (!isTab && (event.key !== "Enter" || event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  // Unlike a new value, insertText can be undone.
  document.execCommand("insertText", false, isTab ? INDENT : "\n" + line.match(/^ */)[0] + (line.endsWith(":") ? INDENT : ""));
}

/**
 * @param {any} library CodeMirror 5
 * @param {(source: string) => void} typed
 */
function colourCode(library, typed) {
  const plain = codeField.parentElement;
  plain.hidden = true;
  editor.coloured = library((/** @type {HTMLElement} */ box) => plain.after(box), {
    mode: "python", theme: "netsplit", lineNumbers: true, matchBrackets: true, indentUnit: INDENT.length,
    // Screen readers cannot read the other style of input.
    inputStyle: "contenteditable",
    // The default key inserts a tab, which Python rejects among spaces.
    extraKeys: {
      Tab: (/** @type {any} */ code) => code.execCommand(code.somethingSelected() ? "indentMore" : "insertSoftTab"),
      "Shift-Tab": "indentLess",
    },
  });
  editor.coloured.on("keydown", (_, event) => (event.codemirrorIgnore = isLeavingTab(event)));
  editor.coloured.on("change", (_, { origin }) => origin === "setValue" || typed(codeText()));
  editor.coloured.getInputField().setAttribute("aria-describedby", "keys");
  new ResizeObserver(() => editor.coloured.refresh()).observe(editor.coloured.getWrapperElement());
}

/** @param {(source: string) => void} typed hears each edit by the user */
export function beginEditor(typed) {
  codeField.addEventListener("input", () => typed(codeField.value));
  codeField.addEventListener("keydown", indentInField);
  if (globalThis["CodeMirror"]) colourCode(globalThis["CodeMirror"], typed);
}
