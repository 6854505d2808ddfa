/** `npm run rig -- screenshots` retakes the manual's pictures, or writes screens to a directory for comparison. */

import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Chromium } from "../../support/browser/chromium.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { parseFlags, runRig, type Totals, UsageError } from "../rig.ts";
import { admin } from "./admin.ts";
import { bestTime } from "./bestTime.ts";
import { bills } from "./bills.ts";
import { dashboard } from "./dashboard.ts";
import { demoAnimation } from "./demoAnimation.ts";
import { estimate } from "./estimate.ts";
import { mainScreens } from "./mainScreens.ts";
import { meters } from "./meters.ts";
import { nowAndHealth } from "./nowAndHealth.ts";
import { recovery } from "./recovery.ts";
import { region } from "./region.ts";
import { sample } from "./sample.ts";
import { Screenshots } from "./screenshots.ts";
import { settings } from "./settings.ts";
import { setup } from "./setup.ts";
import { site } from "./site.ts";
import { street } from "./street.ts";
import { wizard } from "./wizard.ts";

type TakeSet = (browser: Chromium, shots: Screenshots) => Promise<void>;
type Options = { readonly sets: readonly TakeSet[]; readonly out: string | undefined };

const SETS = new Map<string, TakeSet>(
  Object.entries({
    main: mainScreens,
    demo: demoAnimation,
    wizard,
    setup,
    admin,
    dashboard,
    street,
    "best-time": bestTime,
    "now-and-health": nowAndHealth,
    settings,
    recovery,
    meters,
    bills,
    site,
    region,
    estimate,
  }),
);

process.exitCode = await runRig({
  name: "screenshots",
  usage: `npm run rig -- screenshots [SET …] [--out DIR] [--sample]
  SET        ${[...SETS.keys()].join(", ")}; the default is all of them
  --out DIR  writes every screen and findings.json there, instead of replacing the pictures in docs/pictures
  --sample   takes ten representative screens with fixed data`,
  read,
  run,
});

function read(args: readonly string[]): Options {
  const options = { out: { type: "string" }, sample: { type: "boolean" } } as const;
  const { values, positionals } = parseFlags({ args: [...args], options, allowPositionals: true });
  if (values.sample && values.out === undefined) throw new UsageError("--sample needs --out");
  const sets = positionals.map((name) => {
    const set = SETS.get(name);
    if (set === undefined) throw new UsageError(`there is no set named ${JSON.stringify(name)}`);
    return set;
  });
  if (values.sample) sets.push(sample);
  return { sets: sets.length > 0 ? sets : [...SETS.values()], out: values.out };
}

async function run({ sets, out }: Options): Promise<Totals> {
  await buildProgram();
  const shots = out === undefined ? new Screenshots("docs/pictures", existsSync) : new Screenshots(out);
  for (const take of sets) {
    const browser = await Chromium.start("en-GB", { "*.local": "127.0.0.1" });
    await take(browser, shots).finally(() => browser.close());
  }
  if (out !== undefined)
    await writeFile(join(out, "findings.json"), `${JSON.stringify(shots.findings, null, 2)}\n`);
  for (const flaw of shots.flaws) console.log(flaw);
  const screens = Object.values(shots.findings);
  const failed = screens.filter((flaws) => flaws.length > 0).length;
  return { passed: screens.length - failed, failed, what: "screens" };
}
