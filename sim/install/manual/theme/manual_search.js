// Searches the sections of the manual with lunr. build.py writes them into search/sections.js.
"use strict";

(() => {
  /** @typedef {{location: string, page: string, title: string, text: string}} Section */
  /** @type {{lunr: any, manualSections: Section[]}} */
  const { lunr, manualSections: sections } = /** @type {any} */ (globalThis);
  const MOST_RESULTS = 20, EXCERPT_WORDS = 36;
  /** These pages mention many topics without explaining them. */
  const LISTS = /^(index|CHANGELOG|teaching\/statements|es\/afirmaciones|trust\/published-values|reference\/scenarios)\.html|^developing\//;
  /** lunr's own list would drop commands and keys, such as `why`, `after` and `every`. */
  const STOP_WORDS = new Set("a an and are as be can do does how i in is it my of on the to what with como de del el en la las los que un una y".split(" "));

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

  /** Prefers a section that has all terms, and has them in their order. @param {string[]} terms @returns {Section[]} */
  function find(terms) {
    const pairs = terms.slice(1).map((term, i) => ` ${terms[i]} ${term} `);
    const hits = index.query((/** @type {any} */ query) => {
      for (const term of terms) query.term(term in index.invertedIndex ? term : `${term}*`);
    });
    for (const hit of hits) {
      const { title, text } = documents[hit.ref], all = ` ${title.join(" ")} ${text.join(" ")} `;
      hit.score *= Math.min(Object.keys(hit.matchData.metadata).length, terms.length);
      hit.score *= 1 + pairs.filter((pair) => all.includes(pair)).length / terms.length;
      if (LISTS.test(sections[hit.ref].location) || !text.length) hit.score /= 2;
    }
    return hits.sort((a, b) => b.score - a.score).map((hit) => sections[hit.ref]);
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
      return make("li", link, excerpt(text, terms));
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
