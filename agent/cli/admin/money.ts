/** `edso admin policy|issue`: deploys a policy that the Regulator has signed, and issues ledger units. */

import { Command } from "commander";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { AppError } from "../../app/failures/appError.ts";
import { refuseUnnamedRetention, replacementLines } from "../../app/prices/policySequence.ts";
import { fromHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { MAX_TRANSACTION_BYTES } from "../../core/ledger/state/transaction.ts";
import { coinsText, coinsWithUnit, unitName } from "../../core/market/coins.ts";
import { cborSignedPolicy, isWeekly, type Policy, policyHash } from "../../core/membership/policy.ts";
import { validatePolicyForm } from "../../core/membership/validatePolicy.ts";
import { microCoins } from "../../core/units.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { hasOneKey } from "../shared/options/authority.ts";
import { readSignedPolicy } from "../shared/options/signedInputFiles.ts";
import { coinsOption } from "../shared/options/values.ts";
import { CANCEL_OPTION, type CancelFlag } from "../shared/prices/priceOptions.ts";
import { termLines } from "../shared/prices/tariffLines.ts";
import { type AdminFlags, adminOf, type Decision, memberOf, signDecision, withSigning } from "./signing.ts";

type IssueFlags = AdminFlags & { readonly to: string; readonly amount: string };

const OUTCOME = "check the result with `edso policy show` and `edso accounts`";

export function deployCommand(dependencies: CliDependencies): Command {
  return withSigning(new Command("policy"))
    .description("deploy a policy signed by the Regulator")
    .argument("<file>", "file from `edso policy sign`")
    .option(...CANCEL_OPTION)
    .action((path: string, flags: AdminFlags) => deploy(path, flags, dependencies));
}

export function issueCommand(dependencies: CliDependencies): Command {
  const command = new Command("issue")
    .description("credit an amount to a member's account without a payment")
    .requiredOption("--to <member>", "name or address")
    .requiredOption("--amount <amount>", "amount in the street's currency, such as 25.50");
  return withSigning(command).action((flags: IssueFlags) => issue(flags, dependencies));
}

async function deploy(
  path: string,
  flags: AdminFlags & CancelFlag,
  dependencies: CliDependencies,
): Promise<void> {
  const signing = await adminOf(flags, dependencies);
  const regulatorKey = fromHex(signing.charter.keys.regulator.key);
  const signed = await readSignedPolicy(path, signing.context.genesis, dependencies.nowMs());
  const verdict = validatePolicyForm(
    signed,
    { ...signing.context.genesis, regulatorKey },
    dependencies.verify,
  );
  if (verdict.kind !== "accept" && verdict.code === "POLICY_BAD_SIGNATURE")
    throw new AppError("POLICY_REFUSED", {
      path,
      why: `${path}: ${verdict.code}, it is not signed by this street's Regulator`,
      fix: hasOneKey(signing.charter)
        ? "this street's GridAdmin is also its Regulator, so run `edso policy sign` on the policy file again, with the GridAdmin's key"
        : `ask the Regulator, whose key is ${signing.charter.keys.regulator.key}, to run \`edso policy sign\` on the policy file`,
    });
  const bytes = encode(cborSignedPolicy(signed)).length;
  const why =
    verdict.kind === "accept"
      ? bytes < MAX_TRANSACTION_BYTES
        ? null
        : `${bytes} bytes are too many for one transaction`
      : `${verdict.code} ${verdict.detail ?? ""}`.trim();
  if (why !== null) throw new AppError("POLICY_REFUSED", { path, why: `${path}: ${why}` });
  const { policy } = signed;
  await refuseUnnamedRetention(path, policy, signing);
  const warnings = await replacementLines([policy], signing, flags);
  const decision = policyDecision(signing, policy, { kind: "policy", signed });
  const street = { ...signing.context.genesis, isSite: false };
  const terms = isWeekly(policy) ? termLines({ policy, week: policy.tariff.week }, street) : [];
  const shown = [...decision.shown, ...terms, ...warnings.map((one) => `warning: ${one}`)];
  await signDecision(signing, { ...decision, shown });
}

/** Describes the transaction that deploys a policy. */
export function policyDecision({ context }: Signing, policy: Policy, content: Decision["content"]): Decision {
  const { version, from, to, floor, cap, fee, tariff } = policy;
  const at = (interval: number) => new Date(interval * context.genesis.intervalMs).toJSON();
  return {
    content,
    what: `policy ${version}, ${from} to ${to}`,
    shown: [
      `policy     ${version}, ${policyHash(policy)}`,
      `valid      ${at(from)} to ${at(to)}`,
      `per kWh    ${coinsText(`${floor}`)} to ${coinsText(`${cap}`)} ${unitName(tariff?.currency)}, plus a fee of ${coinsText(`${fee}`)}`,
    ],
    outcome: OUTCOME,
  };
}

async function issue(flags: IssueFlags, dependencies: CliDependencies): Promise<void> {
  const amount = coinsOption("--amount", flags.amount, { least: 1n });
  const signing = await adminOf(flags, dependencies);
  const { currency } = signing.charter;
  const to = memberOf(signing.charter, flags.to);
  await signDecision(signing, {
    content: { kind: "issue", to: to.id, amount: microCoins(amount) },
    what: `issue ${coinsWithUnit(amount, currency)} to ${flags.to}`,
    shown: [`credit     ${coinsWithUnit(amount, currency)}`, `to         ${to.shown}`],
    outcome: OUTCOME,
  });
}
