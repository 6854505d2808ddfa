/**
 * `npm run rig -- region-systemd` installs both Debian packages in containers with systemd, and follows the region's
 * guides. Two streets from the wizard connect in their administration area, take prices, deliver a feed-in request and
 * get a statement. The region never gets a street's admin key, and its own key can neither book a payment nor remove a
 * member. The service starts on PGlite, is upgraded and purged, and moves to PostgreSQL before the statement.
 *
 * It differs from real life in these ways:
 * - Intervals last 20 seconds. The wizard does not offer that, so the rig replaces that one number in each gateway's
 *   unpacked program. With `--interval 900` it changes nothing, and takes several hours.
 * - The meters are simulated, have a constant power, and answer over the network.
 * - oak-road has five gateways. elm-close has one, and six more households as metering points.
 * - All computers share one network, and the three parties share one computer. The certificate is self-signed.
 * - The statement is that of the running month, and the rig restarts the service to have it updated.
 *
 * The statement needs one whole quarter hour of the clock in which both streets measure five households. On an
 * overloaded machine the simulated meters answer too late, and the rig then waits for the next quarter hour.
 */

import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Chromium } from "../../support/browser/chromium.ts";
import { Notes } from "../emulated/notes.ts";
import { parseFlags, runRig, type Totals, whole } from "../rig.ts";
import { WIZARD_INTERVAL_SECONDS } from "../shortenIntervals.ts";
import { runInOwnNetwork } from "../systemd/preparation.ts";
import { tryDelegatedKey } from "./delegatedKey.ts";
import { addressOf, HOMES, Network } from "./network.ts";
import { buildPackages } from "./packages.ts";
import {
  bothUpload,
  checkStatement,
  connect,
  requestFeedIn,
  setPrices,
  statement,
  stateTerms,
} from "./parties.ts";
import { maintain, type Region, setUpRegion } from "./service.ts";
import { foundElmClose, foundOakRoad, type Setting, type Street, WAIT } from "./streets.ts";

const OPTIONS = {
  interval: { type: "string", default: "20" },
  "service-only": { type: "boolean", default: false },
  keep: { type: "string" },
  inside: { type: "boolean", default: false },
} as const;
/** No step waits for more intervals than this. */
const MOST_INTERVALS = 20;
const INSTALLED = "the package installs, and its unit serves a new region";

process.exitCode = await runRig({
  name: "region-systemd",
  usage: `npm run rig -- region-systemd [--service-only] [--interval SECONDS] [--keep DIR]
  --service-only      leaves out the streets
  --interval SECONDS  the streets' interval; the default is ${OPTIONS.interval.default}
  --keep DIR          keeps the packages there, and uses those of an earlier run`,
  read: (args) => {
    const { values } = parseFlags({ args: [...args], options: OPTIONS });
    return {
      ...values,
      args,
      intervalSeconds: whole("interval", values.interval, 10, WIZARD_INTERVAL_SECONDS),
    };
  },
  run: ({ inside, keep, args, intervalSeconds, "service-only": isServiceOnly }) => {
    if (inside) return runInside(new Network(keep ?? ""), isServiceOnly ? null : intervalSeconds);
    const enter = (work: string) =>
      buildPackages(work).then(() => runInOwnNetwork([...args, "--keep", work]));
    return keep === undefined ? withTemporaryDirectory(enter) : enter(keep);
  },
});

async function runInside(network: Network, intervalSeconds: number | null): Promise<Totals> {
  const notes = new Notes((line) => console.log(`${new Date().toISOString().slice(11, 19)} ${line}`));
  network.start();
  notes.begin("region");
  try {
    if (intervalSeconds !== null) await withStreets(network, intervalSeconds, notes);
    else {
      const region = await notes.test(INSTALLED, () => setUpRegion(network));
      if (region !== null) await maintain(region, notes);
    }
    return notes.totals;
  } finally {
    const warnings = "journalctl --unit 'edso*' --priority warning --lines 10 --no-pager --output cat";
    for (const [name, computer] of notes.totals.failed > 0 ? network.computers : [])
      console.log(`${name}:\n${await computer.sh(warnings).catch(String)}`);
    await network.stop();
  }
}

async function withStreets(network: Network, intervalSeconds: number, notes: Notes): Promise<void> {
  const hosts = Object.fromEntries(HOMES.map((name) => [`${name}.local`, addressOf(name)]));
  const setting: Setting = {
    network,
    intervalSeconds,
    browser: await Chromium.start("en-GB", hosts),
    stops: [],
  };
  try {
    const [oak, elm, region] = await Promise.all([
      notes.test("five homes found oak-road in the wizard", () => foundOakRoad(setting)),
      notes.test("one home founds elm-close in the wizard, and adds six flats", () => foundElmClose(setting)),
      notes.test(INSTALLED, () => setUpRegion(network)),
    ]);
    if (oak !== null && elm !== null && region !== null)
      await steer(region, [oak, elm], intervalSeconds * 1_000, notes);
  } finally {
    await setting.browser.close();
    for (const stop of setting.stops) await stop();
  }
}

async function steer(region: Region, streets: readonly [Street, Street], intervalMs: number, notes: Notes) {
  const wait = { ...WAIT, limitMs: Math.max(WAIT.limitMs, MOST_INTERVALS * intervalMs) };
  const connected = await notes.test(
    "both streets connect in their administration area, and upload",
    async () => {
      for (const street of streets) await connect(region, street);
      await bothUpload(region, wait);
      await stateTerms(region);
    },
  );
  if (connected === null) return;
  await notes.test("both take the region's prices, and prove them", () => setPrices(region, streets, wait));
  await notes.test("both take a feed-in request, and oak-road delivers its share", async () => {
    const delivery = await requestFeedIn(region, intervalMs, wait);
    for (const { name, askedWh, deliveredWh } of delivery.streets)
      notes.say(`${name} was asked for ${askedWh} Wh, and delivered ${deliveredWh} Wh`);
    const sequence = delivery.streets.find(({ name }) => name === streets[0].name)?.sequence ?? 0;
    await notes.test("the delegated key can neither book a payment nor remove a member", () =>
      tryDelegatedKey(region, streets[0], sequence + 1),
    );
  });
  await maintain(region, notes);
  await notes.test("both get a statement with money, which their own ledgers confirm", async () => {
    for (const { name, amountMicroCoins } of (await statement(region, wait)).streets)
      notes.say(`${name} gets ${Number(amountMicroCoins) / 1e6} EUR`);
    for (const street of streets) await checkStatement(region, street);
  });
}
