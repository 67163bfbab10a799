// The network of a run without a scene: nodes on a circle, in the shape and colour of the group they believe in; who is apart from whom;
// messages on their way.
const mapCanvas = element("map");
const map = { width: 0, height: 0, middle: 0, places: [], radius: 0, reach: 0, node: 0, names: 0, isInward: false, widest: 0, walls: new Map(), nodes: "" };

/// Around the circle, with a gap before whoever is of another side or group than the one before.
function orderCircle() {
  const order = run.circle.flatMap((part, side) => part.map((n) => ({ n, side })));
  return order.map(({ n, side }, i) => (
    { n, gap: i > 0 && (side !== order[i - 1].side || nodes[n].group !== nodes[order[i - 1].n].group) }));
}
let circle;

/// Where names stand: in or under their nodes; beside them where those are many; along the rays in a crowd, or where they are long.
const UNDER = 0, BESIDE = 1, RAYS = 2;
const nameFont = "600 15px " + fontFamily, badgeFont = "600 12px " + fontFamily;

/// Half a place between groups, and as much to close the circle.
let placesOnCircle;

function takeMap() {
  // After a change everybody stays in place.
  const names = nodes.map((node) => node.id).join("\n");
  if (names !== map.nodes) (circle = orderCircle()), (openedNode = -1);
  map.nodes = names;
  placesOnCircle = nodes.length + 0.5 * circle.filter((c) => c.gap).length + (circle.some((c) => c.gap) ? 0.5 : 0);
  map.places.length = 0;
  scene.film = undefined;
  document.body.classList.toggle("badged", run.scenes.films.length > 0);
  document.body.classList.toggle("lacks-messages", run.messagesFrom > run.from || run.messagesUntil < run.until);
  mapCanvas.tabIndex = run.badgeChanges.length ? 0 : -1;
}

/// A point of the ellipse, this share of its length after the topmost one: nodes are equally far from each other.
function placeOnRing(share) {
  const steps = 360, at = (i) => (2 * Math.PI * i) / steps - Math.PI / 2;
  const piece = (i) => Math.hypot(map.reach * Math.sin(at(i + 0.5)), map.radius * Math.cos(at(i + 0.5)));
  let left = 0;
  for (let i = 0; i < steps; ++i) left += piece(i) * share;
  let step = 0;
  for (; step < steps && left > piece(step); ++step) left -= piece(step);
  const angle = at(step + left / piece(step));
  return { angle, x: map.width / 2 + map.reach * Math.cos(angle), y: map.middle + map.radius * Math.sin(angle) };
}

function layOutMap() {
  const box = mapCanvas.parentElement.getBoundingClientRect();
  map.width = box.width;
  map.height = box.height;
  map.walls.clear();
  const pen = mapCanvas.getContext("2d");
  pen.font = nameFont;
  map.widest = nodes.reduce((most, node) => Math.max(most, pen.measureText(node.name).width), 10);
  const isSmall = Math.min(map.width, map.height) < 360;
  map.names = nodes.length <= 16 ? UNDER : nodes.length <= (isSmall ? 22 : 40) && map.widest < 45 ? BESIDE : RAYS;
  // A low picture has smaller nodes; a crown and a line of words keep their size.
  const largest = map.names === UNDER ? Math.min(36, map.height / 10) : 19;
  // Around a small picture there is no room for the names of a crowd: they stand within the circle.
  map.isInward = isSmall && map.names === RAYS;
  const [aside, above, below] = map.isInward ? [24, 24, 24] : map.names === UNDER ? [Math.max(largest, map.widest / 2) + 14, largest + 24, largest + 30]
    : map.names === BESIDE ? [Math.min(map.widest, map.width / 5) + 34, 40, 40]
    : Array(3).fill(Math.min(map.widest, 70) + 14);
  const wide = Math.max(40, map.width / 2 - aside), high = Math.max(30, (map.height - above - below) / 2);
  const stretch = map.names === RAYS && !map.isInward ? 1 : 2.2;
  map.reach = Math.min(wide, high * stretch);
  map.radius = Math.min(high, wide * 1.3);
  map.middle = above + high;
  let place = 0;
  for (const { n, gap } of circle) {
    if (gap) place += 0.5;
    // Two stand side by side.
    map.places[n] = placeOnRing((place / placesOnCircle + (nodes.length === 2 ? 0.75 : 0)) % 1);
    place += 1;
  }
  // Room between neighbours for what is written under a node.
  const nearest = circle.reduce((least, { n }, i) => {
    const a = map.places[n], b = map.places[circle[(i + 1) % circle.length].n];
    return a === b ? least : Math.min(least, Math.hypot(a.x - b.x, a.y - b.y));
  }, Infinity);
  map.node = Math.max(3, Math.min(largest, nearest * 0.33));
  chooseFilm();
}

