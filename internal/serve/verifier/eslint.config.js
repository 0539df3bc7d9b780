// The linter of all JavaScript and TypeScript in the repository: npm run lint.
//
// That script starts ESLint at the repository's root, so the paths here are relative to the root.

import js from "@eslint/js";
import { defineConfig, globalIgnores, includeIgnoreFile } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

/** older lists the files that were written before there was a linter. Never add one. */
const older = [
  "internal/desk/frame/static/desk.js",
  "internal/serve/verifier/build.js",
  "internal/serve/verifier/src/authority.ts",
  "internal/serve/verifier/src/bytes.ts",
  "internal/serve/verifier/src/canonical.ts",
  "internal/serve/verifier/src/checkpoint.ts",
  "internal/serve/verifier/src/date.ts",
  "internal/serve/verifier/src/declaration.ts",
  "internal/serve/verifier/src/differences.ts",
  "internal/serve/verifier/src/dom.ts",
  "internal/serve/verifier/src/fetch.ts",
  "internal/serve/verifier/src/form.ts",
  "internal/serve/verifier/src/founding.ts",
  "internal/serve/verifier/src/line.ts",
  "internal/serve/verifier/src/mldsa.ts",
  "internal/serve/verifier/src/package.ts",
  "internal/serve/verifier/src/policy.ts",
  "internal/serve/verifier/src/proof.ts",
  "internal/serve/verifier/src/prooffile.ts",
  "internal/serve/verifier/src/receipt.ts",
  "internal/serve/verifier/src/report.ts",
  "internal/serve/verifier/src/root.ts",
  "internal/serve/verifier/src/save.ts",
  "internal/serve/verifier/src/signature.ts",
  "internal/serve/verifier/src/standalone.ts",
  "internal/serve/verifier/src/start.ts",
  "internal/serve/verifier/src/textfile.ts",
  "internal/serve/verifier/src/trust.ts",
  "internal/serve/verifier/test/browser.js",
  "internal/serve/verifier/test/desk.js",
  "internal/serve/verifier/test/differential.js",
  "internal/serve/verifier/test/hostile.js",
  "internal/serve/verifier/test/line.js",
  "internal/serve/verifier/test/outside.js",
  "internal/serve/verifier/test/pages.js",
  "internal/serve/verifier/test/standalone.js",
  "internal/serve/describe/static/suggest.js",
  "verify/npm/index.d.ts",
  "verify/npm/test.js",
];

export default defineConfig(
  includeIgnoreFile(`${import.meta.dirname}/../../../.gitignore`),
  globalIgnores(["internal/serve/verifier/dist/", ...older]),
  js.configs.recommended,
  typescript.configs.recommended,
  {
    // A test runs in Node, and hands some of its functions to the browser.
    files: ["**/*.{js,mjs,cjs}"],
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
  {
    files: ["**/{src,static}/**/*.{js,mjs,cjs}"],
    rules: {
      "no-restricted-syntax": [
        "error",
        { selector: "Program", message: "New browser code is TypeScript, so that tsc checks it." },
      ],
    },
  },
);
