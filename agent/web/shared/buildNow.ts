/** Supplies the browser's files when edso runs from source. A built program has them embedded. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

/** Builds the files of a web UI from the sources, and returns their JSON. */
export function buildNow(flag: "--page" | "--region-ui"): string {
  const program = fileURLToPath(new URL("../../../build.js", import.meta.url));
  return execFileSync(process.execPath, [program, flag], { encoding: "utf8", maxBuffer: 16_777_216 });
}
