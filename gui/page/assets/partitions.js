// Who is apart from whom: an outline around each side of a cut, and the wall or the links between them.

/// The line with the most room on both sides between two sets of points, or nothing if no line parts them. It
/// leaves others alone, which stand between the two.
function wallBetween(a, b, others) {
  let best = null;
  for (let step = 0; step < 120; ++step) {
    const angle = (2 * Math.PI * step) / 120;
    const along = (p) => (p.x - map.width / 2) * Math.cos(angle) + (p.y - map.middle) * Math.sin(angle);
    const near = Math.max(...a.map(along)), far = Math.min(...b.map(along));
    const stops = [near, ...others.map(along).filter((at) => near < at && at < far), far].sort((p, q) => p - q);
    for (let i = 1; near < far && i < stops.length; ++i) {
      const room = stops[i] - stops[i - 1];
      if (room > (best ? best.room + 0.5 : 1)) best = { room, angle, at: (stops[i] + stops[i - 1]) / 2 };
    }
  }
  if (!best) return null;
  const reach = Math.max(map.radius, map.reach) * 1.1;
  const half = Math.sqrt(Math.max(reach * reach - best.at * best.at, reach * reach * 0.05));
  const x = map.width / 2 + best.at * Math.cos(best.angle), y = map.middle + best.at * Math.sin(best.angle);
  return { x, y, angle: best.angle, dx: -Math.sin(best.angle) * half, dy: Math.cos(best.angle) * half };
}

/**
 * Points on the edge of a node, which a wall must not cross.
 * @param {number} node
 * @returns {Spot[]}
 */
const rimOf = (node) => Array.from({ length: 8 }, (_, i) => (
  { x: map.places[node].x + map.node * Math.cos((i * Math.PI) / 4), y: map.places[node].y + map.node * Math.sin((i * Math.PI) / 4) }));

/// A link is drawn in so many straight pieces.
const LINK_PIECES = 24;

/**
 * @param {number} from
 * @param {number} to
 * @returns {Spot[]}
 */
const linkBetween = (from, to) => Array.from({ length: LINK_PIECES + 1 }, (_, i) => spotOnRoute([map.places[from], map.places[to]], i / LINK_PIECES, 0));

/// What is to be drawn between the sides of a moment: walls where a line parts them, else links.
function wallsOf(moment) {
  if (map.walls.has(moment)) return map.walls.get(moment);
  const members = [];
  moment.sideOf.forEach((side, node) => (members[side] = members[side] || []).push(node));
  const drawn = [];
  const seen = new Set();
  for (const wall of moment.walls) {
    if (seen.has(wall.to + ">" + wall.from + ">" + wall.kind)) continue;
    seen.add(wall.from + ">" + wall.to + ">" + wall.kind);
    const both = moment.walls.some((w) => w.from === wall.to && w.to === wall.from && w.kind === wall.kind);
    const a = members[wall.from], b = members[wall.to];
    const within = wall.from === wall.to;
    const pairs = within ? (a.length * (a.length - 1)) / 2 : a.length * b.length;
    // A wall says that the whole network is parted; few links say it of themselves.
    const tells = pairs > 60 || (a.length + b.length) * 2 > nodes.length;
    const others = map.places.filter((_, n) => !a.includes(n) && !b.includes(n)), placesOf = (side) => side.flatMap(rimOf);
    const line = within || !tells ? null : wallBetween(placesOf(a), placesOf(b), others);
    if (line) drawn.push({ kind: wall.kind, line, both });
    else if (within && pairs > 60) drawn.push({ kind: wall.kind, ring: true, both: true });
    else
      for (const from of a)
        for (const to of b)
          if (from !== to && (!within || from < to))
            drawn.push({ kind: wall.kind, link: linkBetween(from, to), thin: pairs > 12, both });
  }
  map.walls.set(moment, drawn);
  return drawn;
}

function wallStyle(pen, kind) {
  pen.strokeStyle = pen.fillStyle = colour(kind === CUT ? "--bad" : "--held");
  pen.setLineDash(kind === CUT ? [9, 6] : kind === HELD ? [10, 4, 2, 4] : [2, 5]);
}

/**
 * In the pen's colour.
 * @param {CanvasRenderingContext2D} pen
 * @param {Spot} tail
 * @param {Spot} tip
 */
function drawArrow(pen, tail, tip) {
  const angle = Math.atan2(tip.y - tail.y, tip.x - tail.x);
  const back = (/** @type {number} */ turn, length = 13) => ({ x: tip.x - length * Math.cos(angle + turn), y: tip.y - length * Math.sin(angle + turn) });
  pen.setLineDash([]);
  pen.stroke(pathOf([tail, back(0, 9)]));
  pen.fill(pathOf([tip, back(0.5), back(-0.5)]));
}

