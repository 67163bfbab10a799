// The number of workers that share many runs.

/** Each worker has a simulator of its own in memory. */
const MOST_WORKERS = 8;

/** One for each core. */
export const workerCount = () => Math.min(navigator.hardwareConcurrency || 2, MOST_WORKERS);
