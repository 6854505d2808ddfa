/** `edso policy check|sign`: compiles a policy file, shows how it was understood, and signs it. */

import { Command, Option } from "commander";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { AppError } from "../../app/failures/appError.ts";
import { compilePolicy, membersThatFit } from "../../app/prices/compilePolicy.ts";
import { inheritedKeepDays, refuseOutOfSequence, replacementLines } from "../../app/prices/policySequence.ts";
import { MAX_POLICY_BYTES, signedBytes, signPolicy } from "../../app/prices/signPolicy.ts";
import { readPolicyFile } from "../../config/policy/policyFile.ts";
import { pricesOf } from "../../config/policy/policyRules.ts";
import type { PolicyFile } from "../../config/policy/policySchema.ts";
import { encode } from "../../core/codec.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { cborSignedPolicy, MAX_POLICIES, type Policy } from "../../core/membership/policy.ts";
import { policyFault } from "../../core/membership/validatePolicy.ts";
import { keyOf } from "../../input/configError.ts";
import { LocalTime } from "../../input/localTime.ts";
import {
  type ForwardingFlags,
  forwarderOf,
  REGULATOR_KEYS_HELP,
  regulatorKeysOf,
  withForwarding,
} from "../admin/forwarding.ts";
import { policyDecision } from "../admin/money.ts";
import { regulatorOf, signDecision } from "../admin/signing.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { checkedKeys, signingOf } from "../shared/options/authority.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { CANCEL_OPTION, type CancelFlag } from "../shared/prices/priceOptions.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { textTable, wrapped } from "../shared/terminal/text.ts";
import { amountWarnings, creditDays, policyFileWarnings, policyReviewLines } from "./policyReview.ts";

type CheckFlags = { readonly json?: boolean };

type Checked = {
  /** Those of the warnings that concern an amount such as `1.200`. */
  readonly ambiguous: readonly string[];
  readonly file: PolicyFile;
  readonly compiled: readonly Policy[];
  readonly warnings: readonly string[];
};

export function checkCommand(dependencies: CliDependencies): Command {
  return new Command("check")
    .description("check a policy file and show its prices by local time")
    .argument("<file>", "policy file in YAML; see docs/reference/policy-file.md for its settings")
    .option("--json", "print the result as JSON")
    .action((path: string, flags: CheckFlags) => printResult(checkedPolicy(path), [], flags, dependencies));
}

export function signCommand(dependencies: CliDependencies): Command {
  return withGateway(withForwarding(new Command("sign"), REGULATOR_KEYS_HELP))
    .description("sign a policy file as the Regulator, and submit it")
    .argument("<file>", "policy file in YAML")
    .option("--out <prefix>", "write PREFIX-<version>.cbor instead of submitting; needs no gateway")
    .addOption(new Option(...CANCEL_OPTION).conflicts("out"))
    .option("--json", "print the result as JSON")
    .action((path: string, flags: ForwardingFlags) =>
      (flags.out === undefined ? signAndSubmit : signToFiles)(path, flags, dependencies),
    );
}

async function signToFiles(
  path: string,
  flags: ForwardingFlags,
  dependencies: CliDependencies,
): Promise<void> {
  const checked = checkedPolicy(path);
  const { identity: regulator, place } = await regulatorKeysOf(flags, dependencies);
  if ((flags.data ?? flags.config) !== undefined)
    checkedKeys(regulator, place, {
      ...(await signingOf(flags, dependencies)),
      authority: "regulator",
      as: "key",
    });
  const files: string[] = [];
  for (const policy of checked.compiled) {
    const file = `${flags.out}-${policy.version}.cbor`;
    await writeNewFile(file, encode(cborSignedPolicy(await signPolicy(regulator, policy))));
    files.push(file);
  }
  printResult(checked, files, flags, dependencies);
}

async function signAndSubmit(
  path: string,
  flags: ForwardingFlags & CancelFlag,
  dependencies: CliDependencies,
): Promise<void> {
  const { compiled } = checkedPolicy(path);
  const street = await signingOf(flags, dependencies);
  const keepDays = await inheritedKeepDays(compiled, street);
  const checked = checkedPolicy(path, keepDays);
  refuseUnfit(path, checked, street);
  await refuseOutOfSequence(path, checked.file, street);
  const warnings = [...checked.warnings, ...(await replacementLines(checked.compiled, street, flags))];
  const signing = await forwarderOf(street, flags, "Regulator", dependencies);
  const regulator = await regulatorOf(signing, flags.keys);
  const review = [...policyReviewLines(checked.file), ...warnings.map((one) => `warning: ${one}`)];
  const decisions = checked.compiled.map((policy, index) => {
    const decision = policyDecision(signing, policy, async () => ({
      kind: "policy",
      signed: await signPolicy(regulator, policy),
    }));
    return {
      ...decision,
      isPrices: true,
      shown: index === 0 ? [...review, ...decision.shown] : decision.shown,
    };
  });
  await signDecision(signing, ...decisions);
}

