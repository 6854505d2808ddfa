/**
 * The screen of `edso top`. The most urgent lines come first, so that they stay visible in a small terminal.
 */

import type { IntervalView } from "../../api/interval.ts";
import type { StatusView } from "../../api/status.ts";
import { hasLeft } from "../../app/doctor/hasLeft.ts";
import { clockText, faultText, localTime } from "../../app/doctor/statusText.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { verdictLine } from "../gateway/healthText.ts";
import { meterLines, streetText } from "../gateway/status.ts";
import { peerLines } from "./peers.ts";

export const HELP_LINES: readonly string[] = [
  "edso top queries the agent once a second and changes nothing.",
  "",
  "  ?   show or hide this help",
  "  w   save all lines to a file in the current directory",
  "  q   quit",
  "",
  "  round     above 0 if the first DSO of this height was recalled",
  "  outbox    this gateway's readings that are not in a block yet",
  "  power     positive is import, negative is export",
  "  indirect  not connected, but its messages arrive through other gateways",
  "  clock     how far a neighbour's clock is ahead of this gateway's",
  "  !         a problem; run `edso doctor` for the fix",
];

/** Returns the lines of the screen. `newest` is the latest settled interval, or null if there is none yet. */
export function topLines(status: StatusView, newest: IntervalView | null): readonly string[] {
  const { name, participation, now, ledger, agreement, office, outboxReadings } = status;
  const dso = office === null ? "no DSO yet" : `DSO ${office.dsoName}, term ${office.term}`;
  return [
    `${name} in ${streetText(status)}, ${participation}   ${localTime(now)}, clock ${clockText(status)}`,
    verdictLine(status, false),
    ...status.health.faults.map(
      (one) => `${one.severity === "info" ? "-" : "!"} ${one.code}: ${faultText(one, now)}`,
    ),
    `height ${ledger.height}, round ${agreement.round}   ${dso}   outbox ${outboxReadings}`,
    `last settled: ${ownPart(name, newest)}`,
    "",
    ...meterLines(status),
    "",
    ...(hasLeft(status) ? [] : peerLines(status)),
  ].map(escapeControls);
}

function ownPart(name: string, newest: IntervalView | null): string {
  const own = newest?.members.find((member) => member.name === name);
  if (own === undefined || own.missing) return "no reading from this gateway";
  const parts = {
    generated: own.generatedWh,
    consumed: own.consumedWh,
    sold: own.soldWh,
    bought: own.boughtWh,
  };
  return Object.entries(parts)
    .flatMap(([what, wh]) => (wh === null ? [] : [`${what} ${wh} Wh`]))
    .join(", ");
}
