/**
 * `npm run rig -- auto-connect` founds a street behind routers through the wizard and invitations, in a lab with its
 * own DHT and no route out. docs/contributing/rigs.md lists the checks.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { Chromium } from "../../support/browser/chromium.ts";
import { buildProgram, PROGRAM, removeProgram } from "../chaos/program.ts";
import { Lab } from "../homes/lab.ts";
import { endOfRun, oneOf, positionalsOf, runRig, type Totals } from "../rig.ts";
import { shortenIntervals } from "../shortenIntervals.ts";
import { Home, type Site } from "./home.ts";
import { startInternet } from "./internet.ts";
import { SCENARIOS } from "./scenarios.ts";
import { INTERVAL_SECONDS, Street } from "./street.ts";

type Name = keyof typeof SCENARIOS;
type Options = { readonly scenario: (typeof SCENARIOS)[Name] };

const USAGE = `npm run rig -- auto-connect street
npm run rig -- auto-connect symmetric`;

process.exitCode = await runRig({ name: "auto-connect", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const [name = "street"] = positionalsOf(args, 1);
  return { scenario: SCENARIOS[oneOf("scenario", name, Object.keys(SCENARIOS) as Name[])] };
}

async function run(options: Options): Promise<Totals> {
  const directory = await mkdtemp(join(tmpdir(), "edso-auto-connect-"));
  const stops: Site["stops"] = [removeProgram];
  console.log(`logs, which a failed run keeps: ${directory}`);
  try {
    await buildProgram();
    await rm(`${PROGRAM}.bytecode`);
    shortenIntervals(PROGRAM, INTERVAL_SECONDS);

    const lab = await Lab.build(options.scenario.kinds);
    stops.push(() => lab.remove());
    await lab.raiseFirewalls();
    await startInternet(lab);
    const browser = await Chromium.start();
    stops.push(() => browser.close());

    const totals = await runScenario(options, { lab, browser, directory, stops });
    console.log(`load average: ${loadavg()[1]?.toFixed(1)}`);
    if (totals.failed === 0) stops.unshift(() => rm(directory, { recursive: true }));
    return totals;
  } finally {
    for (const stop of stops.reverse()) await stop();
  }
}

async function runScenario({ scenario }: Options, site: Site): Promise<Totals> {
  const homeOf = (number: number) => new Home(site, number, PROGRAM);
  const founder = homeOf(1);
  const street = new Street([founder, ...scenario.kinds.slice(1).map((_, at) => homeOf(at + 2))], endOfRun());

  await Promise.all(street.homes.map((home) => home.setUp()));
  await founder.createStreet();
  await scenario.run(street, site);
  return street.totals;
}