/**
 * @param {Spot} point
 * @returns {number} the node at or near it; -1 if there is none
 */
function nodeAt(point) {
  const isIn = (/** @type {CardBox} */ { x, y, width, height }) => x <= point.x && point.x <= x + width && y <= point.y && point.y <= y + height;
  if (scene.film) return scene.boxes.findIndex((box) => box && isIn(box));
  const distance = (/** @type {number} */ n) => Math.hypot(map.places[n].x - point.x, map.places[n].y - point.y);
  const nearest = nodes.reduce((best, _, n) => (distance(n) < distance(best) ? n : best), 0);
  return distance(nearest) < map.node + 14 ? nearest : -1;
}

/**
 * The messages that take less than `least` and are drawn for that long, as slow_down() in gui/model/map/tokens.hpp chooses them.
 * @param {number} t
 * @param {number} least
 * @returns {Set<object>}
 */
function slowedMessages(t, least) {
  const SLOTS = 4, MOST = 40, slots = new Set(), apart = sides.at(t);
  const isCut = (m) => apart && apart.walls.some((w) => w.kind === CUT && w.from === apart.sideOf[m.from] && w.to === apart.sideOf[m.to]);
  let shown = [];
  for (let i = countUntil(sentTimes, t - least - least / SLOTS); i < messages.length && sentTimes[i] <= t; ++i) {
    const m = messages[i], slot = [m.from, m.to, Math.floor((m.sent * SLOTS) / least)].join();
    if (m.kind !== "ok" || m.ended - m.sent >= least) continue;
    if ((m.bytes || !slots.has(slot)) && t < m.sent + least && !(t > m.ended && isCut(m))) shown.push(i);
    slots.add(slot);
  }
  for (let bit = 1 << 31; shown.length > MOST && bit; bit >>>= 1) shown = shown.filter((i) => messages[i].bytes || !(Math.imul(i, 2654435769) & bit));
  return new Set(shown.map((i) => messages[i]));
}

function drawFlying(pen, t, fade) {
  // A loss stays for 0.7 s of the viewer's time, and a fast message for 0.4 s.
  const least = Math.min((fade * 4) / 7, 5e6), slowed = slowedMessages(t, least);
  // Over the many small ones that wait behind them.
  const lorries = [], small = new Set();
  eachMessage(t - fade, t, (m) => {
    const route = routeOf(m);
    // As in the window, a counter stands for the messages that wait.
    const willWait = m.waitsAfter !== undefined;
    if (!route || (willWait && t >= m.sent + m.waitsAfter)) return;
    const isSlowed = m.kind === "ok" && !willWait && m.ended - m.sent < least, took = isSlowed ? least : Math.max(m.waitsAfter ?? m.ended - m.sent, 1);
    if (isSlowed && t >= m.ended && !slowed.has(m)) return;
    const over = t > m.sent + took;
    if (over && m.kind !== "lost") return;
    const goes = willWait ? 0.9 * route.wall : m.kind === "lost" && !m.atTarget ? route.wall : 1;
    const share = over ? goes : goes * ((t - m.sent) / took);
    const { x, y, angle } = spotOnRoute(route.points, share, !scene.film ? 0 : m.bytes ? 40 : 6);
    if (over) {
      pen.strokeStyle = colour("--bad");
      pen.lineWidth = 2.5;
      pen.globalAlpha = Math.max(0.15, 1 - (t - m.ended) / fade);
      cross(pen, x, y, 4.5);
      pen.globalAlpha = 1;
      return;
    }
    pen.strokeStyle = pen.fillStyle = colour("--accent");
    pen.lineWidth = 1;
    pen.globalAlpha = isSlowed ? 0.12 : 0.5;
    if (!scene.film) pen.stroke(pathOf([route.points[0], { x, y }]));
    pen.globalAlpha = 1;
    if (m.bytes) return lorries.push([x, y, angle, m.bytes]);
    if (showsKinds()) {
      small.add(m.name);
      return drawKind(pen, m.name, x, y, angle, map.names === UNDER ? 5.5 : 4.5);
    }
    pen.beginPath();
    pen.arc(x, y, map.node > 24 ? 5 : 3.5, 0, 2 * Math.PI);
    pen.fill();
  });
  for (const place of lorries) lorry(pen, ...place);
  if (showsKinds()) nameKinds(small);
}

