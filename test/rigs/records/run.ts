/**
 * `npm run rig -- records` follows one record from the load profile to its erasure, with real processes, Kubo and
 * rclone's S3 server.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { eventually } from "../../support/base/until.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { PLANTED, plantedIn } from "../../support/streets/plantedDay.ts";
import { cheapDirectory, leftOut, parseFlags, runRig, valueFlag, whole } from "../rig.ts";
import { OWNER, ProcessStreet } from "./processStreet.ts";

const STORES = {
  EDSO_IPFS_URL: "http://127.0.0.1:5001",
  EDSO_OBJECT_STORE_URL: "http://127.0.0.1:9000/bucket",
  EDSO_OBJECT_STORE_ACCESS_KEY_ID: "edso",
  EDSO_OBJECT_STORE_SECRET_FILE: "secret",
};
/** With this many gateways, two can be killed and the others still make blocks. */
const GATEWAYS_FOR_LOSSES = 7;
/** How many neighbours hold a record. */
const COPIES = 3;
const totals = { passed: 0, failed: 0, what: "checks" };

function check(what: string, found: unknown, wanted: unknown): void {
  const holds = isDeepStrictEqual(found, wanted);
  totals[holds ? "passed" : "failed"] += 1;
  console.log(`${holds ? "ok  " : "FAIL"}  ${what}: ${JSON.stringify(found).slice(0, 200)}`);
}

const agentOf = (street: ProcessStreet, name = OWNER) => agentClient(street.path(name, "agent.sock"));
const secondsSince = (startMs: number) => `${((performance.now() - startMs) / 1_000).toFixed(1)} s`;
const kubo = (street: ProcessStreet, ...args: readonly string[]) =>
  spawnSync("ipfs", ["--repo-dir", street.path("ipfs"), "--offline", ...args], {
    encoding: "utf8",
  }).stdout.trim();

function filesIn(directory: string): readonly Uint8Array[] {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  return entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(`${parentPath}/${name}`));
}

/** Fetches the record with a reader's keys. Returns the number of planted values in it, or the error code. */
async function fetched(street: ProcessStreet, keys: string, at?: string): Promise<number | string> {
  const { address } = await agentOf(street).access();
  const via = at === undefined ? "" : ` --via /ip4/127.0.0.1/tcp/${4001 + street.names.indexOf(at)}`;
  const csv = await street.edso(
    `records fetch ${address} --from yesterday --reason audit --keys ~/${keys} --genesis ~/genesis.cbor${via}`,
  );
  return csv.startsWith("time,") ? plantedIn([Buffer.from(csv)]) : csv;
}

function startStores(street: ProcessStreet): void {
  kubo(street, "init", "--empty-repo");
  mkdirSync(street.path("s3/bucket"), { recursive: true });
  street.start("ipfs", ["ipfs", "--repo-dir", street.path("ipfs"), "daemon", "--offline"], {
    IPFS_TELEMETRY: "off",
  });
  street.start("s3", [
    "rclone",
    "serve",
    "s3",
    street.path("s3"),
    "--addr",
    "127.0.0.1:9000",
    "--auth-key",
    "edso,right",
  ]);
}

/** The owner's gateway starts with a wrong secret for the bucket, reports it, and uploads once it has the right one. */
async function reachStores(street: ProcessStreet): Promise<void> {
  const { records } = agentOf(street);
  await eventually("the wrong secret is told", async () =>
    /responded with status 403/.test((await records()).stores[0]?.fault ?? ""),
  );
  writeFileSync(street.path(OWNER, "secret"), "right\r\n");
  await eventually("both stores have it", async () =>
    (await records()).stores.every((store) => store.records === 1),
  );
}

async function begin(street: ProcessStreet, hasStores: boolean): Promise<string> {
  if (hasStores) startStores(street);
  await street.found();
  writeFileSync(street.path(OWNER, "secret"), "wrong\n");
  for (const name of street.names) street.startGateway(name, name === OWNER && hasStores ? STORES : {});
  if (hasStores) await reachStores(street);
  const { records } = agentOf(street);
  const copies = Math.min(COPIES, street.others.length);
  await eventually(`${copies} hold it`, async () => (await records()).records[0]?.holders.length === copies);
  console.log(await street.edso(`records list --data ~/${OWNER}`));
  return (await records()).records[0]!.cid;
}

