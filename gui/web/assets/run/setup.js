// What a run is made with: its variant, its settings and its seed.

import { element, made, renew } from "../shared/elements.js";
import { hidesAhead, pick, shortTime, text } from "./data.js";
import { change, live } from "./live.js";
import { isQuestionOpen } from "./outcome.js";

/**
 * A labelled field.
 * @param {string} words
 * @param {HTMLElement} field
 * @param {string} [help]
 */
export function labelled(words, field, help) {
  const label = made("label", "setting", undefined);
  label.append(made("span", "", words), field);
  if (help) label.title = help;
  return label;
}

/**
 * @param {[string, string][]} options value and words
 * @param {string} value
 * @param {(value: string) => void} chosen
 */
export function chooser(options, value, chosen) {
  const select = document.createElement("select");
  select.append(...options.map(([is, words]) => new Option(words, is, false, is === value)));
  select.addEventListener("change", () => chosen(select.value));
  return select;
}

/**
 * @param {string} value
 * @param {(value: string) => void} typed
 */
export function typedField(value, typed) {
  const field = document.createElement("input");
  field.type = "text";
  field.value = value;
  field.addEventListener("input", () => (field.dataset.isTyped = "yes"));
  field.addEventListener("change", () => {
    delete field.dataset.isTyped;
    typed(field.value.trim());
  });
  return field;
}

/**
 * @param {{name: string, setting: string}} param a link may have set its `setting` directly, which would hide the param
 * @param {string} value
 */
function set({ name, setting }, value) {
  change(({ sets }) => ({ sets: [...sets.filter((one) => ![name, setting].includes(one.split("=")[0])), name + "=" + value] }));
}

function settingOf(param) {
  const field = param.choices.length
    ? chooser(param.choices.map(([value, help]) => [value, value + (pick(help) && value !== param.value ? " · " + pick(help).replaceAll("`", "") : "")]), param.value, (value) => set(param, value))
    : typedField(param.value, (value) => set(param, value));
  // A choice with parameters of its own is not on the list.
  if (field.value !== param.value) field.append(new Option(param.value, param.value, true, true));
  return labelled(pick(param.label), field, pick(param.help));
}

/** The header has the first settings, and the menu has the others. */
export function showSetup() {
  const { setup } = live, fields = setup ? setup.params.map(settingOf) : [];
  if (setup?.variants.length) {
    const variants = setup.variants.map(([name, title, about]) => [name, pick(title) + (pick(about) && !hidesAhead ? " · " + pick(about) : "")]);
    fields.unshift(labelled(text("variant"), chooser([["", text("base")], ...variants], live.now.variant,
      (variant) => change(() => ({ variant })))));
  }
  if (setup) fields.push(labelled(text("seed"), Object.assign(typedField(live.now.seed || setup.seed, (seed) => change(() => ({ seed }))), { id: "seed" })));
  renew(element("settings"), fields.splice(0, roomForSettings.matches ? 2 : 0));
  renew(element("more-settings"), fields);
}

const roomForSettings = matchMedia("(min-width: 1200px) and (min-height: 561px)");
roomForSettings.addEventListener("change", showSetup);

/// The lines in which the run before and this one are not the same.
export function showDifference() {
  const { difference } = live;
  element("difference").hidden = !difference;
  if (!difference) return;
  // It tells how both runs end: not where a class is still to guess.
  element("difference").open = !isQuestionOpen();
  element("parts").textContent = difference.at < 0 ? text("sameStory") : text("partsAt", shortTime(difference.at));
  element("unreached").textContent = pick(difference.unreached);
  element("rows").closest("table").hidden = !difference.rows.length;
  element("rows").replaceChildren(...difference.rows.map(([name, before, now, better]) => {
    const row = made("tr", better > 0 ? "good" : better < 0 ? "bad" : "");
    row.append(made("th", "", pick(name)), made("td", "", pick(before)), made("td", "", pick(now)));
    return row;
  }));
}

export const untouched = { variant: "", sets: [], seed: "", steps: [], replaces: false };
