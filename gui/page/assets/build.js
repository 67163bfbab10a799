// The small builder of a live page: a recipe, the number of nodes, and the ending with every strategy.

const building = {
  /**
   * The run whose endings were asked for last, and the answer.
   * @type {Made}
   */
  asked: null,
  /** @type {any} */
  endings: null,
};

/**
 * The simulator edits the scenario, with all earlier changes in it.
 * @param {{recipe?: string, alternative?: string, row?: string, chosen?: number[], value?: string}} edit
 */
async function build(edit) {
  let at = 0, notice = ["", ""];
  const isBuilt = await change(async (before) => {
    const answer = await ask({ ask: "build", ...before, ...edit });
    complain(answer.problems || answer.trouble);
    ({ at, notice } = answer);
    const file = edit.recipe ? edit.recipe + ".json" : before.file;
    return answer.text ? { ...untouched, file, text: answer.text } : null;
  });
  if (isBuilt) element("kept").textContent = pick(notice);
  if (!isBuilt || !edit.recipe) return;
  element("endings").open = true;
  chooseSpeed();
  halt(at);
}

/// In a system that the reader has built, a drawn cut replaces the fault without a question.
const isBuiltHere = () => live.setup.build.recipes.some(([, , isUsed]) => isUsed);

function showBuilder() {
  const form = live.setup.build;
  const [used] = form.recipes.find(([, , isUsed]) => isUsed) || [""];
  const recipes = form.recipes.map(([name, title]) => [name, pick(title)]);
  const count = typedField(String(form.nodes), (value) => build({ ...formState(), chosen: [], row: form.nodesRow, value }));
  Object.assign(count, { type: "number", min: "1" });
  renew(element("system"), [
    labelled(text("system"), chooser(used ? recipes : [["", text("thisScenario")], ...recipes], used, (recipe) => build({ recipe }))),
    labelled(text("nodes"), count),
  ]);
  element("replacing").hidden = !form.faults || !live.now.steps.length;
  element("replaces").checked = live.now.replaces;
  element("endings").hidden = !form.hasChoice;
  showForm();
  showEndings();
}

function endingRow({ name, label, chosen, brief, detail, tone }) {
  const button = made("button", "ending");
  button.type = "button";
  button.setAttribute("aria-pressed", String(chosen === 1));
  button.append(made("b", "", pick(label)), made("span", "tone-" + tone, pick(brief)), made("small", "", pick(detail)));
  button.addEventListener("click", () => build({ alternative: name }));
  return button;
}

/// The strategies run only while their list is open: it would give away the answers of a lesson.
async function showEndings() {
  const list = element("ending-rows"), now = live.now;
  if (!element("endings").open || element("endings").hidden) return;
  if (building.asked !== now) {
    building.asked = now;
    list.setAttribute("aria-busy", "true");
    const answer = await ask({ ask: "endings", ...now });
    if (building.asked !== now) return;
    building.endings = answer.rows ? answer : null;
    if (!answer.rows) building.asked = null;
    list.removeAttribute("aria-busy");
  }
  renew(list, building.endings ? building.endings.rows.map(endingRow) : []);
  element("ending-caveat").textContent = building.endings ? pick(building.endings.caveat) : "";
}

function beginBuilder() {
  element("forms").addEventListener("toggle", showForm);
  element("endings").addEventListener("toggle", showEndings);
  element("replaces").addEventListener("change", () => change(({ replaces }) => ({ replaces: !replaces })));
}
