// Loads the simulator's script for workers.

/** @param {string} address */
export const loadScript = (address) => new Promise((onload, onerror) =>
  document.head.append(Object.assign(document.createElement("script"), { src: address, onload, onerror })));

const engineScript = /** @type {HTMLScriptElement} */ (document.getElementById("engine"));

/// Whether the page can run anything by itself: the simulator has exceptions of WebAssembly.
export const hasEngine = () => engineScript !== null && typeof WebAssembly === "object" && "Tag" in WebAssembly;

/** @returns {Promise<string>} an address from which a worker can be made */
export async function engineAddress() {
  const address = engineScript.dataset.address;
  if (!address) return URL.createObjectURL(new Blob([engineScript.textContent], { type: "text/javascript" }));
  // A worker cannot be read from a disk, nor again without a network. A script can be read once, and leaves its text.
  await loadScript(address);
  const text = "(" + String(globalThis["netsplitEngine"]) + ")()";
  return URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
}
