// Paints the rows of the builder's form: for the whole system, for one chosen node, or for the link between two.

/** @type {Set<string>} */
const openSections = new Set();
const formState = () => ({ open: [...openSections], chosen: [...hands.chosen], at: Math.floor(state.t) });

/**
 * @param {{kind: string, id: string, label: Both, help: Both, value: string, usual: string, writes: number, choices: string[]}} row
 * @returns {HTMLElement}
 */
function formRow({ kind, id, label, help, value, usual, writes, choices }) {
  if (kind === "heading" || kind === "note") return made(kind === "note" ? "p" : "h3", "", pick(label));
  const take = (/** @type {string} */ typed) => build({ ...formState(), row: id, value: typed });
  if (kind === "section" || kind === "button") {
    const button = made("button", kind, pick(label) + (usual && " · " + usual));
    if (kind === "section") button.setAttribute("aria-expanded", String(value !== ""));
    const onclick = () => {
      if (writes) return take("pressed");
      if (kind === "button") hands.chosen.clear();
      else if (!openSections.delete(id)) openSections.add(id);
      return showHands();
    };
    return Object.assign(button, { type: "button", name: id, onclick });
  }
  /** @type {[string, string][]} */
  const options = [...new Set(["", ...choices, value])].map((choice) => [choice, choice || (usual ? "(" + usual + ")" : "…")]);
  const field = kind === "list" || kind === "menu" ? chooser(options, value, take) : typedField(value, take);
  if (kind === "check") Object.assign(field, { type: "checkbox", checked: value !== "" });
  return labelled(pick(label), Object.assign(field, { name: id, placeholder: usual }), pick(help));
}

async function showForm() {
  if (!element("forms").open) return;
  const { rows = [] } = await ask({ ask: "form", ...live.now, ...formState() });
  // The number of nodes is always shown, above the form.
  renew(element("form-rows"), rows.filter(({ id }) => id !== live.setup.build.nodesRow).map(formRow));
}