async function search(street: ProcessStreet, cid: string, hasStores: boolean): Promise<void> {
  const planted = (directory: string) => plantedIn(filesIn(street.path(directory)));
  check("planted values in the owner's profile/", planted(`${OWNER}/profile`), PLANTED.length);
  check(
    "in all files of each holder",
    street.holders(cid).map(planted),
    street.others.slice(0, COPIES).map(() => 0),
  );
  if (!hasStores) return;
  check("in the bucket and the node", ["s3", "ipfs"].map(planted), [0, 0]);
  const block = street.path(OWNER, "records", cid);
  check(
    "Kubo's CID of the block",
    kubo(street, "add", "-Qn", "--cid-version=1", "--chunker=size-1048576", block),
    cid,
  );
  check("pinned", kubo(street, "pin", "ls", "-q", cid), cid);
}

async function consent(street: ProcessStreet): Promise<void> {
  const { fingerprint } = JSON.parse(await street.edso("access key --keys ~/adviser --json"));
  check("a stranger, at a neighbour's", await fetched(street, "adviser", street.others[0]), "ACCESS_WAITS");
  await street.edso(`access confirm ${fingerprint} --data ~/${OWNER}`);
  await eventually("it is granted", async () => (await agentOf(street).access()).grants[0]!.isSettled);
  for (const keys of ["adviser", "regulator"])
    check(`planted values that the ${keys} reads`, await fetched(street, keys), PLANTED.length);
}

/** Kills some holders, and reads the record through a gateway that has no copy. */
async function lose(street: ProcessStreet, cid: string, count: number): Promise<void> {
  const gone = street.holders(cid).slice(0, count);
  const desk = street.others.find((name) => !street.holders(cid).includes(name));
  const startMs = performance.now();
  await street.kill(gone);
  await Promise.all([
    fetched(street, "adviser", desk).then((read) =>
      check(`${count} of 3 holders killed, read after ${secondsSince(startMs)}`, read, PLANTED.length),
    ),
    eventually("three hold it again", async () => street.holders(cid).length >= 3).then(() =>
      check(
        `holders after ${secondsSince(startMs)}, at intervals of ${street.intervalSeconds} s`,
        street.holders(cid).length,
        3,
      ),
    ),
  ]);
  for (const name of gone) {
    if (count === 1) rmSync(street.path(name, "records"), { recursive: true });
    street.startGateway(name);
  }
  await eventually(
    "all are back",
    async () => (await agentOf(street).status()).voters.connected === street.names.length,
  );
}

async function erase(street: ProcessStreet, cid: string, hasStores: boolean): Promise<void> {
  await street.edso(`records export --keys ~/${OWNER}/keys --genesis ~/genesis.cbor --out ~/own.car`);
  await street.edso(`records erase --from yesterday --yes --data ~/${OWNER}`);
  await eventually(
    "all have deleted",
    async () => (await agentOf(street).records()).erasures[0]?.awaited.length === 0,
  );
  for (const command of ["records receipts", "access audit"])
    console.log(await street.edso(`${command} --data ~/${OWNER}`));
  check(
    "files of it anywhere",
    readdirSync(street.root, { recursive: true }).filter((path) => path.includes(cid)),
    [],
  );
  check("fetched", await fetched(street, "adviser"), "");
  check("planted values in all files of the owner", plantedIn(filesIn(street.path(OWNER))), 0);
  if (!hasStores) return;
  check("in the node", kubo(street, "block", "stat", cid), "");
  kubo(street, "dag", "import", street.path("own.car"));
  check("Kubo takes the CAR file of before", kubo(street, "pin", "ls", "-q", cid), cid);
}

process.exitCode = await runRig({
  name: "records",
  usage: `npm run rig -- records [--gateways 7] [--interval-seconds 5] [--no-stores]
With fewer than 7 gateways no holder is killed. --no-stores runs without Kubo and rclone.`,
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: {
        gateways: valueFlag(GATEWAYS_FOR_LOSSES),
        "interval-seconds": valueFlag(5),
        "no-stores": { type: "boolean", default: false },
      },
    });
    return {
      gateways: whole("gateways", values.gateways, 2, 40),
      intervalSeconds: whole("interval-seconds", values["interval-seconds"], 2, 900),
      hasStores: !values["no-stores"],
    };
  },
  run: async ({ gateways, intervalSeconds, hasStores }) => {
    if (hasStores && spawnSync("which", ["ipfs", "rclone"]).status !== 0)
      return leftOut("records", "it needs ipfs (Kubo) and rclone");
    await buildProgram();
    const street = new ProcessStreet(await cheapDirectory("records"), gateways, intervalSeconds);
    console.log(`logs, kept if a check fails: ${street.root}`);
    try {
      const cid = await begin(street, hasStores);
      await search(street, cid, hasStores);
      await consent(street);
      if (gateways >= GATEWAYS_FOR_LOSSES) for (const count of [1, 2]) await lose(street, cid, count);
      await erase(street, cid, hasStores);
    } finally {
      await street.kill();
    }
    if (totals.failed === 0) rmSync(street.root, { recursive: true });
    return totals;
  },
});
