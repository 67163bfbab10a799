// The lessons of a folder, by their sentences, with a small picture each.

const shelves = JSON.parse(document.getElementById("data").textContent);
const words = {
  live: ["Watch what happens, guess, and change it.", "Mire qué pasa, adivine y cámbielo."],
  recorded: ["Watch what happens, and guess what comes next.", "Mire qué pasa e intente adivinar qué viene después."],
  find: ["Find", "Buscar"],
  nothing: ["No lesson has these words.", "Ninguna lección tiene esas palabras."],
};
/// Recorded runs cannot be changed.
const says = words[shelves.every(({ cards }) => cards.every(({ live }) => live)) ? "live" : "recorded"];
/// A picture, and the part of it that has the middles of the nodes, in pixels.
const PICTURE = { width: 250, height: 116 }, INNER = { width: 190, height: 70 };
const field = /** @type {HTMLInputElement} */ (document.getElementById("find"));
const switches = [...document.querySelectorAll("[data-language]")].map((e) => /** @type {HTMLElement} */ (e));
const asked = new URLSearchParams(location.hash.slice(1)).get("lang");
let at = asked ? Number(asked === "es") : Number(document.documentElement.lang === "es" || navigator.language.startsWith("es"));

/// Letters without their accents.
const plain = (text) => text.normalize("NFD").replace(/[\u0300-\u036f]/g, "").toLowerCase();

/// From thousandths to pixels.
const placed = (x, y) => ({ x: PICTURE.width / 2 + (x / 1000 - 0.5) * INNER.width, y: PICTURE.height / 2 + (y / 1000 - 0.5) * INNER.height });
/// As Sketch::Way::Kind.
const LINK = 0, CUT = 1, TROUBLED = 2, CALL = 4;

function drawWay(pen, [kind, x, y, toX, toY]) {
  const from = placed(x, y), to = placed(toX, toY), middle = (from.x + to.x) / 2, isSound = kind === LINK || kind === CALL;
  pen.strokeStyle = colour(isSound ? "--down" : "--bad");
  pen.lineWidth = isSound ? 1.3 : 2;
  pen.setLineDash(isSound ? [] : [4, 3]);
  pen.beginPath();
  pen.moveTo(from.x, from.y);
  if (kind === CALL) pen.bezierCurveTo(middle, from.y, middle, to.y, to.x, to.y);
  else pen.lineTo(to.x, to.y);
  pen.stroke();
  pen.setLineDash([]);
  if (kind === CUT) cross(pen, middle, (from.y + to.y) / 2, 4);
}

/// An icon has 24 units, and its tile 36.
function drawSketchNode(pen, [x, y, paint, outline, filled], side) {
  const middle = placed(x, y), isOutlined = paint === "surface";
  pen.save();
  pen.translate(middle.x, middle.y);
  pen.scale(side / 36, side / 36);
  pen.beginPath();
  pen.roundRect(-18, -18, 36, 36, isOutlined ? 18 : 10);
  pen.fillStyle = colour("--paint-" + paint);
  pen.fill();
  pen.fillStyle = pen.strokeStyle = colour(isOutlined ? "--dim" : "--paper");
  pen.lineWidth = 1.8;
  pen.lineCap = pen.lineJoin = "round";
  if (isOutlined) pen.stroke();
  pen.translate(-12, -12);
  for (const path of [outline, filled]) pen.stroke(new Path2D(path));
  pen.fill(new Path2D(filled));
  pen.restore();
}

function draw(canvas, { nodes, ways, walls = [] }) {
  const pen = penOf(canvas, PICTURE.width, PICTURE.height), places = nodes.map(([x, y]) => placed(x, y));
  for (const x of walls) drawWay(pen, [TROUBLED, x, -180, x, 1180]);
  for (const way of ways) drawWay(pen, way);
  let side = 26;
  for (const a of places) for (const b of places) if (a !== b) side = Math.min(side, 0.84 * Math.hypot(a.x - b.x, a.y - b.y));
  for (const node of nodes) drawSketchNode(pen, node, Math.max(3, side));
}

/// Pages of an earlier version have cards without titles and words.
const titleOf = ({ title }) => (title ? title[at] : "");

function cardOf(shown) {
  const { address, name, about, sketch } = shown, title = titleOf(shown);
  const card = document.createElement("a"), picture = document.createElement("canvas"), says = document.createElement("span");
  card.className = "card";
  card.href = address + "#lang=" + (at ? "es" : "en");
  const headline = document.createElement("b");
  headline.textContent = shown.headline?.[at] || title || name;
  says.append(headline, about[at]);
  const small = document.createElement("small");
  small.textContent = title ? title + " · " + name : name;
  says.append(small);
  picture.setAttribute("aria-hidden", "true");
  draw(picture, sketch);
  card.append(picture, says);
  return card;
}

function show() {
  document.documentElement.lang = at ? "es" : "en";
  document.getElementById("says").textContent = says[at];
  document.getElementById("find-label").textContent = words.find[at];
  field.placeholder = words.find[at];
  for (const button of switches)
    button.setAttribute("aria-pressed", String((button.dataset.language === "es") === (at === 1)));
  const wanted = plain(field.value).split(/\s+/), whole = wanted.join(" ").trim();
  // Plurals have "s" or "es", in English and in Spanish.
  const isIn = (text) => (word) => text.includes(word) || (word.length > 5 && text.includes(word.replace(/e?s$/, "")));
  // Names come first, then titles, then sentences.
  const placeOf = ({ name, title, about }) =>
    [name, ...(title || []), ...about, whole].findIndex((text) => plain(text).includes(whole));
  const sections = shelves.map((shelf) => {
    const cards = shelf.cards.filter(({ name, title, about, headline = [], words: subjects }) => {
      const text = plain([...shelf.title, ...headline, ...about, ...(title || []), name, subjects || ""].join(" "));
      return wanted.every(isIn(text));
    }).sort((a, b) => placeOf(a) - placeOf(b));
    if (!cards.length) return null;
    const section = document.createElement("section"), title = document.createElement("h2");
    const about = document.createElement("p"), list = document.createElement("div");
    title.textContent = shelf.title[at];
    about.textContent = shelf.says[at];
    list.className = "cards";
    list.append(...cards.map(cardOf));
    section.append(title, about, list);
    return { section, place: placeOf(cards[0]) };
  }).filter((found) => found).sort((a, b) => a.place - b.place);
  document.getElementById("shelves").replaceChildren(...sections.map(({ section }) => section));
  document.getElementById("nothing").hidden = sections.length > 0;
  document.getElementById("nothing").textContent = words.nothing[at];
}

for (const button of switches)
  button.addEventListener("click", () => {
    at = button.dataset.language === "es" ? 1 : 0;
    show();
  });
field.addEventListener("input", show);
field.addEventListener("keydown", (event) => {
  const found = /** @type {HTMLElement | null} */ (document.querySelector(".card"));
  if (event.key === "Enter" && field.value && found) found.click();
});
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  palette.clear();
  show();
});
show();