/** Refuses a policy file that this street cannot take in transactions, before a key is asked for. */
function refuseUnfit(path: string, { file, compiled }: Checked, { context: { genesis } }: Signing): void {
  const refused = (why: string, fix: string) =>
    new AppError("POLICY_REFUSED", { path, why: `${path} ${why}`, fix });
  const seconds = genesis.intervalMs / 1_000;
  if (file.microgrid !== genesis.microgridId)
    throw refused(`is for the street ${file.microgrid}`, `set microgrid: ${genesis.microgridId}`);
  if (file.intervalSeconds !== seconds)
    throw refused(`has intervals of ${file.intervalSeconds} s`, `set intervalSeconds: ${seconds}`);
  if (compiled.some((policy) => signedBytes(policy) > MAX_POLICY_BYTES))
    throw refused("is too large for a transaction", "run `edso policy check` to see what to leave out");
}

/**
 * Reads and compiles a policy file, and validates each policy on its own. Only the ledger can check whether
 * they follow on from the deployed policies.
 *
 * @param keepDays the retention if the file names none
 */
export function checkedPolicy(path: string, keepDays?: number): Checked {
  const { file: written, text } = readPolicyFile(path);
  const file = { ...written, keepDays: written.keepDays ?? keepDays };
  const compiled = compilePolicy(file);
  for (const policy of compiled) {
    const fault = policyFault(policy);
    if (fault !== undefined)
      throw new AppError("POLICY_REFUSED", {
        path,
        why: `${fault.code} ${faultText(file, policy, fault.detail)}`,
      });
  }
  const ambiguous = amountWarnings(file, text);
  return {
    file,
    compiled,
    ambiguous,
    warnings: [...ambiguous, ...policyFileWarnings(file), ...sizeWarnings(path, compiled)],
  };
}

/**
 * Describes a fault by the keys of the policy file, which the Regulator knows. The ledger's own check reports
 * only intervals.
 */
function faultText(file: PolicyFile, { floor, cap }: Policy, detail = ""): string {
  if (detail === "mixTarget") return "mixTarget: the shares add up to more than 1000 thousandths";
  if (floor > cap) return `floor ${file.floor} is above cap ${file.cap}`;
  const outside = pricesOf(file).find(
    ({ path, coins }) =>
      path.at(-1) === "trade" && (microCoinsOf(coins) < floor || microCoinsOf(coins) > cap),
  );
  if (outside === undefined) return detail;
  return `${keyOf(outside.path)} is ${outside.coins}, which is not between floor ${file.floor} and cap ${file.cap}`;
}

/**
 * Warns of policies that are too large or too many, and throws only if they are both. A genesis accepts
 * policies that are too large for a transaction, and a street accepts any number if they are deployed one
 * after another.
 */
function sizeWarnings(path: string, compiled: readonly Policy[]): readonly string[] {
  const areTooMany = compiled.length > MAX_POLICIES;
  const areTooLong = compiled.some((policy) => signedBytes(policy) > MAX_POLICY_BYTES);
  if (!areTooMany && !areTooLong) return [];
  const { named, fitting } = membersThatFit(compiled);
  const fix =
    fitting > 0
      ? `list at most ${fitting} members in creditLimits and connectionRatingsW instead of ${named}`
      : `set an earlier end${named === 0 ? "" : " and list fewer members"}`;
  const many = `the file compiles to ${compiled.length} policies, but a ledger holds only ${MAX_POLICIES} at a time`;
  if (!areTooLong) return [`${many}: deploy the later ones as the earlier ones expire, or ${fix}`];
  if (!areTooMany)
    return [`the policy fits into a genesis but not into a transaction: for a running street, ${fix}`];
  throw new AppError("POLICY_REFUSED", {
    path,
    why: `${many}, and they are too large for a transaction`,
    fix,
  });
}

function printResult(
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
      steps: policy.tariff?.week.length ?? prices.length,
      bytes: signedBytes(policy),
      file: files[index] ?? null,
    };
  });
  if (json === true) {
    const view = { policies, read: file, creditDays: creditDays(file), warnings };
    terminal.out(`${JSON.stringify({ schema: "edso.compiled-policy/1", ...view })}\n`);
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
    ...policyReviewLines(file),
    ...textTable(columns, rows, ["right", "left", "left", "right", "right"]),
    ...(file.currency === undefined
      ? []
      : ["From its start, this policy replaces every older one that it overlaps."]),
    ...files.map((path) => `wrote ${path}`),
    ...warnings.map((warning) => `warning: ${warning}`),
    files.length === 0
      ? "next: run `edso policy sign` with the Regulator's key, which is the GridAdmin's unless the street has a separate Regulator"
      : "next: the GridAdmin runs `edso admin policy FILE`, or `edso admin genesis --policy FILE` for a new street",
  ];
  terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
}
