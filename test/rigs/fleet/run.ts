/** `npm run rig -- fleet` takes 35 minutes in real time. docs/contributing/rigs.md says what it checks. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { REPORT_EVERY_MS } from "../../../agent/core/healthReport.ts";
import { DAY_MS, MINUTE_MS } from "../../../agent/core/units.ts";
import { resultOf } from "../../../deploy/update/result.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventually } from "../../support/base/until.ts";
import { FleetServer } from "../../support/network/fleetServer.ts";
import { withCommandStreet } from "../../support/processes/commandStreet.ts";
import { buildProgram, PROGRAM, removeProgram } from "../chaos/program.ts";
import { Lab } from "../homes/lab.ts";
import { readHomesOptions } from "../homes/options.ts";
import { HomesStreet } from "../homes/street.ts";
import { endOfRun, positionalsOf, runRig } from "../rig.ts";
import { Gateway } from "./gateway.ts";
import { writeHistory } from "./simulated.ts";

const OAK_HOMES = 7;
/** The nine real gateways whose reports arrive make up 600. */
const SIMULATED = 591;
const INTERVAL_SECONDS = 60;
const SAMPLES = 60;
const SILENT_PORT = 444;
const LIMIT_MS = 20 * MINUTE_MS;
/** The gateways of the second street share one router. Each function gives the address in its package. */
const ELM = {
  "elm-1": (url) => url,
  "elm-2": (url) => url,
  "elm-none-1": () => null,
  "elm-none-2": () => null,
  "elm-down": (url) => url.replace(":443", ":445"),
  "elm-slow": (url) => url.replace(":443", `:${SILENT_PORT}`),
  "elm-refused": (url) => url.replace("@", "0@"),
};
const COUNTER = `table ip reports { counter sum {}
  chain in { type filter hook input priority -1; tcp sport 443 counter name "sum"; }
  chain out { type filter hook output priority -1; tcp dport 443 counter name "sum"; }
}`;

const totals = { passed: 0, failed: 0 };
const usage = "npm run rig -- fleet";
process.exitCode = await runRig({ name: "fleet", usage, read: (args) => positionalsOf(args, 0), run });

function check(isRight: boolean, text: string): void {
  totals[isRight ? "passed" : "failed"] += 1;
  console.log(`${isRight ? "right" : "WRONG"}  ${text}`);
}

async function run() {
  const signal = endOfRun();
  await buildProgram();
  const lab = await Lab.build(Array(OAK_HOMES + 1).fill("nat"));
  await withTemporaryDirectory((directory) =>
    withCommandStreet(INTERVAL_SECONDS, async (elm) => {
      const place = {
        directory,
        host: lab.publicHost(null),
        port: 443,
        ownPort: 9090,
        inside: lab.inside("internet"),
      };
      const server = new FleetServer(place);
      await startServers(lab, server, directory);

      const options = readHomesOptions([
        ...Array(OAK_HOMES).fill("nat"),
        "--relay",
        `--interval-seconds=${INTERVAL_SECONDS}`,
      ]);
      for (const name of Object.keys(ELM)) await elm.enrol(name);
      await elm.found(Object.keys(ELM));
      for (const name of Object.keys(ELM))
        copyFileSync(elm.path("genesis.cbor"), elm.path(name, "genesis.cbor"));
      const oak = await HomesStreet.layOut(options, lab, PROGRAM);
      oak.relay.start();

      const start = (name, data, url, home) =>
        new Gateway({
          program: PROGRAM,
          name,
          data,
          url,
          inside: lab.inside(home),
          directory,
          certificate: server.certificate,
        });
      const gateways = [
        ...oak.laidOut.places.map((one, at) =>
          start(`oak-${at + 1}`, one.directory, server.writeUrl, at + 1),
        ),
        ...Object.entries(ELM).map(([name, urlOf]) =>
          start(name, elm.path(name), urlOf(server.writeUrl), OAK_HOMES + 1),
        ),
      ];
      try {
        const world = {
          lab,
          server,
          signal,
          named: (start) => gateways.filter(({ name }) => name.startsWith(start)),
        };
        await measureCosts(world);
        await causeFailures(world);
      } finally {
        await Promise.all([
          server.stop(),
          oak.close(),
          ...gateways.map(({ process }) => process.stop("SIGKILL")),
        ]);
        await rm(oak.laidOut.dataDir, { recursive: true });
      }
    }),
  ).finally(() => Promise.all([lab.remove(), removeProgram()]));
  return totals;
}

/** The simulated gateways end when the lab is removed. */
async function startServers(lab, server, directory): Promise<void> {
  await lab.raiseFirewalls();
  await lab.sh(OAK_HOMES, `nft -f - <<END\n${COUNTER}\nEND`);
  writeHistory(directory, SIMULATED);
  await server.start();

  const others = [process.execPath, "--import", "tsx", join(import.meta.dirname, "others.ts")];
  const [command, ...args] = [...lab.inside("internet"), ...others, server.writeUrl, SIMULATED, SILENT_PORT];
  spawn(command, args, {
    stdio: "inherit",
    env: { ...process.env, NODE_EXTRA_CA_CERTS: server.certificate },
  });
}

