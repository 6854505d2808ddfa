/** Runs every command that needs no agent with `--json`, on the street that a release stored. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { policyFileText } from "../support/commands/policyText.ts";
import { fieldPhrases } from "./fieldPhrases.ts";
import type { Ended, Run } from "./programProcess.ts";
import type { StoredStreet } from "./storedStreet.ts";
import type { Surface } from "./surface.ts";

const DEFINITION = `id: acme-m1
maker: Acme
model: M1
wordOrder: most-significant-first
addressOffset: -30001
defaults: { table: input, type: f32, source: "Acme M1 manual V3" }
registers:
  - { quantity: activeEnergyImport, address: 30073, toUnit: 1000, source: "30073" }
  - { quantity: activePower, address: 30053, source: "30053" }
`;
/** A trade in the stored ledger whose households still have their frames. */
const REFERENCE = "8-359524380-t1";
const INTERVAL = "359524380";

/** Runs a command, and records the parsed lines of its stdout under the command's name. */
type Ask = (words: string, ...rest: readonly string[]) => Promise<void>;

/**
 * Returns the fields of every command's output.
 * @param street the stored street that contains `REFERENCE`
 * @param directory a directory for the files that the commands write
 */
export async function storedAnswers(run: Run, street: StoredStreet, directory: string): Promise<Surface> {
  const answers = new Map<string, unknown[]>();
  const ask: Ask = async (words, ...rest) => {
    const ended = await run([...words.split(" "), ...rest, "--json"]);
    answers.set(words, [...(answers.get(words) ?? []), ...parsed(words, ended)]);
  };
  const place = (name: string) => join(directory, name);
  await writeFile(place("policy.yaml"), policyFileText({ microgrid: "new-street" }));
  await writeFile(place("own.yaml"), DEFINITION);
  await askOfLedger(ask, ["--data", street.directoryOf("dep1")]);
  await askOfFiles(ask, run, place, street.directoryOf("dep1"));
  await askOfAdmin(ask, place);
  const out = place("dep3.report");
  await ask("recover renounce", "--data", street.directoryOf("dep3"), "--out", out);
  answers.set(
    "(a failure)",
    parsed("", await run(["ledger", "show", "99", "--data", place("none"), "--json"])),
  );
  return Object.assign({}, ...[...answers].map(([words, told]) => fieldPhrases(`edso ${words}`, told)));
}

async function askOfLedger(ask: Ask, data: readonly string[]): Promise<void> {
  for (const height of ["1", "4", "8"]) await ask("ledger show", height, ...data);
  await ask("ledger verify", ...data);
  await ask("ledger frames", "--interval", INTERVAL, ...data);
  await ask("trades", ...data);
  await ask("statement", ...data);
  await ask("explain", REFERENCE, ...data);
  await ask("regulator report", ...data);
}

async function askOfFiles(ask: Ask, run: Run, place: (name: string) => string, data: string): Promise<void> {
  await ask("config check", "--data", data);
  await ask("config show", "--origin", "--data", data);
  await writeFile(place("edso.yaml"), `${await readFile(join(data, "edso.yaml"), "utf8")}\nnonsense: 1\n`);
  await ask("config check", "--config", place("edso.yaml"));
  await ask("meter list");
  await ask("meter validate", place("own.yaml"));
  await ask("policy check", place("policy.yaml"));
  await run(["admin", "regulator-key", "--keys", place("regulator")]);
  await ask("admin regulator-key", "--keys", place("regulator"));
  await ask("policy sign", place("policy.yaml"), "--keys", place("regulator"), "--out", place("policy"));
}

/** Takes a new street from its first key to its first change. */
async function askOfAdmin(ask: Ask, place: (name: string) => string): Promise<void> {
  for (const [index, name] of ["dep1", "dep2", "dep3", "dep4", "dep5"].entries()) {
    const meters = ["generation:eastron-sdm120:1:1:solar", "consumption:eastron-sdm630:2:2"];
    const to = ["--name", name, "--street", "new-street", "--data", place(name), "--line", "/dev/ttyUSB0"];
    const address = ["--address", `/ip4/192.0.2.${index + 1}/tcp/4001`];
    await ask(
      "init",
      ...to,
      ...address,
      ...meters.flatMap((meter) => ["--meter", meter.replace(/:1:1|:2:2/, `$&${index}`)]),
    );
  }
  const enrolment = (name: string) => join(place(name), "enrolment.cbor");
  const keys = ["--admin-keys", place("admin")];
  const genesis = ["--out", place("genesis.cbor"), ...keys, "--street", "new-street", "--mode", "islanded"];
  await ask("admin genesis", ...["dep1", "dep2", "dep3", "dep4"].map(enrolment), ...genesis);
  let sequence = 0;
  const change = (words: string, ...rest: readonly string[]) => {
    sequence += 1;
    const out = ["--sequence", String(sequence), "--out", place(`${sequence}.tx`)];
    return ask(words, ...rest, "--genesis", place("genesis.cbor"), ...keys, ...out);
  };
  await change("admin admit", enrolment("dep5"));
  await change("admin rekey", "dep1", enrolment("dep5"));
  await change("admin revoke", "dep1");
  await change("admin reinstate", "dep1");
  await change("admin issue", "--to", "dep1", "--amount", "5");
}

/**
 * Parses a command's output.
 * @throws Error if there is none, because fields that were not observed cannot be compared
 */
function parsed(words: string, { exit, stdout, stderr }: Ended): unknown[] {
  const lines = (stdout || stderr).trim().split("\n");
  try {
    return lines.map((line) => JSON.parse(line));
  } catch {
    throw new Error(`edso ${words} --json ended with ${exit}: ${stdout}${stderr}`);
  }
}
