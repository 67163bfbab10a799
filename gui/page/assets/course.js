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
const PICTURE = 84;
const field = /** @type {HTMLInputElement} */ (document.getElementById("find"));
const switches = [...document.querySelectorAll("[data-language]")].map((e) => /** @type {HTMLElement} */ (e));
const asked = new URLSearchParams(location.hash.slice(1)).get("lang");
let at = asked ? Number(asked === "es") : Number(document.documentElement.lang === "es" || navigator.language.startsWith("es"));

/// Letters without their accents.
const plain = (text) => text.normalize("NFD").replace(/[\u0300-\u036f]/g, "").toLowerCase();

function drawWay(pen, [kind, x, y, toX, toY, bothWays], scale) {
  const LINK = 0, CUT = 1, TROUBLED = 2;
  pen.strokeStyle = colour(kind === LINK ? "--down" : kind === TROUBLED ? "--held" : "--bad");
  pen.lineWidth = kind === LINK ? 1 : 2;
  pen.setLineDash(kind === LINK ? [] : [4, 3]);
  pen.beginPath();
  pen.moveTo(x * scale, y * scale);
  pen.lineTo(toX * scale, toY * scale);
  pen.stroke();
  pen.setLineDash([]);
  if (kind === CUT && bothWays) cross(pen, ((x + toX) * scale) / 2, ((y + toY) * scale) / 2, 4);
}

function drawSketchNode(pen, [x, y, view, kind, mark, name], scale, r) {
  const NONE = 0, DOWN = 1, PAUSED = 2, ABSENT = 7;
  const own = kind === 0 ? r : r * 0.72, isThere = mark !== DOWN && mark !== ABSENT;
  shapePath(pen, kind % 6, x * scale, y * scale, own);
  pen.fillStyle = isThere ? viewColour(view) : colour("--panel");
  pen.fill();
  pen.lineWidth = 1;
  pen.strokeStyle = colour("--ink");
  pen.stroke();
  if (name.length === 1 && own > 6 && (mark === NONE || mark > PAUSED) && isThere) {
    pen.fillStyle = view < 0 ? "#ffffff" : inkOn(viewColour(view));
    pen.font = "600 " + Math.round(own * 1.3) + "px " + fontFamily;
    pen.textAlign = "center";
    pen.textBaseline = "middle";
    pen.fillText(name, x * scale, y * scale + 1);
  }
  pen.lineWidth = 2;
  pen.strokeStyle = colour(mark === DOWN ? "--bad" : "--ink");
  if (mark === DOWN) cross(pen, x * scale, y * scale, own);
  else if (mark === PAUSED) bars(pen, x * scale, y * scale, own * 0.6);
  else if (mark !== NONE && mark !== ABSENT) {
    pen.strokeStyle = colour("--bad");
    pen.setLineDash([3, 2]);
    pen.beginPath();
    pen.arc(x * scale, y * scale, own + 3, 0, 2 * Math.PI);
    pen.stroke();
    pen.setLineDash([]);
  }
}

function draw(canvas, { nodes, ways, lines }) {
  const pen = penOf(canvas, PICTURE, PICTURE), margin = 12, scale = (PICTURE - 2 * margin) / 1000;
  pen.translate(margin, margin);
  pen.strokeStyle = colour("--bad");
  pen.lineWidth = 2;
  pen.setLineDash([5, 3]);
  for (const line of lines) {
    pen.beginPath();
    for (let i = 0; i < line.length; i += 2) pen.lineTo(line[i] * scale, line[i + 1] * scale);
    pen.stroke();
  }
  pen.setLineDash([]);
  for (const way of ways) drawWay(pen, way, scale);
  const r = Math.max(2, Math.min(9, 26 / Math.sqrt(nodes.length)));
  for (const node of nodes) drawSketchNode(pen, node, scale, r);
}

/// Pages of an earlier version have cards without titles and words.
const titleOf = ({ title }) => (title ? title[at] : "");

function cardOf(shown) {
  const { address, name, about, sketch } = shown, title = titleOf(shown);
  const card = document.createElement("a"), picture = document.createElement("canvas"), says = document.createElement("span");
  card.className = "card";
  card.href = address + "#lang=" + (at ? "es" : "en");
  says.textContent = about[at] || name;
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
    const cards = shelf.cards.filter(({ name, title, about, words: subjects }) => {
      const text = plain([...shelf.title, ...about, ...(title || []), name, subjects || ""].join(" "));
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
