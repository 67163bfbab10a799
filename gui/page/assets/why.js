// Shows the simulator's explanation of an event, a fault or an expectation.

/**
 * Lays out the lines of an explanation. Events and differences become rows of tables.
 * @param {[string, ...Both[]][]} lines kind, time, text and cells of each
 * @returns {HTMLElement[]}
 */
function explanationBlocks(lines) {
  /** @type {HTMLElement[]} */
  const blocks = [];
  for (const [position, [kind, time, says, ...cells]] of lines.entries()) {
    if (kind === "details") {
      const rest = made("details", "why-details");
      rest.append(made("summary", "", pick(says)), ...explanationBlocks(lines.slice(position + 1)));
      return [...blocks, rest];
    }
    if (!["step", "event", "remark", "occurrence", "part", "difference"].includes(kind)) {
      blocks.push(made("p", `why-${kind}`));
      blocks[blocks.length - 1].append(sentence("", pick(says)));
      continue;
    }
    const last = blocks[blocks.length - 1];
    const table = last instanceof HTMLTableElement ? last : document.createElement("table");
    if (table !== last) blocks.push(table);
    table.className = cells.length ? "why-differences" : kind === "step" ? "why-events why-steps" : "why-events";
    const row = table.insertRow();
    if (kind === "step") row.insertCell().append(made("b", "", String(table.rows.length)));
    for (const cell of cells.length ? [says, ...cells] : [time, says]) row.insertCell().append(sentence("", pick(cell)));
  }
  return blocks;
}

/**
 * Shows the first answer at once, and then improves it. Removing `box` from the page cancels the work.
 * @param {{line: number} | {expected: number}} subject
 * @param {HTMLElement} box
 */
async function explainIn(subject, box) {
  for (let tries = false; box.isConnected; tries = true) {
    const { lines, tried } = await ask({ ask: "why", ...subject, tries });
    if (!lines) return box.remove();
    const draws = made("button", "", text("diagram"));
    draws.addEventListener("click", () => openDiagram(subject));
    box.replaceChildren(...explanationBlocks(lines), draws);
    if (tried === undefined) return;
    box.append(made("p", "tried", text("tried", tried)));
  }
}

async function askWhy() {
  const line = lineAt(state.t);
  if (line < 0) return;
  play(false);
  if (!(await prepare()) || line !== lineAt(state.t)) return;
  // The explanation takes the room of the table that compares two runs.
  element("difference").open = false;
  const box = made("div", "reasons");
  element("reasons").replaceChildren(sentence("subject", shortTime(happened[line].at) + ": " + pick(happened[line].says)), box);
  element("reasons").hidden = false;
  await explainIn({ line }, box);
}

function forgetReasons() {
  element("reasons").hidden = true;
  element("reasons").replaceChildren();
}

/**
 * Opens or closes the explanation below an expectation.
 * @param {number} expected its position
 * @param {HTMLElement} home
 */
async function askWhyExpected(expected, home) {
  const open = home.querySelector(".reasons");
  if (open) return open.remove();
  const box = made("div", "reasons");
  home.append(box);
  if (await prepare()) await explainIn({ expected }, box);
  else box.remove();
}
