// The canvas of the scene, and the messages on their way.
const mapCanvas = element("map");
const map = { width: 0, height: 0, places: [], nodes: "" };

function takeMap() {
  const names = nodes.map((node) => node.id).join("\n");
  if (names !== map.nodes) openedNode = -1;
  map.nodes = names;
  map.places.length = 0;
  scene.film = undefined;
  document.body.classList.toggle("lacks-messages", run.messagesFrom > run.from || run.messagesUntil < run.until);
  mapCanvas.tabIndex = run.badgeChanges.length ? 0 : -1;
  routineSwitch.parentElement.hidden = !run.scenes.messageUses.includes(ROUTINE_MESSAGE);
  routineSwitch.onchange = later;
}

function layOutMap() {
  const box = mapCanvas.parentElement.getBoundingClientRect();
  map.width = box.width;
  map.height = box.height;
  chooseFilm();
}

/**
 * @param {Spot} point
 * @returns {number} the node at it; -1 if there is none
 */
function nodeAt(point) {
  const isIn = (/** @type {CardBox} */ { x, y, width, height }) => x <= point.x && point.x <= x + width && y <= point.y && point.y <= y + height;
  return scene.boxes.findIndex((box) => box && isIn(box));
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
    if (m.kind !== "ok" || m.ended - m.sent >= least || !routeOf(m)) continue;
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
    const { x, y, angle } = spotOnRoute(route.points, share, m.bytes ? 40 : 6);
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
    if (m.bytes) return lorries.push([x, y, angle, m.bytes]);
    if (showsKinds() && m.use !== MESSAGE_ON_LINE) {
      small.add(m.name);
      return drawKind(pen, m.name, x, y, angle, 5.5);
    }
    pen.beginPath();
    pen.arc(x, y, showsKinds() ? 4.5 : 3.5, 0, 2 * Math.PI);
    pen.fill();
  });
  for (const place of lorries) lorry(pen, ...place);
  if (showsKinds()) nameKinds(small);
}

function drawMap(t, fade) {
  if (!map.width) return;
  const pen = penOf(mapCanvas, map.width, map.height);
  element("no-messages").hidden = run.messagesFrom <= t && t <= run.messagesUntil;
  if (!scene.film) return;
  mapCanvas.title = openedNode < 0 ? "" : badgeSentence(openedNode, t) || nodes[openedNode].name;
  drawScene(pen, t, fade);
  drawHands(pen);
}
