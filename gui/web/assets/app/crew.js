// The workers of one report. gui/web/live/live_cluster.hpp has their questions.

import { engineAddress } from "../shared/engine_script.js";
import { languageCode, pick, text } from "../shared/site_texts.js";
import { workerCount } from "../shared/worker_count.js";

/** @type {Promise<string> | null} */
let workerAddress = null;

export class Crew {
  /** @param {(runs: number) => void} counted */
  constructor(counted) {
    this.counted = counted;
    /** @type {Worker[]} */
    this.workers = [];
    this.isStopped = false;
    this.first = this.hire();
  }

  /**
   * A refusal is thrown as an Error. After stop(), no question is answered.
   * @returns {Promise<(question: any) => Promise<any>>}
   */
  async hire() {
    const worker = new Worker(await (workerAddress ??= engineAddress())), waiting = [];
    this.workers.push(worker);
    if (this.isStopped) worker.terminate();
    worker.onmessage = ({ data }) => (typeof data === "number" ? this.counted(data) : waiting.shift()(JSON.parse(data)));
    worker.onerror = ({ message }) => waiting.splice(0).forEach((answered) => answered({ refusal: message || text("noEngine") }));
    return async (question) => {
      worker.postMessage(question.bytes ? question : JSON.stringify({ ask: "cluster", language: languageCode(), ...question }));
      const answer = await new Promise((answered) => waiting.push(answered));
      if (answer.refusal || answer.trouble) throw new Error(answer.refusal || pick(answer.trouble));
      return answer;
    };
  }

  stop() {
    this.isStopped = true;
    for (const worker of this.workers) worker.terminate();
  }

  /**
   * Makes the runs of the first worker's search on all cores.
   * @param {{flags: object}} cluster what the other workers read
   * @param {(html: string) => void} show gets the matrix so far
   */
  async search(cluster, show) {
    const first = await this.first, workers = workerCount();
    let round = await first({ step: "next", workers, shows: true }), runs = 0;
    if (!round.orders) return;
    show(round.html);
    const others = await Promise.all(Array.from({ length: workers - 1 }, async () => {
      const ask = await this.hire();
      for (const step of ["read", "begin", "next"]) await ask({ ...cluster, step, workers });
      return ask;
    }));
    const crew = [first, ...others];
    while (round.orders) {
      const results = [];
      let next = 0;
      await Promise.all(crew.map(async (ask) => {
        for (let order = next++; order < round.orders; order = next++) {
          const answer = await ask({ step: "try", order });
          results[order] = answer.result;
          this.counted((runs += answer.runs));
        }
      }));
      [round] = await Promise.all(crew.map(async (ask) => {
        for (const [order, result] of results.entries()) await ask({ step: "take", order, result });
        return ask({ step: "next", workers, shows: ask === first });
      }));
      show(round.html);
    }
    for (const worker of this.workers.splice(1)) worker.terminate();
  }
}
