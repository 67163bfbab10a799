// The whole run in one line of time: when faults acted, when something was as it should not be, where to stop.
const slider = element("playhead");
const barRows = element("bar-rows");
const MOST_FAULT_ROWS = 3;

/// The end of the bar: see axis_end() in gui/model/playback/lesson.hpp.
let barUntil = 0;
const barLength = () => Math.max(barUntil - run.from, 1);

/// The share of the run that has passed at t, as a style has it.
const shareAt = (t) => ((Math.min(Math.max(t, run.from), barUntil) - run.from) / barLength()) * 100 + "%";

/// A row for each fault, however often it acts; those beyond a few have one together, but none that was made by hand.
function faultRowsOfBar() {
  const titles = (some) => some.map((fault) => fault.title[0]);
  const all = [...new Set([...titles(faults.filter((fault) => fault.isByHand)).reverse(), ...titles(faults)])];
  // One alone keeps its name.
  const own = all.length > MOST_FAULT_ROWS + 1 ? all.slice(0, MOST_FAULT_ROWS) : all;
  const byName = new Map();
  for (const fault of faults) {
    const name = own.includes(fault.title[0]) ? fault.title : run.texts.otherFaults;
    if (!byName.has(name[0])) byName.set(name[0], { name, kind: "fault", spans: [] });
    byName.get(name[0]).spans.push([fault.begin, fault.end]);
  }
  return [...byName.values()];
}

/// Repairs and deeds have a row together: they say when, and the story says what. It has the name of a single one.
function otherStepsOfBar() {
  const others = steps.filter((step) => step.nature !== FAULT);
  if (!others.length) return [];
  const isOne = others.every((step) => step.title[0] === others[0].title[0]);
  return [{ name: isOne ? others[0].title : run.texts.steps, kind: "step", spans: others.map(({ begin }) => [begin, begin]) }];
}

let barOf;
function takeBar() {
  barOf = [...faultRowsOfBar(), ...otherStepsOfBar(), ...conditions.map(({ name, spans }) => ({ name, kind: "wrong", spans }))];
  slider.min = run.from;
  slider.max = barUntil = run.until;
}

function spanOfBar([begin, end]) {
  const piece = document.createElement("i");
  piece.style.left = shareAt(begin);
  piece.style.width = "max(3px, " + parseFloat(shareAt(end)) + "% - " + shareAt(begin) + ")";
  return piece;
}

function showBar() {
  barRows.replaceChildren(...barOf.flatMap(({ name, kind, spans }) => {
    const label = made("span", "bar-name " + kind, pick(name)), track = made("span", "track " + kind);
    track.append(...spans.filter(([begin]) => begin <= barUntil).map(spanOfBar));
    return [label, track];
  }));
  showStops();
  showTicks();
}

/// Stops stand side by side where they would cover each other.
function showStops() {
  const track = element("stops"), width = track.clientWidth, wide = 22;
  const places = stops.map((stop) => ((stop.at - run.from) / barLength()) * width);
  for (let i = 1; i < places.length; ++i) places[i] = Math.max(places[i], places[i - 1] + wide);
  for (let i = places.length - 1, most = width; i >= 0; --i, most -= wide) places[i] = Math.min(places[i], most);
  track.replaceChildren(...stops.map((stop, i) => {
    const button = made("button", "stop", stop.question ? "?" : "");
    button.type = "button";
    // Keys have Page Up and Page Down, and the buttons below.
    button.tabIndex = -1;
    button.title = text(stop.question ? "questionAt" : "stopAt", shortTime(stop.at));
    button.setAttribute("aria-label", button.title);
    button.style.left = places[i] + "px";
    button.addEventListener("click", () => haltAt(stop));
    return button;
  }));
}

function showTicks() {
  const track = element("ticks"), step = tickStep(barLength(), Math.max(track.clientWidth / 80, 1)), ticks = [];
  for (let t = Math.ceil(run.from / step) * step; t <= barUntil; t += step) {
    const tick = made("span", "", tickText(t, step));
    tick.style.left = shareAt(t);
    ticks.push(tick);
  }
  track.replaceChildren(...ticks);
}

/// What is wrong is seen when it comes about: the class is asked about it before.
function followBar(t) {
  const until = t < run.earlyAxis ? run.earlyAxis : run.until;
  if (until !== barUntil) {
    slider.max = barUntil = until;
    showBar();
  }
  slider.value = Math.round(t);
  slider.setAttribute("aria-valuetext", timeText(t));
  element("playline").style.left = shareAt(t);
  barOf.forEach(({ kind, spans }, i) => {
    const label = barRows.children[2 * i], track = barRows.children[2 * i + 1];
    label.classList.toggle("acts", spans.some(([begin, end]) => begin <= t && t < end));
    // Its place stays: nothing jumps when it comes.
    label.classList.toggle("ahead", run.stops.some((stop) => stop.question) && kind === "wrong" && !spans.some(([begin]) => begin <= t));
    if (kind === "wrong") track.style.clipPath = "inset(0 calc(100% - " + shareAt(t) + ") 0 0)";
  });
  const reached = stopsReached();
  // The place of a later note could answer a question about a time.
  const open = stops.findIndex((stop, i) => stop.question && i + 1 >= reached);
  stops.forEach((stop, i) => {
    element("stops").children[i].classList.toggle("was", i < reached);
    element("stops").children[i].classList.toggle("secret", open >= 0 && i > open && !stop.question);
  });
}

/// A press or a drag anywhere on the rows goes there.
function beginBar() {
  slider.addEventListener("input", () => go(Number(slider.value)));
  const point = (event) => {
    if (!(event.buttons & 1)) return;
    const { left, width } = element("stops").getBoundingClientRect();
    halt(run.from + ((event.clientX - left) / width) * barLength());
  };
  barRows.addEventListener("pointerdown", point);
  barRows.addEventListener("pointermove", point);
}
