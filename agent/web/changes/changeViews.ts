/** Describes signed changes as data, so that the browser can show them in its own language. */

import type { ChangeView } from "../../api/changes.ts";
import { currentWeek } from "../../config/policy/weeklyPrices.ts";
import { ZERO_HASH } from "../../core/hash.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import { knownPlainName } from "../../core/membership/aliases.ts";
import { type DisplayNames, shownName } from "../../core/membership/displayName.ts";
import type { GenesisBody, GridMode } from "../../core/membership/genesis.ts";
import { keepsKey, type RosterChange } from "../../core/membership/rosterDelta.ts";
import { type AccountStep, CASH } from "../../core/site/accountSteps.ts";
import { LocalTime } from "../../input/localTime.ts";
import { summaryOf } from "../prices/planPrices.ts";
import type { PriceSummary } from "../prices/priceViews.ts";
import { germanDescription } from "./germanDescription.ts";

/** One effect of a change. `subject` names a home, an account or a proposal, or is null for a home that has left, and `micro` is an amount of money. */
export type ChangeLine = {
  readonly kind:
    | "received"
    | "paid"
    | "reversed"
    | "moved"
    | "admit"
    | "revoke"
    | "guest"
    | "gateway"
    | "meters"
    | "closing"
    | "treasurer"
    | "spare-named"
    | "spare-used"
    | "tenancy"
    | "bill"
    | "yes"
    | "no";
  readonly subject: string | null;
  readonly micro?: string;
};

/** What a change does. A change that has neither `lines` nor `prices` has a `description`. */
export type ChangeContent = {
  readonly kind: TransactionContent["kind"];
  readonly what: string;
  readonly description?: Readonly<Record<"en" | "de", string>>;
  /** The reason of a payment, which usually has its date. */
  readonly reason?: string;
  readonly lines?: readonly ChangeLine[];
  readonly prices?: PriceSummary;
};

export type ListedChange = Omit<ChangeView, "signed" | "kind"> & ChangeContent;

/** The changes that a browser may see, oldest first. */
export type ChangeList = {
  readonly mode: GridMode;
  readonly currency: string | null;
  readonly changes: readonly ListedChange[];
};

/** What will be signed again. The request to sign it repeats the ids and the hash. */
export type SigningReview = {
  readonly ids: readonly string[];
  readonly hash: string;
  readonly contents: readonly ChangeContent[];
};

/** A street with the names of its members and metering points, by their addresses. */
export type NamedStreet = {
  readonly genesis: GenesisBody;
  readonly names: ReadonlyMap<string, string>;
  readonly displayNames?: DisplayNames | undefined;
};

export function contentOf(content: TransactionContent, what: string, street: NamedStreet): ChangeContent {
  const { kind } = content;
  if (kind === "policy") {
    const { policy } = content.signed;
    const { intervalMs } = street.genesis;
    const time = new LocalTime(policy.tariff?.timeZone ?? "UTC");
    const week = currentWeek(policy, policy.from, time, intervalMs);
    return { kind, what, prices: summaryOf(policy, week, time.zone, intervalMs) };
  }
  const lines =
    kind === "accounts" ? content.steps.map((step) => stepLine(step, street)) : [lineOf(content, street)];
  return lines.every((line) => line !== null)
    ? { kind, what, lines, ...(kind === "payment" && { reason: content.reason }) }
    : { kind, what, description: { en: what, de: germanDescription(content, street.names) } };
}

function lineOf(content: TransactionContent, street: NamedStreet): ChangeLine | null {
  const home = (id: string) => street.names.get(id) ?? null;
  switch (content.kind) {
    case "payment": {
      const { account, amount, booksBack } = content;
      const kind = booksBack !== null ? "reversed" : amount > 0n ? "received" : "paid";
      return named(kind, home(account), kind === "paid" ? -amount : amount);
    }
    case "council":
      return content.act.kind === "vote"
        ? named(content.act.isYes ? "yes" : "no", `${content.act.number}`)
        : null;
    case "closing":
      return named("closing", home(content.member));
    case "treasurer":
      return named("treasurer", home(content.gateway));
    case "succession":
      return named(
        content.step === "name" ? "spare-named" : "spare-used",
        content.authority === "regulator" ? "Regulator" : "GridAdmin",
      );
    case "roster":
      return rosterLine(content.change, street);
    default:
      return null;
  }
}

function rosterLine(change: RosterChange, { genesis, names, displayNames }: NamedStreet): ChangeLine | null {
  if (change.kind === "revoke") return named("revoke", names.get(change.member) ?? null);
  if (change.kind !== "admit" && change.kind !== "rekey") return null;
  const name = knownPlainName(genesis, change.enrolment.body.name);
  const kind =
    change.kind === "admit" ? (change.isVoter ? "admit" : "guest") : keepsKey(change) ? "meters" : "gateway";
  return name ? named(kind, shownName(name, displayNames)) : null;
}

function stepLine(step: AccountStep, { names }: NamedStreet): ChangeLine | null {
  switch (step.kind) {
    case "book":
      if (step.from === CASH) return named("received", step.to, step.amount);
      if (step.to === CASH) return named("paid", step.from, step.amount);
      return named("moved", `${step.from} → ${step.to}`, step.amount);
    case "tenancy":
      return names.has(step.point) ? named("tenancy", `${names.get(step.point)} → ${step.account}`) : null;
    case "bill":
      return step.hash === ZERO_HASH ? null : named("bill", `${step.number} (${step.account})`);
    case "cashier":
      return null;
    default:
      return step satisfies never;
  }
}

function named(kind: ChangeLine["kind"], subject: string | null, amount?: bigint): ChangeLine {
  return { kind, subject, ...(amount !== undefined && { micro: `${amount}` }) };
}
