// Makes the runs of the tab Compare on all cores. gui/web/live/live_study.hpp has the questions.

import { workerCount } from "../shared/worker_count.js";
import { batchEngine } from "./simulator.js";

/** The least time between two tables. Unit: milliseconds. */
const STUDY_TABLE_GAP = 250;

/**
 * Every worker begins the study, and then makes one run at a time. The first worker also collects the figures.
 * It takes them in the order of the runs, so the table does not depend on the number of cores.
 * @param {object} question the scenario, the setting, its values and the seeds
 * @param {(table: any) => void} show gets each table, also the last one
 * @returns {Promise<any>} the last table, or the answer that has ended the study early
 */
export async function makeStudyRuns(question, show) {
  const begin = { ask: "study", ...question }, empty = await batchEngine.ask(begin);
  if (!empty.columns) return empty;
  show(empty);
  /** @type {string[]} By run. */
  const figures = [];
  let next = 0, taken = 0, shownAt = performance.now(), isOver = false;
  return new Promise((resolve) => {
    const end = (/** @type {any} */ answer) => {
      if (isOver) return;
      isOver = true;
      batchEngine.dismissHelpers();
      resolve(answer);
    };
    const collect = async () => {
      let ready = taken;
      while (figures[ready] !== undefined) ++ready;
      if (ready === taken || (ready < empty.total && performance.now() < shownAt + STUDY_TABLE_GAP)) return;
      const fresh = figures.slice(taken, ready);
      [taken, shownAt] = [ready, performance.now()];
      const table = await batchEngine.ask({ ask: "study", figures: fresh });
      if (table.columns && !isOver) show(table);
      if (!table.columns || table.done === table.total) end(table);
    };
    for (const worker of batchEngine.team(Math.min(workerCount(), empty.total)))
      (async () => {
        let answer = worker === batchEngine ? empty : await worker.ask(begin);
        if (!answer.columns) return end(answer);
        while (!isOver && next < empty.total) {
          const run = next++;
          answer = await worker.ask({ ask: "study", run });
          if (answer.figures === undefined) return end(answer);
          figures[run] = answer.figures;
          if (!isOver) collect();
        }
      })();
  });
}
