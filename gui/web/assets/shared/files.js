// Files that a page reads as text, or offers for download.

/**
 * Decodes by the rule of sim/base/encoding.hpp: a byte-order mark names the encoding, and a file without one is UTF-8.
 * @param {Blob} file
 * @returns {Promise<{content: string, badLine: number}>} `badLine` is the first line that is no text, or 0
 */
export async function textOfFile(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()] ?? "utf-8";
  const content = new TextDecoder(encoding).decode(bytes).replace(/^\uFEFF+/, "");
  let bad = /\0/;
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    bad = /[\0\uFFFD]/;
  }
  const at = content.search(bad);
  return { content, badLine: at < 0 ? 0 : content.slice(0, at).split(/\r\n|\r|\n/).length };
}

/**
 * @param {string} name
 * @param {string | Blob} words
 * @param {string} type
 */
export function offerFile(name, words, type) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([words], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}
