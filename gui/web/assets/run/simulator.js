// The simulator itself, where the page brought it: in a worker, so that the page never freezes.

import { element } from "../shared/elements.js";
import { engineAddress } from "../shared/engine_script.js";
import { run, shortTime, text } from "./data.js";

/** @typedef {[string, string]} Both English and Spanish. */

/** @type {string} Where the workers' script is kept, once it is loaded. */
let simulatorAddress = "";

/** One worker. It answers in the order of the questions. */
class Simulator {
  /** @param {(done: number) => void} follow hears the share of the work that is done, and -1 at its end */
  constructor(follow) {
    this.follow = follow;
    /** @type {Promise<Worker> | null} */
    this.starting = null;
    /** @type {((answer: any) => void)[]} Questions without an answer, the oldest first. */
    this.waiting = [];
    /** When the work on the oldest began. Unit: milliseconds. */
    this.since = 0;
    /** @type {Promise<boolean> | null} Until it has run what the page shows, which came recorded. */
    this.prepared = null;
    /** @type {Simulator[]} They share its work, and stop with it. */
    this.helpers = [];
  }

  /**
   * @param {number} count
   * @returns {Simulator[]} itself and new helpers, `count` in all
   */
  team(count) {
    this.dismissHelpers();
    this.helpers = Array.from({ length: count - 1 }, () => new Simulator(() => {}));
    return [this, ...this.helpers];
  }

  dismissHelpers() {
    for (const helper of this.helpers.splice(0)) helper.stop();
  }

  async start() {
    const worker = new Worker((simulatorAddress ||= await engineAddress())), { waiting } = this;
    worker.onmessage = ({ data }) => {
      if (typeof data === "number") return this.follow(data);
      this.since = performance.now();
      waiting.shift()?.(JSON.parse(data));
      if (!waiting.length) this.follow(-1);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      this.stop({ trouble: [event.message, event.message] });
    };
    return worker;
  }

  /**
   * @param {{ask: string, [name: string]: any}} question
   * @returns {Promise<any>}
   */
  ask(question) {
    if (!this.waiting.length) this.since = performance.now();
    (this.starting ??= this.start()).then((worker) => worker.postMessage(JSON.stringify(question)),
      () => this.stop({ isStopped: true, trouble: run.texts.noEngine }));
    return new Promise((answered) => this.waiting.push(answered));
  }

  /** @param {object} answer for all open questions. The next question starts another worker. */
  stop(answer = { isStopped: true }) {
    this.starting?.then((worker) => worker.terminate(), () => {});
    this.prepared = this.starting = null;
    for (const answered of this.waiting.splice(0)) answered(answer);
    this.waiting = [];
    this.dismissHelpers();
    this.follow(-1);
  }

  cancel() {
    if (this.waiting.length || this.helpers.length) this.stop();
  }
}

/** The second one makes the many runs of Build and Compare, so that no edit waits for them. */
export const engine = new Simulator(followWork), batchEngine = new Simulator(() => {});
/** @type {Simulator["ask"]} */
export const ask = (question) => engine.ask(question);

/**
 * Work that takes longer than a moment, or that is seen to be going to, says how long, and can be stopped.
 * @param {number} done of 1; -1: nothing goes on
 */
function followWork(done) {
  const took = performance.now() - engine.since, left = (took * (1 - done)) / Math.max(done, 1e-6);
  const isLong = done >= 0 && (took > 600 || (took > 80 && took > 2000 * done));
  element("working").hidden = !isLong;
  if (isLong) element("how-long").textContent = text("working", Math.floor(done * 100), shortTime(Math.max(1, Math.round(left / 1000)) * 1e6));
}