/** Compares gateways that report, fail to report or have no address, after their first three reports. */
async function measureCosts({ lab, signal, named }): Promise<void> {
  const counted = async () => Number(/bytes (\d+)/.exec(await lab.sh(OAK_HOMES, "nft list counters"))[1]);

  // The first report also asks for the time and gets the certificate, so the count begins after it.
  await eventually("the first report is sent", async () => (await counted()) > 0, { everyMs: 1_000 });
  await sleep(REPORT_EVERY_MS / 3, null, { signal });
  const before = await counted();

  // The heaps grow and shrink between collections, so the memory is a mean over the whole time.
  const reporting = [...named("elm-1"), ...named("elm-2")];
  const mean = (some, field) => some.reduce((sum, one) => sum + one.mib(field), 0) / some.length;
  const added = { RssAnon: 0, RssFile: 0 };
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    await sleep((2 * REPORT_EVERY_MS) / SAMPLES, null, { signal });
    for (const field in added)
      added[field] += (mean(reporting, field) - mean(named("elm-none"), field)) / SAMPLES;
  }

  const perDay = (((await counted()) - before) / 2) * (DAY_MS / REPORT_EVERY_MS);
  check(perDay > 0 && perDay <= 1e6, `reports cost ${(perDay / 1e6).toFixed(2)} MB of traffic a day`);
  const memory = `${added.RssAnon.toFixed(1)} MiB of own memory, and ${added.RssFile.toFixed(1)} MiB of Node's file`;
  check(added.RssAnon <= 2, `reports add ${memory}`);

  const [control] = named("elm-none");
  const kibOf = ({ data }) => Number.parseInt(execFileSync("du", ["-sk", data], { encoding: "utf8" }), 10);
  const blocksOf = (one) => one.events("block.committed").map(({ time }) => Date.parse(time));
  for (const one of named("elm").filter(({ name }) => !name.includes("none"))) {
    const lateMs = Math.max(...blocksOf(one).map((atMs, at) => atMs - (blocksOf(control)[at] ?? atMs)));
    const warnings = one.events("reports.failed").map(({ why }) => why);
    const isSame = kibOf(one) < 1.1 * kibOf(control) && blocksOf(one).length >= 8 && lateMs < 5_000;
    const text = `${kibOf(one)} KiB against ${kibOf(control)} without an address, and ${blocksOf(one).length} blocks at most ${lateMs} ms later`;
    check(
      isSame && warnings.length === Number(!reporting.includes(one)),
      `${one.name} has ${text}, and logs [${warnings}]`,
    );
  }
}

async function causeFailures({ lab, server, signal, named }): Promise<void> {
  const ask = async (path) =>
    JSON.parse(await lab.sh("internet", `curl -sg 'http://127.0.0.1:9090/api/v1/${path}'`)).data;
  const fleet = async (flags = "") =>
    lab.sh(
      OAK_HOMES,
      `NODE_EXTRA_CA_CERTS=${server.certificate} ${process.execPath} ${PROGRAM} fleet ${server.readUrl} ${flags}`,
    );
  const [full] = named("oak-2");
  const [updated] = named("oak-3");

  // Some simulated gateways have a lasting fault, and the real streets have no backup code.
  const standing = new Set((await ask("alerts")).alerts.map(({ labels }) => JSON.stringify(labels)));
  const beganMs = Date.now();
  await Promise.all([...named("oak-1"), ...named("elm")].map(({ process }) => process.stop("SIGKILL")));
  spawnSync("dd", ["if=/dev/zero", `of=${full.data}/filler`, "bs=1M"]);
  const why = {
    code: "UPDATE_UNHEALTHY",
    what: "the new version did not work",
    why: "it committed no block",
  };
  const result = resultOf("returned", { from: "0.5.0", to: "0.5.0.1" }, beganMs, why);
  writeFileSync(join(updated.root, "run/edso-update/result.json"), JSON.stringify(result));

  const fired = new Map();
  while (Date.now() - beganMs < LIMIT_MS) {
    for (const { labels, annotations } of (await ask("alerts")).alerts.filter(
      ({ state }) => state === "firing",
    )) {
      if (standing.has(JSON.stringify(labels))) continue;
      const key = `${labels.alertname} ${labels.instance ?? labels.code ?? labels.street}`;
      if (!fired.has(key))
        fired.set(
          key,
          `after ${((Date.now() - beganMs) / MINUTE_MS).toFixed(1)} min: ${annotations.summary}`,
        );
    }
    await sleep(10_000, null, { signal });
  }
  const expected = [
    "EdsoGatewaySilent oak-1",
    "EdsoStreetSilent street",
    "EdsoGatewayError oak-2",
    "EdsoWarning UPDATE_UNHEALTHY",
  ];
  for (const key of new Set([...expected, ...fired.keys()]))
    check(expected.includes(key) && fired.has(key), `${key} ${fired.get(key) ?? "did not fire"}`);

  const listedMs = performance.now();
  const list = await fleet();
  const tookMs = Math.round(performance.now() - listedMs);
  console.log(list.split("\n").slice(0, 11).join("\n"));
  const { gateways } = JSON.parse(await fleet("--json"));
  const worst = gateways
    .slice(0, 4)
    .map(({ name, state }) => `${name} ${state}`)
    .join();
  const isListed =
    worst === "oak-1 silent,elm-1 silent,elm-2 silent,oak-2 error" && /oak-3 .* rolled back/.test(list);
  check(
    isListed && gateways.length === 600 && tookMs < 1_000,
    `the list of ${gateways.length} took ${tookMs} ms`,
  );

  // Prometheus has stored everything that was sent. The first street's homes are called dep1, home4 and so on.
  const sent = await ask('series?match[]={__name__=~"edso_.*",street!~"simulated.*"}');
  const labels = new Set(sent.flatMap(Object.keys));
  const names = new Set(sent.map(({ __name__ }) => __name__));
  check(
    names.size === 3 && !/dep\d|home\d/.test(JSON.stringify(sent)),
    `the reports have only ${[...names, ...labels].join(" ")}`,
  );
}
