/** `npx tsx test/released/write.ts VERSION` writes the lists of this release's interfaces. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";
import { declared } from "./declared.ts";
import { observed } from "./observed.ts";
import { offeredRunning } from "./offeredRunning.ts";
import { countKinds, type Surface } from "./surface.ts";

const [version = ""] = process.argv.slice(2);
if (!/^[\w.-]+$/.test(version)) {
  console.error("usage: npx tsx test/released/write.ts VERSION");
  process.exit(64);
}
const directory = join(import.meta.dirname, version);
await mkdir(directory, { recursive: true });
await write("surface.json", { ...(await declared()), ...(await observed()) });
await buildProgram();
await write("running.json", await offeredRunning(PROGRAM));

/** Writes one phrase per line in sorted order, so that diffs are readable. */
async function write(file: string, surface: Surface): Promise<void> {
  const phrases = Object.entries(surface).sort(([one], [other]) => (one < other ? -1 : 1));
  await writeFile(join(directory, file), `${JSON.stringify(Object.fromEntries(phrases), null, 2)}\n`);
  console.log(`${file}: ${phrases.length} phrases`, countKinds(surface));
}
