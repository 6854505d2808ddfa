/** Follows docs/guides/administrator/month.md in Chromium, for a house and for a street. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { Chromium } from "../../support/chromium.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";
import { parseFlags, runRig } from "../rig.ts";
import { setClock, startHouse, startStreet } from "./gateways.ts";
import { MonthReader } from "./monthReader.ts";
import { followGuide } from "./steps.ts";

const STARTS = { house: startHouse, street: startStreet };

const read = (args: readonly string[]) =>
  parseFlags({ args: [...args], options: { only: { type: "string" }, pictures: { type: "string" } } }).values;

process.exitCode = await runRig({
  name: "month",
  usage: "npm run rig -- month [--only house|street] [--pictures DIR]",
  read,
  run,
});

async function run({ only, pictures }: ReturnType<typeof read>) {
  await buildProgram();
  if (pictures !== undefined) await mkdir(pictures, { recursive: true });
  const browser = await Chromium.start();
  const claims: MonthReader["claims"] = [];
  try {
    for (const [name, start] of Object.entries(STARTS).filter(([one]) => one === (only ?? one)))
      await withTemporaryDirectory(async (root) => {
        setClock();
        await mkdir(join(root, "data"));
        const gateway = await start(join(root, "data"));
        try {
          const reader = await MonthReader.open(browser, gateway.url, { name, downloads: root, pictures });
          await followGuide(reader, gateway);
          claims.push(...reader.claims);
          await reader.close();
        } finally {
          await gateway.stop();
        }
      });
  } finally {
    await browser.close();
  }
  const failed = claims.filter((holds) => !holds).length;
  return { passed: claims.length - failed, failed, what: "checks" };
}
