// What a run is made with: its variant, its settings, its seed, and the scenario's own text.

/**
 * A labelled field.
 * @param {string} words
 * @param {HTMLElement} field
 * @param {string} [help]
 */
function labelled(words, field, help) {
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
function chooser(options, value, chosen) {
  const select = document.createElement("select");
  select.append(...options.map(([is, words]) => new Option(words, is, false, is === value)));
  select.addEventListener("change", () => chosen(select.value));
  return select;
}

/**
 * @param {string} value
 * @param {(value: string) => void} typed
 */
function typedField(value, typed) {
  const field = document.createElement("input");
  field.type = "text";
  field.value = value;
  field.addEventListener("change", () => typed(field.value.trim()));
  return field;
}

/**
 * @param {string} name
 * @param {string} value
 */
function set(name, value) {
  change(({ sets }) => ({ sets: [...sets.filter((setting) => !setting.startsWith(name + "=")), name + "=" + value] }));
}

function settingOf(param) {
  const field = param.choices.length
    ? chooser(param.choices.map(([value, help]) => [value, value + (pick(help) ? " · " + pick(help).replaceAll("`", "") : "")]), param.value, (value) => set(param.name, value))
    : typedField(param.value, (value) => set(param.name, value));
  return labelled(pick(param.label), field, pick(param.help));
}

function showSetup() {
  const { setup } = live;
  if (!setup) return;
  const fields = [labelled(text("seed"), typedField(live.now.seed || setup.seed, (seed) => change(() => ({ seed }))))];
  if (setup.variants.length) {
    const variants = setup.variants.map(([name, title, about]) => [name, pick(title) + (pick(about) ? " · " + pick(about) : "")]);
    fields.push(labelled(text("variant"), chooser([["", text("base")], ...variants], live.now.variant,
      (variant) => change(() => ({ variant })))));
  }
  renew(element("settings"), [...fields, ...setup.params.map(settingOf)]);
  showBuilder();
}

/// The lines in which the run before and this one are not the same.
function showDifference() {
  const { difference } = live;
  element("difference").hidden = !difference;
  if (!difference) return;
  // It tells how both runs end: not where a class is still to guess.
  element("difference").open = !hidesAhead || state.t >= run.until;
  element("parts").textContent = difference.at < 0 ? text("sameStory") : text("partsAt", shortTime(difference.at));
  element("unreached").textContent = pick(difference.unreached);
  element("rows").closest("table").hidden = !difference.rows.length;
  element("rows").replaceChildren(...difference.rows.map(([name, before, now, better]) => {
    const row = made("tr", better > 0 ? "good" : better < 0 ? "bad" : "");
    row.append(made("th", "", pick(name)), made("td", "", pick(before)), made("td", "", pick(now)));
    return row;
  }));
}

const untouched = { variant: "", sets: [], seed: "", steps: [], replaces: false };

/// The scenario as it stands in the page's own field. What is wrong with it is marked there.
async function runText() {
  const field = element("text");
  await change(() => ({ ...untouched, text: field.value }));
  // "lesson.json:12:7: …"; without a column the whole line is meant.
  const [, line, column] = element("text-problems").textContent.match(/^[^:]*:(\d+)(?::(\d+))?/) || [];
  if (!line) return;
  const lines = field.value.split("\n"), begin = lines.slice(0, Number(line) - 1).join("\n").length + (line > 1 ? 1 : 0);
  field.focus();
  field.setSelectionRange(begin + (column ? column - 1 : 0), begin + (lines[line - 1] || "").length);
  field.scrollTop = (field.scrollHeight * (line - 3)) / lines.length;
  element("text-problems").scrollIntoView({ block: "center" });
}

/**
 * A scenario of one's own, dropped onto the page.
 * @param {File} file
 */
async function takeFile(file) {
  element("text").value = await file.text();
  const text = element("text").value;
  // Another scenario may be much longer.
  if (await change(() => ({ ...untouched, file: file.name, text }))) chooseSpeed();
}
