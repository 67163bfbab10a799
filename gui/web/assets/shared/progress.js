// What a student has done in a course. The start page and the pages of runs share it through the browser's storage.
// Firefox gives each page on a disk its own storage, so there the links carry it too.

/**
 * @typedef {object} Standing
 * @property {number} round When the student last started over; 0 before that. Unit: milliseconds since 1970.
 * @property {string[]} done Ids of lessons.
 * @property {string} at The lesson that the student worked on last.
 * @property {number} question The next question of that lesson, from 0; -1 if there is none.
 * @property {number} when When `at` and `question` were set.
 */

export class Progress {
  /** @param {string} course its name */
  constructor(course) {
    this.prefix = "netsplit course " + JSON.stringify(course) + " ";
    /** @type {Standing} */
    this.now = { round: 0, done: [], at: "", question: -1, when: 0 };
    this.refresh();
    try {
      this.merge(JSON.parse(this.takeFromAddress("progress")));
    } catch {
      // A link that was cut short carries nothing.
    }
    this.write("progress", this.now);
  }

  /**
   * @param {string} key
   * @returns {any} null if nothing is stored, or if the browser refuses
   */
  read(key) {
    try {
      return JSON.parse(localStorage.getItem(this.prefix + key));
    } catch {
      this.setAside(key);
      return null;
    }
  }

  /**
   * Keeps a copy of a damaged entry, which the next write replaces.
   * @param {string} key
   */
  setAside(key) {
    try {
      localStorage.setItem(this.prefix + "damaged " + key, localStorage.getItem(this.prefix + key));
    } catch {
      // The browser refuses storage.
    }
  }

  /**
   * @param {string} key
   * @param {any} value
   */
  write(key, value) {
    try {
      localStorage.setItem(this.prefix + key, JSON.stringify(value));
    } catch {
      // The course also works without storage.
    }
  }

  /** Takes in what other pages and tabs have stored. */
  refresh() {
    this.merge(this.read("progress"));
  }

  /** @param {any} other a Standing from outside, which may be damaged */
  merge(other) {
    if (!other || !Array.isArray(other.done) || !(other.round >= this.now.round)) return;
    if (other.round > this.now.round) this.now = { round: Number(other.round), done: [], at: "", question: -1, when: 0 };
    this.now.done = [...new Set([...this.now.done, ...other.done.map(String)])];
    if (other.when > this.now.when)
      Object.assign(this.now, { at: String(other.at), question: Number(other.question), when: Number(other.when) });
  }

  /** @param {string} lesson */
  isDone(lesson) {
    return this.now.done.includes(lesson);
  }

  /**
   * A look back at a finished lesson does not move the student's place.
   * @param {string} lesson
   * @param {{question?: number, isDone?: boolean}} how
   */
  visit(lesson, { question = -1, isDone = false }) {
    this.refresh();
    if (this.isDone(lesson)) return;
    this.merge({ round: this.now.round, done: isDone ? [lesson] : [], at: lesson, question, when: Math.max(Date.now(), this.now.when + 1) });
    this.write("progress", this.now);
  }

  /**
   * Answers and places count only in the round in which they were kept.
   * @param {string} key
   * @returns {any} null if there is nothing
   */
  recall(key) {
    const kept = this.read("work " + key);
    return kept && kept.round === this.now.round ? kept.value : null;
  }

  /**
   * @param {string} key
   * @param {any} value
   */
  keep(key, value) {
    this.write("work " + key, { round: this.now.round, value });
  }

  /** @returns {string[]} the keys of all kept work */
  keys() {
    const prefix = this.prefix + "work ";
    try {
      return Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
    } catch {
      return [];
    }
  }

  startOver() {
    this.refresh();
    this.merge({ round: Math.max(Date.now(), this.now.round + 1), done: [] });
    try {
      for (const key of Object.keys(localStorage)) if (key.startsWith(this.prefix + "work ")) localStorage.removeItem(key);
    } catch {
      // Nothing was stored.
    }
    this.write("progress", this.now);
  }

  /**
   * The address of a page of the course.
   * @param {string} page empty for the page itself
   * @param {Record<string, string>} route
   */
  link(page, route = {}) {
    const parts = new URLSearchParams({ ...route, lang: document.documentElement.lang });
    if (page && location.protocol === "file:") parts.set("progress", JSON.stringify(this.now));
    return page + "#" + parts;
  }

  /**
   * Changes one part of the page's own address, without a new entry in the browser's history.
   * @param {string} name
   * @param {string | null} value null removes the part
   */
  setInAddress(name, value) {
    const parts = new URLSearchParams(location.hash.slice(1));
    if (parts.get(name) === value) return;
    if (value === null) parts.delete(name);
    else parts.set(name, value);
    try {
      history.replaceState(null, "", "#" + parts);
    } catch {
      // A page in a sandboxed frame may not change its address.
    }
  }

  /**
   * Reads a part of the address that must not count again after a reload.
   * @param {string} name
   */
  takeFromAddress(name) {
    const value = new URLSearchParams(location.hash.slice(1)).get(name);
    this.setInAddress(name, null);
    return value;
  }

  /**
   * The language of the address, or else the one that was used last.
   * @param {number} otherwise 0 is English, 1 is Spanish
   */
  language(otherwise) {
    const wanted = new URLSearchParams(location.hash.slice(1)).get("lang") || this.read("language");
    return wanted ? Number(wanted === "es") : otherwise;
  }

  /** Keeps the language that the page shows. */
  keepLanguage() {
    this.write("language", document.documentElement.lang);
    this.setInAddress("lang", document.documentElement.lang);
  }
}

/**
 * Scrolls by a page, so that a presenter's clicker shows the whole text before it leaves.
 * @param {Element} part
 * @param {number} by 1 or -1
 * @returns {boolean} whether the part has moved
 */
export function turnPage(part, by) {
  const before = part.scrollTop;
  part.scrollTop += by * 0.9 * part.clientHeight;
  // A few pixels are only a margin.
  return Math.abs(part.scrollTop - before) > 24;
}
