// Searches the sections of the manual with lunr. build.py writes them into search/sections.js.
"use strict";

(() => {
  /** @typedef {{location: string, page: string, title: string, text: string}} Section */
  /** @type {{lunr: any, manualSections: Section[]}} */
  const { lunr, manualSections: sections } = /** @type {any} */ (globalThis);
  const MOST_RESULTS = 20, EXCERPT_WORDS = 36;
  /** The weight of a page. Lists mention many topics without explaining them.
   * @type {[RegExp, number][]} */
  const WEIGHTS = [
    [/^(index|CHANGELOG|teaching\/statements|trust\/published-values)\.html|^(developing|tests)\//, 0.5],
    [/^(sim|scenarios)\/|^(es\/afirmaciones|reference\/(scenarios|metrics|glossary|commands))\.html/, 0.8],
    [/^how-do-i\.html/, 1.25], [/^(guides|teaching)\//, 1.1], [/./, 1],
  ];
  /** A word also finds the others of its group, with less weight. */
  const SYNONYMS = [
    "partition split cut isolate disconnect", "crash kill die dies", "fault failure outage", "latency delay lag rtt",
    "loss lose lost drop", "pause freeze hang stall gc", "restart reboot", "skew drift", "config configuration settings conf",
    "option flag parameter", "node member server host machine", "leader primary master", "replica standby follower",
    "postgres postgresql patroni", "kubernetes k8s", "akka pekko", "zone region datacenter datacentre az site",
    "ci pipeline jenkins gitlab", "assert assertion expectation invariant", "reproduce repeat deterministic determinism",
    "plot chart graph", "picture image screenshot png", "video animation gif", "gui window", "save export",
    "grade mark score", "homework assignment", "submit submission hand", "cheat copy plagiarism", "skeleton starter template",
    "custom own", "persist durable", "cite citation bibtex", "duration length", "analyze analyse diagnose", "license licence", "color colour", "embed publish", "create make write new", "maximum max limit largest", "mac macos", "sudo root admin", "uninstall remove clean",
    "deploy deployment rollout", "format layout", "speed performance fast", "nota calificar calificacion corregir",
    "reduce minimize minimise shrink", "alumno estudiante", "instalar instalacion",
  ];
  const SYNONYM_WEIGHT = 0.7;
  /** lunr's own list would drop commands and keys, such as `why`, `after` and `every`. */
  const STOP_WORDS = new Set("a an and are as be between by can do does from how i in is it me my of on should the to use using what which with como con para por de del el en la las los que un una y".split(" "));

  /** @type {Map<string, string>} */
  const stems = new Map();
  /** Ignores case, accents and punctuation, so `stable_after` finds `stable-after`. @param {string} text @returns {string[]} */
  function termsOf(text) {
    const words = text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
    return words.filter((word) => !STOP_WORDS.has(word)).map((word) => {
      if (!stems.has(word)) stems.set(word, lunr.stemmer(new lunr.Token(word)).toString());
      return stems.get(word);
    });
  }

  const documents = sections.map(({ page, title, text }, id) => ({ id, page: termsOf(page), title: termsOf(title), text: termsOf(text) }));
  const builder = new lunr.Builder();
  builder.field("page");
  builder.field("title", { boost: 2 });
  builder.field("text", { boost: 2 });
  builder.b(0.5);
  for (const one of documents) builder.add(one);
  const index = builder.build();

  const groups = SYNONYMS.map(termsOf);
  /** @param {string} term @returns {string[]} */
  const withSynonyms = (term) => [term, ...groups.filter((group) => group.includes(term)).flat()];

  /** Scores the sections that have the term or a synonym. An unknown term may be unfinished or mistyped.
   * @param {string} term @returns {Map<number, number>} */
  function scoresOf(term) {
    const scores = new Map(), isUnknown = !(term in index.invertedIndex) && withSynonyms(term).length === 1;
    for (const word of withSynonyms(term)) {
      const hits = index.query((/** @type {any} */ query) => {
        query.term(isUnknown ? `${word}*` : word);
        if (isUnknown && word.length > 4) query.term(word, { editDistance: 1 });
      });
      for (const { ref, score } of hits)
        scores.set(Number(ref), Math.max(scores.get(Number(ref)) ?? 0, score * (word === term ? 1 : SYNONYM_WEIGHT)));
    }
    return scores;
  }

  /** Prefers a section that has all terms in their order, and a title that has little else. @param {string[]} terms @returns {Section[]} */
  function find(terms) {
    const pairs = terms.slice(1).map((term, i) => ` ${terms[i]} ${term} `), byTerm = terms.map(scoresOf);
    const wanted = terms.flatMap(withSynonyms);
    const hits = documents.map(({ id, title, text }) => {
      const scores = byTerm.map((all) => all.get(id)).filter(Boolean), words = ` ${title.join(" ")} ${text.join(" ")} `;
      const [, weight] = WEIGHTS.find(([pages]) => pages.test(sections[id].location));
      const order = 1 + pairs.filter((pair) => words.includes(pair)).length / terms.length;
      const topic = 1 + title.filter((word) => wanted.includes(word)).length / (title.length + 1);
      // The root keeps one rare word from outweighing all others.
      return { id, score: text.length && scores.reduce((sum, one) => sum + Math.sqrt(one), 0) ** 2 * order * topic * weight };
    });
    return hits.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score).map(({ id }) => sections[id]);
  }

  /** @param {string} tag @param {...(string | Node)} content @returns {HTMLElement} */
  function make(tag, ...content) {
    const element = document.createElement(tag);
    element.append(...content);
    return element;
  }

  /** Returns the passage with the most different terms. @param {string} text @param {string[]} terms @returns {HTMLElement} */
  function excerpt(text, terms) {
    const words = text.replace(/ ([.,;:)])(?= |$)/g, "$1").split(" ");
    const found = words.map((word) => termsOf(word).filter((term) => terms.includes(term)));
    const counts = found.map((own, i) => own.length && new Set(found.slice(i, i + EXCERPT_WORDS / 2).flat()).size);
    const first = Math.max(counts.indexOf(Math.max(...counts)) - EXCERPT_WORDS / 4, 0), end = first + EXCERPT_WORDS;
    const shown = words.slice(first, end).map((word, i) => found[first + i].length ? make("b", `${word} `) : `${word} `);
    return make("p", first > 0 ? "… " : "", ...shown, end < words.length ? "…" : "");
  }

  const field = document.querySelector("input");
  function show() {
    const terms = termsOf(field.value), found = terms.length ? find(terms).slice(0, MOST_RESULTS) : [];
    document.getElementById("status").textContent = found.length ? "" : terms.length ? "No section has these words." : "Type a few words.";
    document.getElementById("results").replaceChildren(...found.map(({ location, page, title, text }) => {
      const link = make("a", page === title ? page : `${page} › ${title}`);
      link.setAttribute("href", location);
      return make("li", link, excerpt(text, terms.flatMap(withSynonyms)));
    }));
  }

  field.value = new URLSearchParams(location.search).get("q") ?? "";
  field.addEventListener("input", () => {
    history.replaceState(null, "", `?${new URLSearchParams({ q: field.value })}`);
    show();
  });
  field.focus();
  show();
})();
