// The chart of `run --plot`, and the sequence diagram of `--diagram`.

/** @param {string} svg */
const svgAddress = (svg) => "data:image/svg+xml," + encodeURIComponent(svg);

/**
 * @param {{svg: Both, says: Both, dark: Record<string, string>}} drawing `dark` maps its colours
 * @param {string} title
 * @returns {HTMLElement}
 */
function themedPicture(drawing, title) {
  const light = pick(drawing.svg), image = made("img"), dark = made("source"), picture = made("picture");
  dark.media = "screen and (prefers-color-scheme: dark)";
  dark.srcset = svgAddress(light.replace(/"(#[0-9a-f]{6})"/g, (_, own) => '"' + drawing.dark[own] + '"'));
  picture.append(dark, image);
  image.src = svgAddress(light);
  image.alt = title + ". " + pick(drawing.says);
  return picture;
}

function showChart() {
  element("chart").hidden = !run.chart;
  element("chart-picture").replaceChildren(...(run.chart ? [themedPicture(run.chart, text("chart"))] : []));
  followChart();
}

/** @param {{line?: number, expected?: number}} subject without a key, the diagram shows the run's result */
async function openDiagram(subject) {
  play(false);
  const form = element("diagram-excerpt"), isOpen = element("diagram").open;
  if (!isOpen) form.reset();
  // A recorded page has no simulator that could draw another part.
  form.hidden = Boolean(run.diagram);
  form.onsubmit = (/** @type {Event} */ event) => (event.preventDefault(), openDiagram(subject));
  const excerpt = { period: element("diagram-period").value.trim(), nodes: element("diagram-nodes").value.trim() };
  const drawing = run.diagram || ((await prepare()) && (await ask({ ask: "diagram", ...subject, ...excerpt })));
  element("diagram-trouble").textContent = drawing.trouble ? pick(drawing.trouble) : "";
  if (!drawing.svg) return isOpen || complain(drawing.trouble);
  element("diagram-picture").replaceChildren(themedPicture(drawing, text("diagram")));
  element("diagram-file").href = svgAddress(pick(drawing.svg));
  if (!element("diagram").open) element("diagram").showModal();
}

/// These pictures would give away the answers to a lesson's questions.
function followChart() {
  const waits = stops.some((stop) => stop.question) && (seenUntil.get(run.fingerprint) ?? 0) < run.until;
  element("chart-picture").hidden = waits;
  element("open-diagram").hidden = waits || (!run.diagram && element("why").hidden);
  element("chart-later").hidden = !waits;
}
