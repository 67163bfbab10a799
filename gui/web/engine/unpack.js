// Unpacks LZMA, which browsers do not know: a third less to load than what they know. No package of Debian has a
// decoder for them. The format is Igor Pavlov's lzma-specification; names are as there where it has any.

/** Where in one list the chances of each decision stand. A chance is that of a zero, of 2048. */
const IS_MATCH = 0, IS_REP = 192, IS_REP_G0 = 204, IS_REP_G1 = 216, IS_REP_G2 = 228, IS_REP0_LONG = 240, POS_SLOT = 432, POS = 688,
  ALIGN = 816, LENGTH = 832, REP_LENGTH = 1346, LITERAL = 1860;
const LITERAL_CHANCES = 0x300, HEADER = 13;

/**
 * @param {Uint8Array} packed a whole file, as python's lzma.FORMAT_ALONE writes it
 * @param {number} size of what was packed
 */
export function unpackLzma(packed, size) {
  const out = new Uint8Array(size);
  const lc = packed[0] % 9, lp = Math.floor(packed[0] / 9) % 5, pb = Math.floor(packed[0] / 45);
  const chances = new Uint16Array(LITERAL + (LITERAL_CHANCES << (lc + lp))).fill(1024);
  // The first byte after the header is always 0.
  let at = HEADER + 1, range = 0xffffffff, code = 0;
  while (at < HEADER + 5) code = ((code << 8) | packed[at++]) >>> 0;

  const refill = () => {
    range = (range << 8) >>> 0;
    code = ((code << 8) | packed[at++]) >>> 0;
  };
  /** @param {number} i */
  const bit = (i) => {
    const chance = chances[i], bound = (range >>> 11) * chance, is = code < bound ? 0 : 1;
    if (is) {
      range -= bound;
      code -= bound;
      chances[i] = chance - (chance >> 5);
    } else {
      range = bound;
      chances[i] = chance + ((2048 - chance) >> 5);
    }
    if (range < 0x1000000) refill();
    return is;
  };
  /** Bits that are all as likely. @param {number} count */
  const evenBits = (count) => {
    let value = 0;
    for (; count > 0; --count) {
      range >>>= 1;
      const is = code < range ? 0 : 1;
      if (is) code -= range;
      value = (value << 1) | is;
      if (range < 0x1000000) refill();
    }
    return value;
  };
  /** @param {number} from @param {number} bits */
  const tree = (from, bits) => {
    let node = 1;
    for (let i = 0; i < bits; ++i) node = (node << 1) | bit(from + node);
    return node - (1 << bits);
  };
  /** The lowest bit first. @param {number} from @param {number} bits */
  const reverseTree = (from, bits) => {
    let node = 1, value = 0;
    for (let i = 0; i < bits; ++i) {
      const is = bit(from + node);
      node = (node << 1) | is;
      value |= is << i;
    }
    return value;
  };
  /** @param {number} from @param {number} place */
  const length = (from, place) => {
    if (!bit(from)) return 2 + tree(from + 2 + (place << 3), 3);
    if (!bit(from + 1)) return 10 + tree(from + 130 + (place << 3), 3);
    return 18 + tree(from + 258, 8);
  };
  /** How far back a match of that length lies. @param {number} count */
  const distance = (count) => {
    const slot = tree(POS_SLOT + (Math.min(count - 2, 3) << 6), 6), bits = (slot >> 1) - 1;
    if (slot < 4) return slot;
    const begin = (2 | (slot & 1)) << bits;
    if (slot < 14) return begin + reverseTree(POS + begin - slot, bits);
    return begin + (evenBits(bits - 4) << 4) + reverseTree(ALIGN, 4);
  };

  // What came last, as a number of twelve, and the last four distances.
  let state = 0, rep0 = 0, rep1 = 0, rep2 = 0, rep3 = 0;
  for (let to = 0; to < size;) {
    const place = to & ((1 << pb) - 1);
    if (!bit(IS_MATCH + (state << 4) + place)) {
      const before = to ? out[to - 1] : 0;
      const from = LITERAL + LITERAL_CHANCES * (((to & ((1 << lp) - 1)) << lc) + (before >> (8 - lc)));
      let symbol = 1;
      // After a match, the byte that would have gone on with it is a hint until they differ.
      for (let hint = out[to - rep0 - 1], same = state >= 7; same && symbol < 256; hint <<= 1) {
        const expected = (hint >> 7) & 1, is = bit(from + ((1 + expected) << 8) + symbol);
        symbol = (symbol << 1) | is;
        same = is === expected;
      }
      while (symbol < 256) symbol = (symbol << 1) | bit(from + symbol);
      out[to++] = symbol;
      state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
      continue;
    }
    let count = 1;
    if (!bit(IS_REP + state)) {
      [rep3, rep2, rep1] = [rep2, rep1, rep0];
      count = length(LENGTH, place);
      rep0 = distance(count);
      state = state < 7 ? 7 : 10;
    } else {
      const isLast = !bit(IS_REP_G0 + state);
      if (!isLast) {
        if (!bit(IS_REP_G1 + state)) [rep1, rep0] = [rep0, rep1];
        else if (!bit(IS_REP_G2 + state)) [rep2, rep1, rep0] = [rep1, rep0, rep2];
        else [rep3, rep2, rep1, rep0] = [rep2, rep1, rep0, rep3];
      }
      const isByte = isLast && !bit(IS_REP0_LONG + (state << 4) + place);
      if (!isByte) count = length(REP_LENGTH, place);
      state = state < 7 ? (isByte ? 9 : 8) : 11;
    }
    for (const end = to + count; to < end; ++to) out[to] = out[to - rep0 - 1];
  }
  return out;
}
