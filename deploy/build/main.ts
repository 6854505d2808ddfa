/**
 * Builds agent/main.ts into dist/edso.js with its parts and their bytecode (docs/contributing/program.md). The result runs
 * with the production node_modules next to it. The build also writes the licences of the bundled
 * packages to dist/THIRD-PARTY-NOTICES, and lists the sources in dist/metafile.json and dist/browser-metafile.json.
 * It builds the manual into dist/manual. It builds the regional service into dist/region, which is complete and can be
 * copied to a server, and lists its sources in dist/region-metafile.json.
 *
 * `build.js ENTRY OUTFILE` builds to another path. Any other entry, or any entry followed by `--plain`,
 * becomes one readable file. `build.js --page` prints the files of the web UI as JSON, and
 * `build.js --region-ui` those of the regional service. `build.js --manual` builds only the manual, and prints the
 * sources of its script. `build.js --if-changed` builds everything unless dist/ is current.
 */

import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { buildWithStamp, isBuildCurrent } from "./buildStamp.ts";
import { notices } from "./notices.ts";
import { ROOT, writeWhole } from "./outputFiles.ts";
import { buildGateway, buildPlain, buildPlainGateway, buildRegion, MAIN } from "./programs.ts";
import { combined, pageFiles, regionUiFiles } from "./webUi.ts";

/** @source sysexits.h, EX_NOINPUT */
const EXIT_NO_INPUT = 66;
const [entry, outfile = "dist/edso.js", form] = process.argv.slice(2);

if (entry === undefined) await buildWithStamp(ROOT, buildAll);
else if (entry === "--if-changed") {
  if (!isBuildCurrent(ROOT)) await buildWithStamp(ROOT, buildAll);
} else if (entry === "--manual") {
  const { buildManual } = await import("./manual/buildManual.ts");
  process.stdout.write(JSON.stringify(await buildManual()));
} else if (entry === "--page") process.stdout.write((await pageFiles()).json);
else if (entry === "--region-ui") process.stdout.write((await regionUiFiles()).json);
else if (entry === MAIN) await (form === "--plain" ? buildPlainGateway : buildGateway)(outfile);
else if (existsSync(resolve(ROOT, entry))) await buildPlain(entry, outfile);
else {
  console.error(`build: the entry point ${entry} does not exist`);
  process.exitCode = EXIT_NO_INPUT;
}

async function buildAll(): Promise<void> {
  // A process of its own frees the manual's memory again, because a Pi Zero may be running this build.
  const flags = ["--max-old-space-size=160", "--max-semi-space-size=4", "build.js", "--manual"];
  const manual = JSON.parse(execFileSync(process.execPath, flags, { cwd: ROOT, encoding: "utf8" }));
  const built = await buildGateway(outfile);
  const browser = combined([built.browser, manual]);
  writeWhole("dist/region-metafile.json", JSON.stringify(await buildRegion()));
  writeWhole("dist/THIRD-PARTY-NOTICES", notices(combined([built.program, browser]), outfile));
  writeWhole("dist/browser-metafile.json", JSON.stringify(browser));
  writeWhole("dist/metafile.json", JSON.stringify(built.program));
}
