/** `edso policy check|sign`: a policy file is compiled, shown as it was read, and signed. */
import { Command } from "commander";
import { keyOf } from "../../config/configError.ts";
import { LocalTime } from "../../config/localTime.ts";
import { readPolicyFile } from "../../config/policyFile.ts";
import { pricesOf } from "../../config/policyRules.ts";
import type { PolicyFile } from "../../config/policySchema.ts";
import { encode } from "../../core/codec.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { policyFault } from "../../core/membership/judgePolicy.ts";
import {
  cborSignedPolicy,
  MAX_POLICIES,
  type Policy,
  policySignBytes,
} from "../../core/membership/policy.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError } from "../failures/cliError.ts";
import { writeNewFile } from "../terminal/files.ts";
import { textTable, wrapped } from "../terminal/text.ts";
import { compilePolicy, MAX_POLICY_BYTES, membersThatFit, signedBytes } from "./compilePolicy.ts";
import { doubtsOf, readingLines } from "./policyReading.ts";

type CheckFlags = { readonly json?: boolean };
type SignFlags = CheckFlags & { readonly keys: string; readonly out: string };

type Checked = {
  readonly file: PolicyFile;
  readonly compiled: readonly Policy[];
  readonly warnings: readonly string[];
};

export function checkCommand(dependencies: CliDependencies): Command {
  return new Command("check")
    .description("show a policy file as it is read, with its prices by the local hour; nothing is written")
    .argument("<file>", "YAML; docs/policy.md says what it may hold")
    .option("--json", "print the result as JSON")
    .action((path: string, flags: CheckFlags) => tell(checkedPolicy(path), [], flags, dependencies));
}

export function signCommand(dependencies: CliDependencies): Command {
  return new Command("sign")
    .description("compile a policy file and sign it with the Regulator's keys")
    .argument("<file>", "YAML")
    .requiredOption("--keys <dir>", "the Regulator's keys; `edso admin regulator-key` makes them")
    .requiredOption("--out <prefix>", "files to write: PREFIX-<version>.cbor")
    .option("--json", "print the result as JSON")
    .action((path: string, flags: SignFlags) => sign(path, flags, dependencies));
}

async function sign(path: string, flags: SignFlags, dependencies: CliDependencies): Promise<void> {
  const checked = checkedPolicy(path);
  const regulator = await dependencies.loadIdentity(flags.keys);
  const files: string[] = [];
  for (const policy of checked.compiled) {
    const signature = await regulator.sign(policySignBytes(policy));
    const file = `${flags.out}-${policy.version}.cbor`;
    await writeNewFile(file, encode(cborSignedPolicy({ policy, signature })));
    files.push(file);
  }
  tell(checked, files, flags, dependencies);
}

/** Compiled, and each without a fault of its own; whether it follows what is deployed, the ledger judges. */
export function checkedPolicy(path: string): Checked {
  const file = readPolicyFile(path);
  const compiled = compilePolicy(file);
  for (const policy of compiled) {
    const fault = policyFault(policy);
    if (fault !== undefined)
      throw new CliError("POLICY_REFUSED", {
        path,
        why: `${fault.code} ${faultInWords(file, policy, fault.detail)}`,
      });
  }
  return { file, compiled, warnings: [...doubtsOf(file), ...sizeWarnings(path, compiled)] };
}

/** The ledger's rule names intervals; the Regulator knows keys. */
function faultInWords(file: PolicyFile, { floor, cap }: Policy, detail = ""): string {
  if (detail === "mixTarget") return "mixTarget: its shares are more than 1000 thousandths";
  if (floor > cap) return `floor and cap: ${file.floor} is above ${file.cap}`;
  const outside = pricesOf(file).find(
    ({ path, coins }) =>
      path.at(-1) === "trade" && (microCoinsOf(coins) < floor || microCoinsOf(coins) > cap),
  );
  if (outside === undefined) return detail;
  return `${keyOf(outside.path)} is ${outside.coins}, outside floor and cap: ${file.floor} to ${file.cap}`;
}

/** A genesis takes policies that are too long for a transaction, and a street any number, one after another. */
function sizeWarnings(path: string, compiled: readonly Policy[]): readonly string[] {
  const areTooMany = compiled.length > MAX_POLICIES;
  const areTooLong = compiled.some((policy) => signedBytes(policy) > MAX_POLICY_BYTES);
  if (!areTooMany && !areTooLong) return [];
  const { named, fitting } = membersThatFit(compiled);
  const fix =
    fitting > 0
      ? `name at most ${fitting} members in creditLimits and connectionRatingsW, not ${named}`
      : `end it earlier${named === 0 ? "" : ", and name fewer members"}`;
  const many = `it makes ${compiled.length} policies, and a ledger holds ${MAX_POLICIES} at a time`;
  if (!areTooLong) return [`${many}: deploy the later ones as the first expire, or ${fix}`];
  if (!areTooMany) return [`it fits a genesis, but no transaction: for a running street ${fix}`];
  throw new CliError("POLICY_REFUSED", { path, why: `${many}; none of them fits a transaction`, fix });
}

function tell(
  { file, compiled, warnings }: Checked,
  files: readonly string[],
  { json }: CheckFlags,
  { terminal }: CliDependencies,
): void {
  const policies = compiled.map((policy, index) => {
    const { version, from, to, prices } = policy;
    return {
      version,
      from,
      to,
      steps: prices.length,
      bytes: signedBytes(policy),
      file: files[index] ?? null,
    };
  });
  if (json === true) {
    terminal.out(`${JSON.stringify({ schema: "edso.compiled-policy/1", policies, read: file, warnings })}\n`);
    return;
  }
  const time = new LocalTime(file.timeZone);
  const at = (interval: number) =>
    `${interval} (${time.textOf(interval * file.intervalSeconds * 1_000).slice(0, 16)})`;
  const rows = policies.map((one) =>
    [one.version, at(one.from), at(one.to), one.steps, one.bytes].map(String),
  );
  const columns = ["version", "from interval", "to interval", "steps", "bytes"];
  const lines = [
    ...readingLines(file),
    ...textTable(columns, rows, ["right", "left", "left", "right", "right"]),
    ...files.map((path) => `wrote ${path}`),
    ...warnings.map((warning) => `warning: ${warning}`),
    files.length === 0
      ? "next: `edso policy sign` with the Regulator's keys"
      : "next: `edso admin genesis --policy FILE`, or in a running street `edso admin policy FILE`, by the GridAdmin",
  ];
  terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
}
