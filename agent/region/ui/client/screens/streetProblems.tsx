/** Says what is wrong with a street, and what its GridAdmin can do. */

import type { ComponentChildren, VNode } from "preact";
import { ago } from "../../../../ui/shared/format.ts";
import type { Filter, Street } from "../../../streets/streetsApi.ts";
import { count } from "../measures.ts";
import { t } from "../messages.ts";
import { nowMs } from "../session.ts";

export type Problem = Exclude<Filter, "running" | "attention">;

/** All problems, the most serious first. */
export const PROBLEMS: readonly Problem[] = [
  "forked",
  "gap",
  "stopped",
  "lagging",
  "clock-ahead",
  "other-currency",
  "never-uploaded",
];

/** Returns a street's problems, the most serious first. */
export function problemsOf({
  condition,
  isLagging,
  otherCurrency,
  isClockAhead,
}: Street): readonly Problem[] {
  const found: readonly (Problem | false)[] = [
    condition !== "running" && condition,
    isLagging && "lagging",
    otherCurrency !== null && "other-currency",
    isClockAhead && "clock-ahead",
  ];
  return PROBLEMS.filter((problem) => found.includes(problem));
}

export function ConditionBadges(street: Street): ComponentChildren {
  const problems = problemsOf(street);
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
  switch (problem) {
    case "forked":
      return facts.forked(count(street.forkedAtHeight));
    case "gap":
      return facts.gap(count(street.gap?.fromHeight ?? null), count(street.gap?.toHeight ?? null));
    case "never-uploaded":
      return facts.added(ageOf(street.addedAt));
    case "stopped":
      return facts.settled(ageOf(street.settledUntil ?? street.addedAt));
    case "lagging":
      return facts.policy(count(street.policyVersion));
    case "other-currency":
      return street.otherCurrency ?? "";
    case "clock-ahead":
      return facts.ahead;
    default:
      return problem satisfies never;
  }
}

/** Renders what to do about a problem, with the command if there is one. */
export function Advice({ id, problem }: { readonly id: string; readonly problem: Problem }): VNode {
  const commands: Partial<Record<Problem, string>> = {
    forked: `edso region street fork ${id}`,
    gap: `edso region street allow-gap ${id}`,
  };
  const command = commands[problem];
  return (
    <>
      <p>{t.streets.advice[problem]}</p>
      {command !== undefined && <code>{command}</code>}
    </>
  );
}

function ageOf(at: string): string {
  return ago(Math.max(1, (nowMs() - Date.parse(at)) / 1_000));
}
