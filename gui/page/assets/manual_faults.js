// What a reader does to the network: cut it with a line, or choose nodes and say what becomes of them.

const hands = {
  open: false,
  /**
   * Nodes that are chosen.
   * @type {Set<number>}
   */
  chosen: new Set(),
  /**
   * The points of a stroke that is being drawn.
   * @type {{x: number, y: number}[] | null}
   */
  line: null,
  /** How many times deeds were asked for, and for which moment the last time. */
  asked: 0,
  at: -1,
};
const MOST_NAMES = 40;
/// Shorter ones are a press. Unit: CSS pixels.
const SHORTEST_LINE = 24;

/** @param {boolean} on */
function openHands(on) {
  hands.open = on;
  document.body.classList.toggle("changing", on);
  element("change").setAttribute("aria-pressed", String(on));
  element("hands").hidden = !on;
  if (on) {
    play(false);
    // Tab leads on from here.
    element("hands").focus({ preventScroll: true });
  }
  showHands();
  layOut();
}

function showHands() {
  if (!hands.open) return;
  for (const n of hands.chosen) if (n >= nodes.length) hands.chosen.delete(n);
  element("picks").replaceChildren(...nodes.slice(0, MOST_NAMES).map((node, n) => {
    const button = made("button", "pick", node.name);
    button.type = "button";
    button.setAttribute("aria-pressed", String(hands.chosen.has(n)));
    button.addEventListener("click", () => choose(n));
    return button;
  }), ...(nodes.length > MOST_NAMES ? [text("onTheMap")] : []));
  element("undo").disabled = !live.past.length;
  element("redo").disabled = !live.future.length;
  showSetup();
  showDifference();
  showDeeds();
}

/** @param {number} node */
function choose(node) {
  if (!hands.chosen.delete(node)) hands.chosen.add(node);
  const button = element("picks").children[node];
  if (button) button.setAttribute("aria-pressed", String(hands.chosen.has(node)));
  showForm();
  showDeeds().then(() => element("deeds").scrollIntoView({ block: "nearest" }));
  later();
}

/** What can be done to some nodes where the run stands. Each deed comes after those before it, in the same instant too. */
const deedsFor = (nodes) => ask({ ask: "deeds", nodes, at: Math.floor(state.t), after: live.now.steps.length });

async function showDeeds() {
  const number = ++hands.asked;
  hands.at = Math.floor(state.t);
  if (!(await prepare())) return;
  const deeds = await deedsFor([...hands.chosen].sort((a, b) => a - b));
  if (number !== hands.asked || !Array.isArray(deeds)) return;
  renew(element("deeds"), deeds.map(({ says, step }) => {
    const button = made("button", "", pick(says));
    button.type = "button";
    button.addEventListener("click", () => act(step));
    return button;
  }));
}

/// Once the run stands somewhere else, other things can be done.
function followHands(t) {
  if (hands.open && !state.playing && Math.floor(t) !== hands.at) showDeeds();
}

/** @param {object} step of the scenario's timeline */
function act(step) {
  change(({ steps }) => ({ steps: [...steps, step] }));
}

/**
 * Which nodes lie on the smaller side of a line.
 * @param {{x: number, y: number}[]} line
 */
function besides([from, to]) {
  const side = nodes.map((_, n) => {
    const at = map.places[n];
    return (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x) > 0;
  });
  const left = nodes.map((_, n) => n).filter((n) => side[n]), right = nodes.map((_, n) => n).filter((n) => !side[n]);
  return left.length <= right.length ? left : right;
}

/**
 * Whether a line goes through the network: between some node of the group and some other one.
 * @param {{x: number, y: number}[]} line
 * @param {number[]} group
 */
function parts([from, to], group) {
  const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 0;
  return map.places.some((other, n) => !group.includes(n) && group.some((g) => (
    turn(map.places[g], other, from) !== turn(map.places[g], other, to))));
}

/**
 * A stroke is a loop if it ends near its beginning, for its size.
 * @param {Spot[]} stroke
 */
function isLoop(stroke) {
  const from = (/** @type {Spot} */ point) => Math.hypot(point.x - stroke[0].x, point.y - stroke[0].y);
  const farthest = Math.max(...stroke.map(from));
  return farthest >= SHORTEST_LINE && from(stroke[stroke.length - 1]) < farthest / 2;
}

/**
 * A loop cuts off the nodes within it. Any other stroke is a straight line through the whole network.
 * @param {Spot[]} stroke
 */
function cutAlong(stroke) {
  const line = [stroke[0], stroke[stroke.length - 1]], pen = mapCanvas.getContext("2d");
  const loop = new Path2D(), { a, d } = pen.getTransform();
  for (const { x, y } of stroke) loop.lineTo(x, y);
  // The path is in pixels of the page, and the point in those of the screen.
  const isEnclosed = (/** @type {Spot} */ { x, y }) => pen.isPointInPath(loop, x * a, y * d);
  const group = isLoop(stroke) ? nodes.map((_, n) => n).filter((n) => isEnclosed(map.places[n])) : besides(line);
  if (!group.length || group.length === nodes.length || (!isLoop(stroke) && !parts(line, group))) return said("cutsNothing");
  // In its turn: the step's name and time depend on the steps before it.
  change(async ({ steps }) => {
    const deeds = await deedsFor(group);
    if (!Array.isArray(deeds) || !deeds.length) return null;
    return isBuiltHere() ? { steps: [deeds[0].step], replaces: true } : { steps: [...steps, deeds[0].step] };
  });
}

/** @param {PointerEvent} event */
function placeOf(event) {
  const box = mapCanvas.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}

function beginHands() {
  // A line may begin beside the network.
  mapCanvas.closest(".map").addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => {
    if (!hands.open || /** @type {HTMLElement} */ (event.target).closest("button, ul")) return;
    event.preventDefault();
    mapCanvas.setPointerCapture(event.pointerId);
    hands.line = [placeOf(event)];
  });
  mapCanvas.addEventListener("pointermove", (event) => {
    if (!hands.line) return;
    hands.line.push(placeOf(event));
    later();
  });
  mapCanvas.addEventListener("pointerup", () => {
    const line = hands.line;
    hands.line = null;
    if (!line) return;
    later();
    if (line.some(({ x, y }) => Math.hypot(x - line[0].x, y - line[0].y) >= SHORTEST_LINE)) return cutAlong(line);
    if (nodeAt(line[0]) >= 0) choose(nodeAt(line[0]));
  });
  mapCanvas.addEventListener("pointercancel", () => {
    hands.line = null;
    later();
  });
}

/// Over the network: who is chosen, and the line.
function drawHands(pen) {
  if (!hands.open) return;
  pen.save();
  pen.strokeStyle = colour("--accent");
  pen.lineWidth = 3;
  for (const n of hands.chosen) pen.stroke(outlineOf(n));
  if (hands.line) {
    const from = hands.line[0], to = hands.line[hands.line.length - 1], far = 1e4 / Math.max(Math.hypot(to.x - from.x, to.y - from.y), 1);
    const x = (to.x - from.x) * far, y = (to.y - from.y) * far;
    pen.strokeStyle = colour("--bad");
    pen.setLineDash([9, 6]);
    // A line is shown as long as it cuts.
    pen.beginPath();
    for (const point of isLoop(hands.line) ? hands.line : [{ x: from.x - x, y: from.y - y }, { x: to.x + x, y: to.y + y }]) pen.lineTo(point.x, point.y);
    pen.stroke();
  }
  pen.restore();
}
