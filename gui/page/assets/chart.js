// The chart of the run's numbers, as `run --plot` draws it.

function showChart() {
  element("chart").hidden = !run.chart;
  if (!run.chart) return element("chart-picture").replaceChildren();
  const address = (svg) => "data:image/svg+xml," + encodeURIComponent(svg);
  const light = pick(run.chart.svg), image = made("img"), dark = made("source"), picture = made("picture");
  dark.media = "screen and (prefers-color-scheme: dark)";
  dark.srcset = address(light.replace(/"(#[0-9a-f]{6})"/g, (_, own) => '"' + run.chart.dark[own] + '"'));
  picture.append(dark, image);
  image.src = address(light);
  image.alt = text("chart") + ". " + pick(run.chart.says);
  element("chart-picture").replaceChildren(picture);
  followChart();
}

/// The chart would give away the answers to a lesson's questions.
function followChart() {
  const waits = stops.some((stop) => stop.question) && (seenUntil.get(run.fingerprint) ?? 0) < run.until;
  element("chart-picture").hidden = waits;
  element("chart-later").hidden = !waits;
}