/// By node, what is wrong with it and shows neither at its state nor at its links.
function hiddenTroublesAt(t) {
  const words = new Map();
  for (const { trouble, troubled, begin, end } of faults)
    if (trouble && begin <= t && t < end) for (const node of troubled) words.set(node, text(trouble));
  return words;
}

function drawTroubled(pen, i) {
  const { x, y } = map.places[i];
  pen.save();
  pen.strokeStyle = colour("--bad");
  pen.lineWidth = 2;
  pen.setLineDash([5, 4]);
  pen.beginPath();
  pen.arc(x, y, map.node * 1.12 + 4, 0, 2 * Math.PI);
  pen.stroke();
  pen.restore();
}

function drawNode(pen, i, look) {
  const { x, y } = map.places[i], r = map.node;
  const gone = look.status === DOWN || look.status === ABSENT;
  pen.save();
  pen.lineWidth = r > 7 ? 2 : 1;
  shapePath(pen, gone ? -1 : look.view, x, y, r);
  pen.fillStyle = gone || look.view < 0 ? colour("--panel") : viewColour(look.view);
  pen.fill();
  pen.strokeStyle = gone || look.view < 0 ? colour("--down") : colour("--ink");
  if (look.status === ABSENT) pen.setLineDash([2, 3]);
  pen.stroke();
  pen.setLineDash([]);
  if (look.status === DOWN) {
    pen.strokeStyle = colour("--ink");
    pen.lineWidth = r > 7 ? 2.5 : 1.5;
    cross(pen, x, y, r * 0.55);
  } else if (look.status === PAUSED) {
    pen.fillStyle = colour("--paper");
    pen.strokeStyle = colour("--ink");
    const bar = Math.max(2, r * 0.28);
    for (const dx of [-bar * 1.5, bar * 0.5]) {
      pen.fillRect(x + dx, y - r * 0.5, bar, r);
      pen.lineWidth = 1;
      pen.strokeRect(x + dx, y - r * 0.5, bar, r);
    }
  }
  pen.restore();
}

/// The flag that tells most about a node.
const badgeOf = (look) => (look.status === UP && look.badge >= 0 ? pick(run.badges[look.badge]) : "");
const stateOf = (look) => (look.status === UP ? "" : text(["", "down", "absent", "paused"][look.status]));

function drawName(pen, i, look, trouble) {
  pen.save();
  if (map.names === RAYS) drawNameOnRay(pen, i);
  else if (map.names === BESIDE) drawNameBeside(pen, i, look);
  else drawNameUnder(pen, i, look, trouble);
  pen.restore();
}

/// On paper of its own, so that no line crosses it out.
function drawWords(pen, words, x, y, ink) {
  const half = pen.measureText(words).width / 2 + 3;
  pen.fillStyle = colour("--paper");
  pen.globalAlpha = 0.8;
  pen.fillRect(x - half, y - 8, 2 * half, 16);
  pen.globalAlpha = 1;
  pen.fillStyle = colour(ink);
  pen.fillText(words, x, y);
}

