/**
 * A label says what the user asked for, such as `payment 17`. An operation writes it from what it typed, and this file
 * reads it from a transaction. Each amount is used only once in a street, so it identifies a change under any sequence
 * number.
 */
import { toHex } from "../../../agent/core/bytes.ts";
import {
  DELEGATE,
  type Transaction,
  type TransactionContent,
} from "../../../agent/core/ledger/state/transaction.ts";
import type { EnrolmentBody } from "../../../agent/core/membership/enrolment.ts";
import { type AccountStep, CASH } from "../../../agent/core/site/accountSteps.ts";
import { identityNamed } from "./homes.ts";

/** A site has real intervals, because its bills cover whole days. */
export const SITE_INTERVAL_MS = 900_000;
const MICRO = 1_000_000;
/** A delegate must keep the credit limit, so in its street the supplier's price has the number, above this base. */
const NUMBERED_BASE = 400_000;
const NUMBERED_STEP = 100;

/** Returns the labels of a transaction. It has none if no operation makes such a transaction. */
export function labelsOf({ signer, content }: Transaction): readonly string[] {
  const price = content.kind === "policy" ? Number(content.signed.policy.tariff?.week[0]?.supplierSells) : 0;
  if (price > NUMBERED_BASE)
    return [`${signer === DELEGATE ? "regional " : ""}prices ${(price - NUMBERED_BASE) / NUMBERED_STEP}`];
  if (content.kind === "accounts") return content.steps.flatMap((step) => stepLabel(step) ?? []);
  if (content.kind !== "roster" || content.change.kind !== "points") return [labelOf(content) ?? []].flat();
  const { listed, retired } = content.change;
  return [...listed.map(({ name }) => `enrol ${name}`), ...retired.map((id) => `retire ${id}`)];
}

/** Returns the supplier's price that gives a policy the label `prices NUMBER`, or `regional prices NUMBER`. */
export function numberedPrice(number: number): string {
  return ((NUMBERED_BASE + number * NUMBERED_STEP) / MICRO).toFixed(4);
}

export function billLabel(
  { account, corrects }: { account: string; corrects: number | null },
  day: string,
): string {
  return `bill ${account} for ${day}${corrects === null ? "" : ` replacing ${corrects}`}`;
}

/** @param target a URL, `forbidden` or `none` */
export function linkLabel(target: string, isDelegated: boolean): string {
  return `region ${target}${isDelegated ? " with a delegation" : ""}`;
}

/** Returns the date in UTC. */
export function dayAt(atMs: number): string {
  return new Date(atMs).toISOString().slice(0, 10);
}

/** Returns true if the user wants this change once, however often it is imported or signed again. */
export function isWantedOnce(label: string): boolean {
  return /^(payment|issue|prices|regional prices|bid|proposal|move|bill) /.test(label);
}

/** Returns true if a gateway also signs such a transaction without being asked. */
export function isAlsoAutomatic(label: string): boolean {
  return /^(ballot|treasurer) /.test(label);
}

function stepLabel(step: AccountStep): string | null {
  if (step.kind === "tenancy") return `move ${Number(step.account)}`;
  if (step.kind === "bill") return billLabel(step, dayAt(step.from * SITE_INTERVAL_MS));
  return step.kind === "book" && step.from === CASH ? `payment ${Number(step.amount) / MICRO}` : null;
}

function rekeyLabel({ name, peerId, meters }: EnrolmentBody): string {
  return peerId === identityNamed(name).peerId ? `meter ${meters.at(-1)?.serial}` : `gateway ${peerId}`;
}

function labelOf(content: TransactionContent): string | null {
  switch (content.kind) {
    case "payment":
    case "issue":
      return `${content.kind} ${Number(content.amount) / MICRO}`;
    case "policy":
      return `prices ${Number(content.signed.policy.creditLimit) / MICRO}`;
    case "bid":
      return `bid ${content.bid.cap}`;
    case "roster": {
      const { change } = content;
      if (change.kind === "admit") return `admit ${change.enrolment.body.name}`;
      if (change.kind === "rekey") return rekeyLabel(change.enrolment.body);
      return change.kind === "revoke" ? `revoke ${change.member}` : null;
    }
    case "succession":
      return `successor ${content.authority} ${toHex(content.deed.successor)}`;
    case "critical":
      return `${content.isCritical ? "critical" : "ordinary"} ${content.member}`;
    case "treasurer":
      return `treasurer ${content.gateway}`;
    case "region": {
      const { link } = content;
      if (link?.kind !== "connected") return linkLabel(link?.kind ?? "none", false);
      return linkLabel(link.url, link.delegates !== null);
    }
    case "rules":
      return "upgrade";
    case "ballot":
      return `ballot ${content.candidate}`;
    case "council": {
      const { act } = content;
      if (act.kind === "vote") return `vote ${act.number}`;
      return act.kind === "propose" && act.motion.kind === "bylaws"
        ? `proposal ${Number(act.motion.changes.credit) / MICRO}`
        : null;
    }
    default:
      return null;
  }
}
