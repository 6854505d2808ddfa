/** Packs the modules of the gateway's program into the file `edso.js.parts`. */

import { createHash } from "node:crypto";
import { basename } from "node:path";
import { type Metafile, type OutputFile, transform } from "esbuild";
import { PAGE_FILES } from "../launch/program.ts";
import { deferrableParts, withDeferredImports } from "./deferredParts.ts";
import { inAscii } from "./outputFiles.ts";
import { withPlainExports } from "./plainExports.ts";

/** Maximum length of a minified line, so that a line in a stack trace stays readable. */
const LINE_CHARACTERS = 160;

/**
 * Joins the parts into the format that deploy/launch/indexedFile.ts reads. The index also records how many
 * lines precede each part.
 *
 * @param pageFiles the JSON with the web UI's files
 */
export async function partsFile(
  modules: readonly OutputFile[],
  metafile: Metafile,
  pageFiles: string,
): Promise<string> {
  const pieces: Record<string, readonly number[]> = {};
  let whole = "";
  let lines = 1;
  const deferrable = deferrableParts(metafile);
  const scripts = await Promise.all(
    modules.map(({ path, text }) => asScript(path, withDeferredImports(text, deferrable))),
  );
  for (const [name, text] of [...scripts, [PAGE_FILES, inAscii(pageFiles)]]) {
    pieces[name] = [whole.length, text.length, lines];
    whole += text;
    lines += text.split("\n").length - 1;
  }
  return `${JSON.stringify({ id: createHash("sha256").update(whole).digest("hex"), pieces })}\n${whole}`;
}

/**
 * Converts a part into a script, because Node provides bytecode for scripts but not for modules.
 * Identifiers are not minified, because stack traces and error names use them.
 */
async function asScript(path: string, text: string): Promise<readonly [name: string, text: string]> {
  const { code } = await transform(await withPlainExports(text), {
    format: "cjs",
    target: "node26",
    supported: { "dynamic-import": false },
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: LINE_CHARACTERS,
  });
  return [`./${basename(path)}`, `(function(__part,require){"use strict";${inAscii(code)}})\n`];
}
