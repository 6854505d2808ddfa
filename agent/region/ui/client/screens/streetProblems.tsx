/** Says what is wrong with a street, and what its GridAdmin can do. */

import type { ComponentChildren, VNode } from "preact";
import { ago } from "../../../../ui/shared/format.ts";
import type { MissedPrices, Problem, Street } from "../../../streets/streetsApi.ts";
import { count } from "../measures.ts";
import { t } from "../messages.ts";
import { linkTo } from "../route.ts";
import { nowMs } from "../session.ts";

export function ConditionBadges({ problems }: Street): ComponentChildren {
  if (problems.length === 0) return <span class="badge well">{t.streets.filters.running}</span>;
  return problems.map((problem) => (
    <div>
      <ProblemBadge problem={problem} />
    </div>
  ));
}

/** Only a problem that needs action is red. */
export function ProblemBadge({ problem }: { readonly problem: Problem }): VNode {
  const tone = problem === "never-uploaded" ? "open" : "bad";
  return <span class={`badge ${tone}`}>{t.streets.filters[problem]}</span>;
}

/** Returns the fact that shows a problem. */
export function problemFact(street: Street, problem: Problem): string {
  const { facts } = t.streets;
  const { measuredHomes, missingHomes, missedPrices } = street;
  switch (problem) {
    case "forked":
      return facts.forked(count(street.forkedAtHeight));
    case "gap":
      return facts.gap(count(street.gap?.fromHeight ?? null), count(street.gap?.toHeight ?? null));
    case "never-uploaded":
      return facts.added(ageOf(street.addedAt));
    case "stopped":
      return facts.settled(ageOf(street.settledUntil ?? street.addedAt));
    case "unmeasured":
    case "few-households":
    case "partly-measured":
      return measuredHomes === null
        ? facts.noTotals
        : facts.measured(count(measuredHomes), count(measuredHomes + (missingHomes ?? 0)));
    case "old-protocol":
      return facts.protocol(count(street.protocolVersion));
    case "too-large":
      return facts.noTotals;
    case "no-policy":
      return facts.billsWait;
    case "policy-ended":
      return facts.noSuccessor;
    case "lagging":
    case "missed-prices":
      return missedPrices === null ? facts.policy(count(street.policyVersion)) : missedFact(missedPrices);
    case "other-currency":
      return street.otherCurrency ?? "";
    case "clock-ahead":
      return facts.ahead;
    default:
      return problem satisfies never;
  }
}

/** Renders what to do about a problem, with the command if there is one. */
export function Advice({ street, problem }: { readonly street: Street; readonly problem: Problem }): VNode {
  const { id, missingHomes, missedPrices } = street;
  const isSmall = problem === "few-households" && missingHomes === 0;
  const missed = problem === "lagging" || problem === "missed-prices" ? missedPrices?.deployment : undefined;
  const commands: Partial<Record<Problem, string>> = {
    forked: `edso region street fork ${id}`,
    gap: `edso region street allow-gap ${id}`,
    unmeasured: "edso doctor",
    "old-protocol": "edso admin upgrade",
    "missed-prices": `edso region cancel ${missed}`,
  };
  const command = commands[problem];
  return (
    <>
      <p>{isSmall ? t.streets.tooSmall : t.streets.advice[problem]}</p>
      {command !== undefined && <code>{command}</code>}
      {missed !== undefined && (
        <a href={linkTo(`deployments/${missed}`)}>{t.deployments.numbered(String(missed))}</a>
      )}
    </>
  );
}

function missedFact({ state, reason }: MissedPrices): string {
  const { states, reasons } = t.deployments;
  return reason === null ? states[state] : `${states[state]} · ${reasons[reason]}`;
}

function ageOf(at: string): string {
  return ago(Math.max(1, (nowMs() - Date.parse(at)) / 1_000));
}
