// Builds src/ into dist/, or into the folder that the first argument names.

import { readFileSync } from "node:fs";
import { build } from "esbuild";

const options = { bundle: true, minify: true, format: "esm", charset: "utf8", target: "es2022", legalComments: "none", outdir: process.argv[2] ?? "dist" };

// These names of properties occur in no file format, message or browser interface, so they can be shortened.
const internal = /^(witnessTimes|logTimes|authorityText|envelope|extended|holders|inDoubt|basis|conflict|held|head|note|ref|pending|officers|logs|why|again|by|leaf|extra|save|summary|load|statement)$/;

const licences = ["post-quantum", "hashes", "curves"].map((name) => `@noble/${name}\n${readFileSync(`node_modules/@noble/${name}/LICENSE`, "utf8")}`);

await build({ ...options, entryPoints: ["src/start.ts", "src/line.ts", "src/form.ts", "src/save.ts"], mangleProps: internal });
await build({ ...options, entryPoints: ["src/mldsa.ts", "src/standalone.ts"], footer: { js: `/*\n${licences.join("\n\n")}\n*/` } });
