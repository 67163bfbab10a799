// Within a worker: runs a lab's programs with Pyodide, for gui/web/engine/python_process.cpp.

export const python = {
  /** @type {any} the class Process of netsplit_browser.py */
  kind: null,
  /** @type {((lines: string) => string)[]} by process */
  exchanges: [],
  /** @type {(id: number, command: string) => string} returns the errors */
  start(id, command) {
    const process = python.kind(command);
    python.exchanges[id] = process.exchange;
    return process.errors;
  },
  /** @type {(id: number, lines: string) => string} */
  exchange: (id, lines) => python.exchanges[id](lines),
};

/**
 * @param {any} simulator
 * @param {{pyodide: string, files: Record<string, string>, seed: number, isSpanish: boolean}} order
 */
export async function runLab(simulator, { pyodide, files, seed, isSpanish }) {
  const { loadPyodide } = await import(pyodide + "pyodide.mjs");
  const interpreter = await loadPyodide({ indexURL: pyodide, env: { NETSPLIT_MODULES: ".", PYTHONHASHSEED: "0" } });
  for (const [name, text] of Object.entries(files)) for (const { FS } of [simulator, interpreter]) FS.writeFile(name, text);
  python.kind = interpreter.pyimport("netsplit_browser").Process;
  simulator._netsplit_lab(seed, isSpanish);
}
