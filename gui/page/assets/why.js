// Why something happened: the whole chain of reasons, from the newest to the oldest.

/**
 * @param {Both[]} reasons
 * @param {string} otherwise the name of the text for an answer without reasons
 */
const reasonItems = (reasons, otherwise) => (reasons.length ? reasons.map(pick) : [text(otherwise)]).map((reason) => {
  const item = document.createElement("li");
  item.append(sentence("", reason));
  return item;
});

async function askWhy() {
  const line = lineAt(state.t);
  if (line < 0) return;
  play(false);
  if (!(await prepare())) return;
  const { because } = await ask({ ask: "why", line });
  if (!because || line !== lineAt(state.t)) return;
  // They have the room that a table of both runs takes.
  element("difference").open = false;
  element("reasons").hidden = false;
  const isByHand = steps.some((step) => step.isByHand && step.begin === happenedTimes[line]);
  element("reasons").replaceChildren(...reasonItems(because, isByHand ? "byHand" : "asStated"));
}

function forgetReasons() {
  element("reasons").hidden = true;
}

/**
 * Why an expectation came out as it did. The first answer is there at once; which fault is to blame is tried for as long as
 * the reader leaves it open.
 * @param {number} expected its position
 * @param {HTMLElement} home
 */
async function askWhyExpected(expected, home) {
  const open = home.querySelector(".reasons");
  if (open) return open.remove();
  const reasons = made("div", "reasons");
  home.append(reasons);
  if (!(await prepare())) return reasons.remove();
  for (let tries = false; reasons.isConnected; tries = true) {
    const { because, otherwise, tried } = await ask({ ask: "why", expected, tries });
    if (!because) return reasons.remove();
    const list = document.createElement("ol");
    list.append(...reasonItems(because, "asStated"));
    const others = otherwise.map((says) => {
      const line = document.createElement("p");
      line.append(sentence("", pick(says)));
      return line;
    });
    reasons.replaceChildren(list, ...others, ...(tried === undefined ? [] : [made("p", "tried", text("tried", tried))]));
    if (tried === undefined) return;
  }
}