/// At a one-way wall, coloured arrows end at a bar. Dark ones pass through it in the other direction.
function drawDirections(pen, line, kind) {
  const c = Math.cos(line.angle), s = Math.sin(line.angle), half = Math.hypot(line.dx, line.dy);
  // The wall may be longer than the picture.
  const inside = Math.min(half, (map.width / 2 - 20) / Math.max(Math.abs(s), 0.01), (map.height / 2 - 20) / Math.max(Math.abs(c), 0.01));
  const at = (along, across) => ({ x: line.x - s * along + c * across, y: line.y + c * along + s * across });
  for (const along of [-0.7 * inside, 0.7 * inside]) {
    wallStyle(pen, kind);
    drawArrow(pen, at(along - 15, -26), at(along - 15, -3));
    pen.lineWidth = 6;
    pen.lineCap = "butt";
    pen.stroke(pathOf([at(along - 26, 0), at(along - 4, 0)]));
    pen.lineWidth = 3;
    pen.strokeStyle = pen.fillStyle = colour("--ink");
    drawArrow(pen, at(along + 15, 14), at(along + 15, -20));
  }
}

function drawWalls(pen, moment) {
  pen.save();
  for (const { kind, line, link, ring, thin, both } of wallsOf(moment)) {
    wallStyle(pen, kind);
    pen.lineWidth = link ? (thin ? 1 : 2) : 3;
    pen.beginPath();
    if (ring) {
      // Links among all of them.
      pen.ellipse(map.width / 2, map.middle, map.reach * 0.8, map.radius * 0.8, 0, 0, 2 * Math.PI);
      pen.stroke();
      continue;
    }
    if (link) {
      pen.globalAlpha = thin ? 0.5 : 0.8;
      for (const { x, y } of link) pen.lineTo(x, y);
      pen.stroke();
      pen.globalAlpha = 1;
      if (!both && !thin) drawArrow(pen, link[LINK_PIECES / 2 - 1], link[LINK_PIECES / 2 + 1]);
      continue;
    }
    pen.moveTo(line.x - line.dx, line.y - line.dy);
    pen.lineTo(line.x + line.dx, line.y + line.dy);
    pen.stroke();
    pen.setLineDash([]);
    if (!both) drawDirections(pen, line, kind);
  }
  pen.restore();
}

/// The outermost of some points, around them.
function hullOf(points) {
  const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
  const half = (sorted) => sorted.reduce((hull, p) => {
    while (hull.length > 1 && turn(hull[hull.length - 2], hull[hull.length - 1], p) <= 0) hull.pop();
    return [...hull, p];
  }, []).slice(0, -1);
  const sorted = [...points].sort((a, b) => a.x - b.x || a.y - b.y);
  return sorted.length < 3 ? sorted : [...half(sorted), ...half([...sorted].reverse())];
}

function pathOf(hull) {
  const path = new Path2D();
  hull.forEach((p, i) => (i ? path.lineTo(p.x, p.y) : path.moveTo(p.x, p.y)));
  // A single node has a length too: a line without one has no round ends.
  if (hull.length === 1) path.lineTo(hull[0].x + 0.01, hull[0].y);
  path.closePath();
  return path;
}

/// Sides have a border and no colour: that is their groups'. None where others stand among them.
function drawSides(pen, moment) {
  const apart = new Set(moment.walls.filter((w) => w.kind === CUT && w.from !== w.to).flatMap((w) => [w.from, w.to]));
  pen.save();
  pen.lineJoin = pen.lineCap = "round";
  for (const side of apart) {
    const path = pathOf(hullOf(nodes.flatMap((_, n) => (moment.sideOf[n] === side ? [map.places[n]] : []))));
    const room = 2 * (map.node + Math.min(10, map.node / 2));
    pen.lineWidth = room;
    const isMixed = map.places.some((p, n) => moment.sideOf[n] !== side &&
      (inPath(pen, path, p, false) || inPath(pen, path, p, true)));
    if (isMixed) continue;
    for (const [ink, width] of [["--down", room + 3], ["--paper", room]]) {
      pen.lineWidth = width;
      pen.strokeStyle = pen.fillStyle = colour(ink);
      pen.stroke(path);
      pen.fill(path);
    }
  }
  pen.restore();
}

/// The path is in pixels of the page, the test in those of the screen.
function inPath(pen, path, { x, y }, onStroke) {
  const { a, d } = pen.getTransform();
  return onStroke ? pen.isPointInStroke(path, x * a, y * d) : pen.isPointInPath(path, x * a, y * d);
}
