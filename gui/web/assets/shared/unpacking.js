// Unpacks compressed data, and the values in an address.

/** Unit: bytes after unpacking. */
const LARGEST_LINKED = 8e6;

/**
 * Throws a RangeError as soon as the result exceeds `most` bytes.
 * @param {Blob} blob
 * @param {"gzip" | "deflate-raw"} format
 * @param {number} most
 */
export async function inflated(blob, format, most) {
  const reader = blob.stream().pipeThrough(new globalThis["DecompressionStream"](format)).getReader(), parts = [];
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    most -= part.value.length;
    if (most < 0) throw new RangeError("too large");
    parts.push(part.value);
  }
  return new Blob(parts);
}

/** @param {string} packed */
export async function valueInLink(packed) {
  const bytes = Uint8Array.from(atob(packed.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
  return JSON.parse(await (await inflated(new Blob([bytes]), "deflate-raw", LARGEST_LINKED)).text());
}
