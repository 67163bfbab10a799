// Finds the missing imports that tsc accepts, because the browser has a global of the same name, such as `length`. In the joined
// script, that name means the page's own definition. Usage: node browser_names.js TYPESCRIPT_FOLDER LIST…
"use strict";
const fs = require("fs");

const [typescript, ...lists] = process.argv.slice(2);
const ts = require(typescript);

/** The names at the top level of a script, without those that it imports. */
const definitionsOf = (script) => [...script.locals].filter(([, symbol]) => !(symbol.flags & ts.SymbolFlags.Alias)).map(([name]) => name);

/** Whether the identifier is a variable that the script neither defines nor imports. */
function isGlobal(node, checker) {
  const { parent } = node;
  if ((parent.name === node && !ts.isShorthandPropertyAssignment(parent)) || parent.propertyName === node) return false;
  return !checker.resolveName(node.text, node, ts.SymbolFlags.Value | ts.SymbolFlags.Alias, /* excludeGlobals */ true);
}

for (const list of lists) {
  const files = fs.readFileSync(list, "utf8").trimEnd().split("\n");
  const program = ts.createProgram(files, { allowJs: true, noLib: true, types: [], moduleDetection: ts.ModuleDetectionKind.Force });
  const checker = program.getTypeChecker(), scripts = files.map((file) => program.getSourceFile(file));
  const definedIn = new Map(scripts.flatMap((script) => definitionsOf(script).map((name) => [name, script.fileName])));
  for (const script of scripts) {
    const visit = (node) => {
      if (ts.isIdentifier(node) && definedIn.has(node.text) && isGlobal(node, checker)) {
        const line = script.getLineAndCharacterOfPosition(node.getStart()).line + 1;
        console.error(`${script.fileName}:${line}: import ${node.text} from ${definedIn.get(node.text)}, or write window.${node.text}`);
        process.exitCode = 1;
      }
      ts.forEachChild(node, visit);
    };
    visit(script);
  }
}
