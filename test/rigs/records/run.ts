/** `npm run records`: one record from the profile to its erasure, among processes, with Kubo and rclone's S3 server. */
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { PLANTED, plantedIn } from "../../support/plantedDay.ts";
import { cheapDirectory, leftOut, parseFlags, runRig } from "../rig.ts";
import { eventually, INTERVAL_SECONDS, NAMES, OWNER, ProcessStreet } from "./processStreet.ts";

const STORES = {
  EDSO_IPFS_URL: "http://127.0.0.1:5001",
  EDSO_OBJECT_STORE_URL: "http://127.0.0.1:9000/bucket",
  EDSO_OBJECT_STORE_ACCESS_KEY_ID: "edso",
  EDSO_OBJECT_STORE_SECRET_FILE: "secret",
};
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

/** @returns the planted values in what that reader fetches, or the code */
async function fetched(street: ProcessStreet, keys: string, at?: string): Promise<number | string> {
  const { address } = await agentOf(street).access();
  const via = at === undefined ? "" : ` --via /ip4/127.0.0.1/tcp/${4001 + NAMES.indexOf(at)}`;
  const csv = await street.edso(
    `records fetch ${address} --from yesterday --reason audit --keys ~/${keys} --genesis ~/genesis.cbor${via}`,
  );
  return csv.startsWith("time,") ? plantedIn([Buffer.from(csv)]) : csv;
}

async function begin(street: ProcessStreet): Promise<string> {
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
  await street.found();
  writeFileSync(street.path(OWNER, "secret"), "wrong\n");
  for (const name of NAMES) street.startGateway(name, name === OWNER ? STORES : {});
  const { records } = agentOf(street);
  await eventually("the wrong secret is told", async () =>
    /answers 403/.test((await records()).stores[0]?.fault ?? ""),
  );
  writeFileSync(street.path(OWNER, "secret"), "right\r\n");
  await eventually("both stores have it", async () =>
    (await records()).stores.every((store) => store.records === 1),
  );
  await eventually("three hold it", async () => (await records()).records[0]?.holders.length === 3);
  console.log(await street.edso(`records list --data ~/${OWNER}`));
  return (await records()).records[0]!.cid;
}

async function search(street: ProcessStreet, cid: string): Promise<void> {
  const planted = (directory: string) => plantedIn(filesIn(street.path(directory)));
  check("planted values in the owner's profile/", planted(`${OWNER}/profile`), PLANTED.length);
  check(
    "in all files of each holder, the bucket and the node",
    [...street.holders(cid), "s3", "ipfs"].map(planted),
    [0, 0, 0, 0, 0],
  );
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

/** Holders are killed, and the block is read at a gateway that has none. */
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
        `holders after ${secondsSince(startMs)}, at intervals of ${INTERVAL_SECONDS} s`,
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
    async () => (await agentOf(street).status()).voters.connected === NAMES.length,
  );
}

async function erase(street: ProcessStreet, cid: string): Promise<void> {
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
  check(
    "in the node, and fetched",
    [kubo(street, "block", "stat", cid), await fetched(street, "adviser")],
    ["", ""],
  );
  check("planted values in all files of the owner", plantedIn(filesIn(street.path(OWNER))), 0);
  kubo(street, "dag", "import", street.path("own.car"));
  check("Kubo takes the CAR file of before", kubo(street, "pin", "ls", "-q", cid), cid);
}

process.exitCode = await runRig({
  name: "records",
  usage: "npm run records",
  read: (args) => parseFlags({ args: [...args] }),
  run: async () => {
    if (spawnSync("which", ["ipfs", "rclone"]).status !== 0)
      return leftOut("records", "it needs ipfs (Kubo) and rclone");
    await buildProgram();
    const street = new ProcessStreet(await cheapDirectory("records"));
    console.log(`logs, kept if a check fails: ${street.root}`);
    try {
      const cid = await begin(street);
      await search(street, cid);
      await consent(street);
      for (const count of [1, 2]) await lose(street, cid, count);
      await erase(street, cid);
    } finally {
      await street.kill();
    }
    if (totals.failed === 0) rmSync(street.root, { recursive: true });
    return totals;
  },
});
