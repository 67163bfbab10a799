// Packs values into an address, and unpacks compressed data.

/** Unit: characters, and bytes after unpacking. */
const LONGEST_LINK = 8000, LARGEST_LINKED = 8e6;

/**
 * Throws a RangeError as soon as the result exceeds `most` bytes.
 * @param {Blob} blob
 * @param {"gzip" | "deflate-raw"} format
 * @param {number} most
 */
async function inflated(blob, format, most) {
  const reader = blob.stream().pipeThrough(new globalThis["DecompressionStream"](format)).getReader(), parts = [];
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    most -= part.value.length;
    if (most < 0) throw new RangeError("too large");
    parts.push(part.value);
  }
  return new Blob(parts);
}

/** @param {object} value */
async function packedForLink(value) {
  const stream = new Blob([JSON.stringify(value)]).stream().pipeThrough(new globalThis["CompressionStream"]("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
}

/** @param {string} packed */
async function valueInLink(packed) {
  const bytes = Uint8Array.from(atob(packed.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
  return JSON.parse(await (await inflated(new Blob([bytes]), "deflate-raw", LARGEST_LINKED)).text());
}

/**
 * @param {string} link
 * @returns {Promise<string>} the name of the text that says what happened
 */
async function shareLink(link) {
  if (link.length > LONGEST_LINK) return "linkTooLong";
  // Not every browser lets a page that was opened from a disk write there.
  try {
    await navigator.clipboard.writeText(link);
    return location.protocol === "file:" ? "linkForHere" : "linkCopied";
  } catch {
    history.replaceState(null, "", link);
    return "linkInAddress";
  }
}
