/** Describes streets for a terminal. */
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { textTable } from "../../cli/shared/terminal/text.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { FILTERS, type ForkEvidence, type Street, type StreetList } from "./streetsApi.ts";

/** Joins lines that may contain text from the service. */
export function linesText(lines: readonly string[]): string {
  return `${lines.map(escapeControls).join("\n")}\n`;
}

export function listText({ streets, total, counts }: StreetList): string {
  if (counts.all === 0) return "No street was found. Add one with `edso region street add`.\n";
  const rows = streets.map((street) => [
    ...[street.id, street.name, street.area, timeText(street.settledUntil)],
    [street.condition, ...flagsOf(street)].join(", "),
  ]);
  const kinds = FILTERS.filter((filter) => filter !== "attention" && counts[filter] > 0);
  return linesText([
    ...(rows.length === 0
      ? []
      : [...textTable(["id", "name", "area", "proven until", "condition"], rows), ""]),
    ...(streets.length < total
      ? [`This page has ${streets.length} of ${total}. Use --offset for others.`]
      : []),
    `Streets: ${counts.all} (${kinds.map((filter) => `${counts[filter]} ${filter}`).join(", ")})`,
  ]);
}

export function streetText(street: Street): string {
  return linesText([
    `street        ${street.name} (${street.id})`,
    `area          ${street.area}`,
    `condition     ${[street.condition, ...flagsOf(street)].join(", ")}`,
    `proven until  ${timeText(street.settledUntil)} (height ${street.height}, epoch ${street.epoch})`,
    `last upload   ${timeText(street.seenAt)}`,
    `policy        ${street.policyVersion ?? "-"}`,
    ...adviceFor(street),
  ]);
}

export function evidenceText({ street, forks }: ForkEvidence): string {
  if (forks.length === 0) return linesText([`No fork of ${street.name} has been found.`]);
  const findings = forks.flatMap(({ foundAt, height, sender, storedHash, otherHash }) => [
    `At ${timeText(foundAt)}, member ${sender} proved another block at height ${height}.`,
    `  stored  ${storedHash ?? "unknown"}`,
    `  other   ${otherHash}`,
  ]);
  const next = "Find out which block the street's gateways have, then add --keep stored or --keep other.";
  return linesText([...findings, street.condition === "forked" ? next : "The fork has been resolved."]);
}

function flagsOf({ isLagging, otherCurrency, isClockAhead }: Street): readonly string[] {
  return [
    isLagging && "lagging",
    otherCurrency && `uses ${otherCurrency}`,
    isClockAhead && "clock-ahead",
  ].filter((flag) => typeof flag === "string");
}

function adviceFor(street: Street): readonly string[] {
  const { id, gap, isGapAllowed, forkedAtHeight, skippedBlocks, otherCurrency } = street;
  return [
    street.condition === "never-uploaded" &&
      "Set `region.url` on its gateways, and check the connection there with `edso status`.",
    street.condition === "stopped" && "Run `edso doctor` on one of its gateways.",
    street.isLagging && "It lacks a policy that was signed for it. Run `edso region deployments`.",
    (street.protocolVersion ?? SINCE.streetTotals) < SINCE.streetTotals &&
      "Its protocol version has no totals, so no report includes it. Run `edso admin upgrade` in the street.",
    forkedAtHeight !== null &&
      `It forked at height ${forkedAtHeight}. Run \`edso region street fork ${id}\`.`,
    gap !== null && `The gateway that uploads no longer has blocks ${gap.fromHeight} to ${gap.toHeight}.`,
    gap !== null &&
      !isGapAllowed &&
      `If no other gateway has them, run \`edso region street allow-gap ${id}\`.`,
    isGapAllowed && "Its next upload may leave out the blocks that it no longer has.",
    skippedBlocks > 0 && `${skippedBlocks} of its blocks never reached the region.`,
    otherCurrency !== null && currencyText(otherCurrency),
    street.isClockAhead &&
      "It has settled intervals that lie in the future. Check the clocks of its gateways.",
  ].filter((line) => typeof line === "string");
}

export function currencyText(currency: string): string {
  return `It uses ${currency}, so the region's figures include its energy but not its prices.`;
}

function timeText(time: string | null): string {
  return time === null ? "-" : `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`;
}
