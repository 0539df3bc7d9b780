// Builds src/ into dist/, or into the folder that the first argument names. With the second argument "package" it builds the npm package.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { build } from "esbuild";
import { minify } from "terser";

// The schema is a third of the script. It compresses better with a message's names in one string and their types in another.
// In that one a scalar is one capital letter, and a type's number counts back from the message's own, so that most are small.
const { types, ...constants } = JSON.parse(readFileSync("src/schema.json", "utf8"));
const column = (ofEnum, ofMessage) => JSON.stringify(types.map((t, i) => (typeof t === "string" ? ofEnum(t) : ofMessage(t, i).join(" "))).join());
const letters = { S: "string", T: "1", U: "uint32", B: "bytes" };
const short = (i) => (type) =>
  type.replace(/\w+/, (name) => Object.keys(letters).find((l) => letters[l] === name) ?? (isNaN(name) ? name : i - name));
const contents = `${Object.entries(constants).map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`).join("")}
  const fields = ${column(() => "", (t, i) => Object.values(t).map(short(i)))}.split(",");
  export const types = ${column(String, Object.keys)}.split(",").map((names, i) =>
    fields[i] ? Object.fromEntries(names.split(" ").map((name, j) => 
      [name, fields[i].split(" ")[j].replace(/\\w+/, (s) => (${JSON.stringify(letters)})[s] ?? (i - s + 1 ? i - s : s))])) : names);`;
assert.deepEqual((await import("data:text/javascript," + encodeURIComponent(contents))).types, types);
const plugins = [{ name: "schema", setup: (b) => b.onLoad({ filter: /schema\.json$/ }, () => ({ contents })) }];

const options = { plugins, bundle: true, minify: true, format: "esm", charset: "utf8", target: "es2022", legalComments: "none", outdir: process.argv[2] ?? "dist" };

// These names of properties occur in no file format, message or browser interface, so they can be shortened.
const internal = /^(witnessTimes|logTimes|authorityText|envelope|extended|holders|inDoubt|basis|conflict|held|head|note|ref|pending|officers|logs|why|again|by|leaf|extra|save|summary|load|statement|facts)$/;

const licences = ["post-quantum", "hashes", "curves"].map((name) => `@noble/${name}\n${readFileSync(`node_modules/@noble/${name}/LICENSE`, "utf8")}`);
const footer = { js: `/*\n${licences.join("\n\n")}\n*/` };

if (process.argv[3] === "package") {
  await build({ ...options, entryPoints: { index: "src/package.ts" }, minify: false, footer });
  process.exit();
}

// The proof line has a budget, and a site is lone, a pilot or in an alliance. So each kind gets a script without the statements
// that have another kind's label. None gets those labelled "brought", which are for files that a reader brings to the form.
const shortened = { ...options, mangleProps: internal };
await build({ ...shortened, entryPoints: ["src/start.ts", "src/save.ts", "src/wholeline.ts", "src/invitation.ts", "src/once.ts", "src/ticks.ts"] });
await build({ ...shortened, entryPoints: ["src/line.ts"], dropLabels: ["lone", "pilot", "brought"] });
await build({ ...shortened, entryPoints: { lone: "src/line.ts" }, dropLabels: ["alliance", "independent", "pilot", "brought"] });
// A pilot has an alliance's receipts, but lacks what is labelled "independent": the only way to a green line.
await build({ ...shortened, entryPoints: { pilot: "src/line.ts" }, dropLabels: ["independent", "lone", "brought"] });
// Terser's names and rewrites save a further 300 compressed bytes, without which these two scripts are over their budget.
// Names that are made of a few common letters are longer, and compress better.
const common = "etnirsoalcudpmfghywb";
const nameOf = (n) => common[n % common.length] + (n < common.length ? "" : nameOf(Math.floor(n / common.length) - 1));
const smallest = { module: true, ecma: 2020, compress: { passes: 2 }, mangle: { nth_identifier: { get: nameOf } } };
for (const line of [`${options.outdir}/line.js`, `${options.outdir}/pilot.js`]) {
  writeFileSync(line, (await minify(readFileSync(line, "utf8"), smallest)).code + "\n");
}
// These two hand objects to each other, so their names stay.
await build({ ...options, entryPoints: ["src/form.ts", "src/absence.ts"] });
await build({ ...options, entryPoints: ["src/ed25519.ts", "src/mldsa.ts", "src/standalone.ts"], footer });
