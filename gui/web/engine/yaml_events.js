// Parses YAML with js-yaml, for sim/clusters/config/yaml_values.hpp.

/** @typedef {{line: number, children: YamlNode[], kind?: string, result?: any}} YamlNode */

/**
 * The parser gives an alias the result of its anchor, and no kind.
 * @param {string} text
 * @returns {string} JSON: {"events": [[kind, line, text, anchor]…]}, or the line of an {"error"}
 */
export function yamlEvents(text) {
  /** @type {YamlNode[]} */
  const open = [{ line: 1, children: [] }];
  const listener = (/** @type {string} */ event, /** @type {any} */ { line, position, input, kind, result }) => {
    if (event === "open") return open.push({ line: line + (/^ *[|>\n]/.test(input.slice(position, position + 40)) ? 2 : 1), children: [] });
    const node = Object.assign(open.pop(), { kind, result }), [first] = node.children;
    // The parser first tries each value as the key of a mapping.
    return open.at(-1).children.push(first && first.result === result ? first : node);
  };
  const events = [], anchors = new Map();
  const add = (/** @type {YamlNode} */ { kind, line, result, children }) => {
    if (!kind) return events.push([anchors.has(result) ? "alias" : "scalar", line, "", anchors.get(result) ?? 0]);
    anchors.set(result, events.length + 1);
    events.push([kind, line, kind === "scalar" ? String(result) : "", anchors.get(result)]);
    if (kind === "scalar") return 0;
    children.forEach(add);
    return events.push(["end", line, "", 0]);
  };
  const { loadAll, FAILSAFE_SCHEMA, Type } = globalThis["jsyaml"];
  const anyTag = ["scalar", "sequence", "mapping"].map((kind) => new Type("", { kind, multi: true }));
  try {
    loadAll(text, null, { listener, json: true, schema: FAILSAFE_SCHEMA.extend(anyTag) });
    open[0].children.forEach(add);
  } catch (error) {
    return JSON.stringify({ error: (error.mark?.line ?? 0) + 1 });
  }
  return JSON.stringify({ events });
}
