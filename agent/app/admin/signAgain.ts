/** Signs refused changes again. The agent keeps no key of the GridAdmin, so a person must do this. */

import type { ChangeView } from "../../api/changes.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Transaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { height, type IntervalIndex, intervalIndex } from "../../core/units.ts";
import { LocalTime } from "../../input/localTime.ts";
import type { Signer } from "../../ports/signer.ts";
import { signPolicy } from "../prices/signPolicy.ts";
import { readStreetPrices } from "../prices/streetPrices.ts";
import { waitingTransactions } from "../prices/tariffStreet.ts";
import { ChangeError } from "./changeError.ts";
import { type SubmittingAgent, submitChanges } from "./submitChanges.ts";

export type SigningAgainAgent = SubmittingAgent & Pick<LocalApi, "changes" | "charter" | "tariff" | "status">;

/** What will be signed, in the order of the original changes. */
export type SigningAgainPlan = {
  readonly street: TariffStreet;
  readonly contents: readonly TransactionContent[];
  /** One description for each content. */
  readonly shown: readonly string[];
  /** Signs and submits the contents, and returns the new changes. */
  commit(admin: Signer): Promise<readonly ChangeView[]>;
};

/** The street, and the refused transactions with their new sequence numbers. */
type Planning = {
  readonly info: StreetInfoView;
  readonly street: TariffStreet;
  readonly refused: readonly Transaction[];
  readonly sequence: number;
};

/**
 * Plans new transactions with the content of refused ones. Prices whose start has passed get the earliest start.
 *
 * @throws ChangeError `CHANGE_NOT_REFUSED`, `CHANGE_NOT_REPEATABLE`; ApiError
 */
export async function planSigningAgain(
  agent: SigningAgainAgent,
  context: LedgerContext,
  ids: readonly string[],
): Promise<SigningAgainPlan> {
  const chosen = chosenAmong((await agent.changes()).changes, ids);
  const info = await agent.charter();
  const { street, sequence } = await readStreetPrices(agent, context, info, "without-upgrade");
  const refused = waitingTransactions({ waitingAdminTransactions: chosen.map(({ signed }) => signed) });
  const contents = refused.map((one) => renewed(one, { info, street, refused, sequence }));
  const shown = contents.map((content, at) =>
    content.kind === "policy"
      ? policyText(content.signed.policy, street)
      : (chosen[at]?.what ?? content.kind),
  );
  const commit = async (admin: Signer) => {
    const signed = await Promise.all(
      contents.map((one) => (isRegulator(info) ? withPolicySigned(one, admin) : one)),
    );
    const overtaken = () => new ChangeError("SIGNING_OVERTAKEN", { sequence });
    const submitted = await submitChanges(
      { agent, context, admin, sequence, overtaken },
      signed,
      chosen.map(({ id }) => id),
    );
    const { changes } = await agent.changes();
    return submitted.flatMap(({ id }) => changes.findLast(({ transaction }) => transaction === id) ?? []);
  };
  return { street, contents, shown, commit };
}

function chosenAmong(changes: readonly ChangeView[], ids: readonly string[]): readonly ChangeView[] {
  for (const id of ids) {
    const change = changes.find((one) => one.id === id);
    if (change?.state !== "refused")
      throw new ChangeError("CHANGE_NOT_REFUSED", {
        why: `change ${id} is ${change?.state ?? "not in the list"}`,
      });
    if (!change.canSignAgain)
      throw new ChangeError("CHANGE_NOT_REPEATABLE", {
        why: `change ${id}: ${change.what}`,
        fix: change.next,
      });
  }
  // Prices go before a long batch, which could delay them beyond their start, but after the upgrade that they may need.
  const chosen = changes.filter(({ id }) => ids.includes(id));
  const lastPrices = chosen.findLastIndex(({ kind }) => kind === "policy");
  const first = chosen.filter(({ kind }, at) => kind === "policy" || (kind === "rules" && at < lastPrices));
  return [...first, ...chosen.filter((change) => !first.includes(change))];
}

function renewed(
  transaction: Transaction,
  { info, street, refused, sequence }: Planning,
): TransactionContent {
  const { content } = transaction;
  const place = refused.indexOf(transaction);
  switch (content.kind) {
    case "policy": {
      // A separate Regulator's policy can only be deployed as it is.
      if (!isRegulator(info)) return content;
      const version = Math.max(0, ...street.deployed.map((one) => one.version)) + place + 1;
      return {
        ...content,
        signed: { ...content.signed, policy: postponed({ ...content.signed.policy, version }, street) },
      };
    }
    case "payment": {
      const reversed = refused.findLastIndex((one, at) => at < place && one.sequence === content.booksBack);
      return reversed < 0 ? content : { ...content, booksBack: sequence + reversed };
    }
    case "rules":
      return { ...content, from: height(Math.max(content.from, info.height + 1)) };
    case "accounts":
      return { ...content, byCashier: false };
    default:
      return content;
  }
}

function postponed(policy: Policy, { earliest }: TariffStreet): Policy {
  const from = intervalIndex(Math.max(policy.from, earliest));
  if (policy.to <= from)
    throw new ChangeError("CHANGE_NOT_REPEATABLE", { why: "the period of these prices has ended" });
  const tariff = policy.tariff && { ...policy.tariff, offsets: stepsFrom(policy.tariff.offsets, from) };
  return { ...policy, from, prices: stepsFrom(policy.prices, from), ...(tariff && { tariff }) };
}

function stepsFrom<Step extends { readonly from: IntervalIndex }>(
  steps: readonly Step[],
  from: IntervalIndex,
): readonly Step[] {
  const current = steps.findLastIndex((step) => step.from <= from);
  return steps.slice(current).map((step, at) => (at === 0 ? { ...step, from } : step));
}

function policyText(policy: Policy, { intervalMs }: TariffStreet): string {
  const time = new LocalTime(policy.tariff?.timeZone ?? "UTC");
  return `the refused prices, from ${time.textOf(policy.from * intervalMs)} (${time.zone}); they replace any other prices from then on`;
}

async function withPolicySigned(content: TransactionContent, regulator: Signer): Promise<TransactionContent> {
  if (content.kind !== "policy") return content;
  const { policy } = content.signed;
  return { kind: "policy", signed: await signPolicy(regulator, policy) };
}

function isRegulator({ gridAdmin, regulator }: StreetInfoView): boolean {
  return gridAdmin.key === regulator.key;
}