function drawNameUnder(pen, i, look, trouble) {
  const { x, y } = map.places[i], r = map.node, { name } = nodes[i], badge = badgeOf(look);
  pen.textAlign = "center";
  pen.textBaseline = "middle";
  pen.font = nameFont;
  let under = y + r + 11;
  if (r > 10 && pen.measureText(name).width < 1.5 * r) {
    const hasGroup = look.status === UP && look.view >= 0;
    if (look.status === DOWN) drawWords(pen, name, x, y, "--ink");
    else {
      pen.fillStyle = hasGroup ? inkOn(viewColour(look.view)) : colour("--ink");
      // A triangle is widest below its middle.
      if (look.status !== PAUSED) pen.fillText(name, x, y + (hasGroup && look.view % 8 === 2 ? r * 0.2 : 0) + 1);
    }
  }
  if (look.status === PAUSED || !(r > 10 && pen.measureText(name).width < 1.5 * r)) {
    drawWords(pen, name, x, under, "--ink");
    under += 15;
  }
  const small = [badge || stateOf(look), trouble].filter((part) => part).join(" · ");
  pen.font = badgeFont;
  if (small) drawWords(pen, small, x, under, badge ? "--ink" : "--dim");
  if (look.hasCrown) crown(pen, x, y - r - 11, 9);
}

function drawNameBeside(pen, i, look) {
  const { x, y, angle } = map.places[i], r = map.node;
  // Beside the topmost and the lowest node the others' names go outwards.
  pen.textAlign = Math.abs(Math.cos(angle)) < 0.1 ? "center" : Math.cos(angle) > 0 ? "left" : "right";
  pen.textBaseline = "middle";
  pen.font = nameFont;
  pen.fillStyle = colour("--ink");
  pen.fillText(nodes[i].name, x + Math.cos(angle) * (r + 8), y + Math.sin(angle) * (r + 13));
  if (look.hasCrown) crown(pen, x, y, r * 0.5);
}

/// As many names as there is room for.
function drawNameOnRay(pen, i) {
  const { x, y, angle } = map.places[i], r = map.node, way = map.isInward ? -1 : 1;
  if (i % Math.ceil((nodes.length * 11) / (2 * Math.PI * map.radius * (map.isInward ? 0.5 : 1))) !== 0) return;
  pen.font = "11px " + fontFamily;
  pen.fillStyle = colour("--ink");
  pen.translate(x + way * Math.cos(angle) * (r + 5), y + way * Math.sin(angle) * (r + 5));
  const left = Math.cos(angle) < -0.01;
  pen.rotate(left ? angle + Math.PI : angle);
  pen.textAlign = left !== map.isInward ? "right" : "left";
  pen.textBaseline = "middle";
  pen.fillText(nodes[i].name, 0, 0);
}

/**
 * Each node draws its own half of a connection.
 * @param {CanvasRenderingContext2D} pen
 * @param {number} t
 */
function drawConnections(pen, t) {
  for (const { node, peer, isOpen } of connections.at(t)?.ends ?? []) {
    const from = map.places[node], to = map.places[peer];
    pen.strokeStyle = colour(isOpen ? "--ink" : "--bad");
    pen.lineWidth = nodes.length > 12 ? 0.7 : 2;
    pen.setLineDash(isOpen ? [] : [2, 4]);
    pen.stroke(pathOf([from, { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }]));
  }
  pen.setLineDash([]);
}

function drawMap(t, fade) {
  if (!map.width) return;
  const pen = penOf(mapCanvas, map.width, map.height);
  element("no-messages").hidden = run.messagesFrom <= t && t <= run.messagesUntil;
  const line = scene.film ? undefined : sceneLines.at(t), words = line ? pick(line.says) : "";
  if (element("scene-line").textContent !== words) element("scene-line").textContent = words;
  (scene.film ? drawScene : drawDots)(pen, t, fade);
  drawHands(pen);
}

function drawDots(pen, t, fade) {
  const moment = sides.at(t);
  const hasWalls = moment && moment.walls.length > 0;
  if (hasWalls) drawSides(pen, moment);
  drawConnections(pen, t);
  drawFlying(pen, t, fade);
  if (hasWalls) drawWalls(pen, moment);
  if (openedNode < 0) drawTally(pen, t);
  const now = looks.map((l) => l.at(t));
  const troubles = hiddenTroublesAt(t);
  now.forEach((look, i) => (drawNode(pen, i, look), drawBarAsDot(pen, i, t)));
  for (const node of troubles.keys()) drawTroubled(pen, node);
  now.forEach((look, i) => drawName(pen, i, look, troubles.get(i)));
  drawOpenedBadge(pen, t);
}
