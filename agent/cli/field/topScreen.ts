/** What `edso top` shows of one moment, the most urgent first, so that a small terminal loses the least. */
import type { IntervalView } from "../../api/interval.ts";
import type { StatusView } from "../../api/status.ts";
import { inert } from "../failures/inert.ts";
import { meterLines } from "../gateway/status.ts";
import { checkLedger, complaintsOf } from "./checks/street.ts";
import { localTime } from "./logLine.ts";
import { peerLines, peersViewOf } from "./peers.ts";

export const HELP_LINES: readonly string[] = [
  "edso top asks the agent once a second, and changes nothing.",
  "",
  "  ?   this help, and back",
  "  w   write all lines to a file in the current folder",
  "  q   quit",
  "",
  "  round    above 0: the first DSO of this height was recalled",
  "  outbox   own readings that no block holds yet",
  "  power    positive is drawn, negative is fed in",
  "  heard    not connected, but its words come through others",
  "  clock    of a neighbour: how far it is ahead of this one",
  "  !        `edso doctor` says what to do",
];

/** @param newest settled interval; null before the first */
export function topLines(status: StatusView, newest: IntervalView | null): readonly string[] {
  const { name, microgrid, participation, clock, now, ledger, agreement, office, outboxReadings } = status;
  const troubles = [...complaintsOf(status), ...checkLedger(status)].filter(({ code }) => code !== null);
  const dso = office === null ? "no DSO yet" : `DSO ${office.dsoName}, term ${office.term}`;
  return [
    `${name} in ${microgrid.id}, ${participation}   ${localTime(now)}, clock ${clock}`,
    ...troubles.map(({ code, says }) => `! ${code}: ${says}`),
    `height ${ledger.height}, round ${agreement.round}   ${dso}   outbox ${outboxReadings}`,
    `last settled: ${ownPart(name, newest)}`,
    "",
    ...meterLines(status),
    "",
    ...peerLines(peersViewOf(status)),
  ].map(inert);
}

function ownPart(name: string, newest: IntervalView | null): string {
  const own = newest?.members.find((member) => member.name === name);
  if (own === undefined || own.missing) return "no reading of this gateway";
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
