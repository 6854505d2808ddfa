/** Founds a street with one guest through the GridAdmin's files, which allows short intervals. */
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { edso } from "../../support/processes/demoProcess.ts";
import type { Home } from "./home.ts";

/** This is short enough to wait for. An emulated board cannot keep up with shorter intervals. */
const INTERVAL_SECONDS = 30;
/** `edso doctor` warns of a street without prices. */
const PRICES = ["--currency", "EUR", "--supplier-sells", "0.32", "--supplier-buys", "0.08"];
const STATE = "/var/lib/edso";
const HOUSEHOLD_LIMIT_MS = 300_000;
const READY_LIMIT_MS = 600_000;

/**
 * Founds the street for a home after its first start.
 *
 * @param directory holds the GridAdmin's files; the genesis is signed there and copied to the gateway
 * @param beside the data directories of host processes that also become members
 */
export async function foundByFiles(
  home: Home,
  directory: string,
  beside: readonly string[] = [],
): Promise<void> {
  const { shell } = home;
  const { name } = home.parts;
  await shell.until("the household is made", `sudo test -s ${STATE}/enrolment.cbor`, HOUSEHOLD_LIMIT_MS);
  const enrolment = join(directory, `${name}.cbor`);
  const genesis = join(directory, `${name}-genesis.cbor`);
  const told = await shell.run(`sudo base64 -w0 ${STATE}/enrolment.cbor`);
  await writeFile(enrolment, Buffer.from(told, "base64"));
  const terms = ["--street", "street", "--interval-seconds", String(INTERVAL_SECONDS), "--mode", "grid-tied"];
  const files = ["--out", genesis, "--admin-keys", join(directory, `${name}-admin`)];
  const others = beside.map((data) => join(data, "enrolment.cbor"));
  const signed = await edso("admin", "genesis", ...files, ...terms, ...PRICES, enrolment, ...others);
  if (signed.code !== 0) throw new Error(signed.stderr);
  for (const data of beside) await copyFile(genesis, join(data, "genesis.cbor"));
  const content = (await readFile(genesis)).toString("base64");
  const put = `sh -c 'umask 077; base64 -d > ${STATE}/genesis.new && mv ${STATE}/genesis.new ${STATE}/genesis.cbor'`;
  await shell.run(`echo ${content} | sudo -u edso ${put}`);
}

/** Waits until the agent has sent READY to systemd. */
export async function runs({ shell }: Home): Promise<void> {
  await shell.until("edso is active", "systemctl is-active --quiet edso", READY_LIMIT_MS);
}
