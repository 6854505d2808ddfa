/** `edso status`: prints the verdict on the running agent, its faults and its state. */

import { Command } from "commander";
import type { MandateView } from "../../api/governance.ts";
import type { MeterView, StatusView } from "../../api/status.ts";
import { hasLeft } from "../../app/doctor/hasLeft.ts";
import { clockText, localTime, releasesText, TRIAL_ADVICE, trialText } from "../../app/doctor/statusText.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { STREET_OF_TWO } from "../shared/terminal/streetOfTwo.ts";
import { paint } from "../shared/terminal/terminal.ts";
import { textTable, wrapped } from "../shared/terminal/text.ts";
import { dispatchableLine } from "./dispatchableLine.ts";
import { faultLines, verdictLine } from "./healthText.ts";
import { protocolVersionLines } from "./protocolVersionLines.ts";
import { regionLines } from "./regionText.ts";
import { statusOrAdvice } from "./statusOrAdvice.ts";
import { statusSummary } from "./statusSummary.ts";
import { boostRelayLines, surplusLines } from "./surplusText.ts";
import { uploadsLines } from "./uploadsText.ts";

const RIGHT = ["left", "left", "right", "right", "right", "left"] as const;
/** Longer estimates are not shown, because no SD card lasts that long. */
const MANY_YEARS = 50;
/** Maximum number of offline neighbours to list. More would push the other lines off the screen. */
const MAX_OFFLINE_SHOWN = 8;
/** The summary counts the meters if there are more than this. */
const MAX_METERS_SHOWN = 4;
const MIB = 1_048_576;

type StatusFlags = AgentFlags & { readonly verbose?: boolean };

export function statusCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command())
    .option("--verbose", "show every fault and all details")
    .action((flags: StatusFlags) => printStatus(flags, dependencies));
}

/** Returns the text of `edso status --verbose`. The lines in `first` precede the other details. */
export function statusText(
  status: StatusView,
  hasColour: boolean,
  columns?: number,
  first: readonly string[] = [],
): string {
  const { ledger, microgrid, agreement } = status;
  const last =
    ledger.lastInterval === null ? "no interval settled yet" : `interval ${ledger.lastInterval} settled`;
  const readings =
    status.outboxReadings === 1 ? "1 reading waiting" : `${status.outboxReadings} readings waiting`;
  const details = [
    ...first,
    `  gateway      ${status.name}, edso ${status.version}`,
    `  address      ${status.address}`,
    `  street       ${streetText(status)}, ${microgrid.mode}, chain ${microgrid.chainId}`,
    ...epochLines(status, hasColour),
    roleLine(status),
    ...ofStreet(status, [...protocolVersionLines(status.rules, hasColour), ...officeLines(status)]),
    `  ledger       height ${ledger.height}, head ${ledger.head}, ${last}`,
    ...(ledger.base === 0
      ? []
      : [`               starts at block ${ledger.base}, from a state that a quorum certified`]),
    ...diskLines(status),
    ...ofStreet(status, [
      `  consensus    height ${agreement.height}, round ${agreement.round} since ${localTime(agreement.since)}`,
      ...(status.admission ? [] : connectionLines(status, hasColour)),
      ...syncLines(status, hasColour),
      ...bftLines(status, hasColour),
    ]),
    clockLine(status),
    `  outbox       ${readings} for a block`,
    ...indented(meterLines(status)),
    ...curtailmentLines(status, hasColour),
    ...(status.dispatchables ?? []).map(dispatchableLine),
    ...surplusLines(status.surplus),
    ...boostRelayLines(status.boostRelay),
    ...regionLines(status.region),
    ...uploadsLines(status.uploads).flat(),
    ...indented(counterLines(status)),
  ];
  const faults = status.health.faults.flatMap((one) => faultLines(one, status.now, { hasColour, columns }));
  return [verdictLine(status, hasColour), ...faults, "", wrapped(details.join("\n"), columns), ""].join("\n");
}

/** Returns the street's name as it was typed, followed by the id that commands and files use. */
export function streetText({ microgrid: { id }, streetName }: StatusView): string {
  return streetName && streetName !== id ? `${streetName} (${id})` : id;
}

/** Describes how the DSO's term began, and who signed its mandate. */
export function mandateText({ kind, height, round, signedBy }: MandateView): string {
  switch (kind) {
    case "genesis":
      return `from the genesis, height ${height}`;
    case "term-end":
      return `the previous term ended, height ${height}`;
    case "recall":
      return `recall of the previous DSO, height ${height}, round ${round}, signed by ${signedBy.join(", ")}`;
    default:
      return kind satisfies never;
  }
}

async function printStatus(flags: StatusFlags, dependencies: BaseDependencies): Promise<void> {
  const { terminal, machine } = dependencies;
  const trial = await machine.updateTrial();
  const status = await statusOrAdvice(flags, dependencies, trial);
  const update = trial === null ? [] : [`  update       ${trialText(trial)}; ${TRIAL_ADVICE}`];
  print(flags, dependencies, status, () =>
    flags.verbose
      ? statusText(status, terminal.hasColour, terminal.columns, update)
      : statusSummary(status, [update, ...mainFacts(status, terminal.hasColour)], terminal),
  );
}

function mainFacts(status: StatusView, hasColour: boolean): readonly (readonly string[])[] {
  const { microgrid, ledger, version, rules, meters, points = [] } = status;
  const all = [...meters, ...points];
  const counts = (["measured", "missing", "never-read"] as const).flatMap((wanted) => {
    const count = all.filter(({ state }) => state === wanted).length;
    return count === 0 ? [] : `${count} ${wanted}`;
  });
  const [uploads = [], ...consequences] = uploadsLines(status.uploads);
  return [
    [`  street       ${streetText(status)}, ${microgrid.mode}, edso ${version}`],
    epochLines(status, hasColour),
    [roleLine(status)],
    ofStreet(status, status.office === null ? [] : [dsoLine(status.office.dsoName, status)]),
    ofStreet(status, protocolVersionLines(rules, hasColour)),
    [`  ledger       height ${ledger.height}`, ...ofStreet(status, syncLines(status, hasColour))],
    ofStreet(status, status.admission ? [] : [votersLine(status)]),
    [clockLine(status)],
    uploads,
    all.length > MAX_METERS_SHOWN ? [`  meters       ${counts.join(", ")}`] : indented(meterLines(status)),
    curtailmentLines(status, hasColour),
    (status.dispatchables ?? []).map(dispatchableLine),
    status.surplus.reason === "off" ? [] : surplusLines(status.surplus),
    boostRelayLines(status.boostRelay),
    regionLines(status.region).slice(0, 1),
    ...consequences,
    reachLines(status).slice(0, 1),
    ofStreet(status, releaseLines(status)),
  ];
}

/** Drops lines about the present state of the street if the gateway has left it, and so no longer learns of that state. */
function ofStreet(status: StatusView, lines: readonly string[]): readonly string[] {
  return hasLeft(status) ? [] : lines;
}

function connectionLines(status: StatusView, hasColour: boolean): readonly string[] {
  return [
    votersLine(status),
    ...releaseLines(status, Number.POSITIVE_INFINITY),
    ...offlineLines(status),
    ...reachLines(status),
    ...settlementLines(status, hasColour),
  ];
}

function votersLine({ voters: { connected, total, quorum } }: StatusView): string {
  return `  voters       ${connected} of ${total} gateways online (${quorum} needed)${connected < quorum ? ": no quorum" : ""}`;
}

function releaseLines(status: StatusView, most?: number): readonly string[] {
  const releases = releasesText(status, most);
  return releases === null ? [] : [`  neighbours   ${escapeControls(releases)}`];
}

function clockLine(status: StatusView): string {
  return `  clock        ${clockText(status)}, ${localTime(status.now)}`;
}

function diskLines({ room }: StatusView): readonly string[] {
  if (room === null || room === undefined) return [];
  const { freeBytes, ledgerBytes, statementsBytes, heldDays, keptDays, yearsLeft } = room;
  const mib = (bytes: number) => `${Math.round(bytes / MIB)} MiB`;
  const years = (yearsLeft ?? 0) > MANY_YEARS ? `more than ${MANY_YEARS}` : `about ${yearsLeft}`;
  const free = `${mib(freeBytes)} free${yearsLeft === null ? "" : `, enough for ${years} years`}`;
  return [
    `  disk         ${free}`,
    `               ${heldDays} days of blocks use ${mib(ledgerBytes)} (pruned after ${keptDays} days); statement archives use ${mib(statementsBytes)}`,
  ];
}

/** Returns the `epoch` line. It is omitted in the first epoch, because it only matters after a recovery. */
function epochLines({ epoch: { number, recovery } }: StatusView, hasColour: boolean): readonly string[] {
  if (recovery === null) return [];
  const { proven, afterHeight, reporters, lost } = recovery;
  const base = `${number}, recovered after height ${afterHeight} with reports from ${reporters.join(", ") || "nobody"}`;
  const left = lost.length === 0 ? "" : `; declared lost: ${lost.join(", ")}`;
  const unproven = paint("; unproven: blocks that were settled earlier may be missing", "yellow", hasColour);
  return [`  epoch        ${base}${left}${proven ? "" : unproven}`];
}

function roleLine({ observesBecause }: StatusView): string {
  return `  role         ${observesBecause === null ? "voter" : `not voting: ${escapeControls(observesBecause)}`}`;
}

function dsoLine(name: string, { displayNames }: StatusView): string {
  return `  DSO          ${shownName(name, displayNames)} computes the trades`;
}

function officeLines({ office }: StatusView): readonly string[] {
  if (office === null) return ["  DSO          none yet: the first block elects one"];
  return [
    `  DSO          ${office.dsoName} (${office.dso}), term ${office.term} since height ${office.sinceHeight}`,
    `  mandate      ${mandateText(office.mandate)}`,
  ];
}

function offlineLines({ neighbours, displayNames }: StatusView): readonly string[] {
  const offline = neighbours.filter(({ state }) => state === "away");
  const lines = offline.slice(0, MAX_OFFLINE_SHOWN).map(({ name, addresses }) => {
    const sought = addresses.length === 0 ? "no known address" : `last address ${addresses.join(", ")}`;
    return `  offline      ${shownName(name, displayNames)}: ${sought}`;
  });
  return offline.length > MAX_OFFLINE_SHOWN
    ? [...lines, `               and ${offline.length - MAX_OFFLINE_SHOWN} more`]
    : lines;
}

function reachLines({ reach }: StatusView): readonly string[] {
  return reach.map(({ says }, index) => `  ${index === 0 ? "network" : "       "}      ${says}`);
}

function settlementLines({ settlement, voters }: StatusView, hasColour: boolean): readonly string[] {
  const { state, since, unsettledIntervals, waitsFor } = settlement;
  if (waitsFor !== undefined) {
    const waiting = `waiting until ${localTime(waitsFor.until)} for ${waitsFor.homes.join(", ")}`;
    return [
      `  settlement   ${paint(`${waiting}; ${unsettledIntervals} intervals unsettled`, "yellow", hasColour)}`,
    ];
  }
  if (state === "settling") return [];
  const reach =
    voters.connected < voters.quorum
      ? `${voters.connected} of the ${voters.quorum} needed gateways online`
      : `${voters.connected} gateways are online, but fewer than ${voters.quorum} have agreed so far`;
  const message = `no quorum since ${since && localTime(since)}: ${reach}; ${unsettledIntervals} intervals unsettled, metering continues`;
  return [`  settlement   ${paint(message, "red", hasColour)}`];
}

function syncLines({ sync }: StatusView, hasColour: boolean): readonly string[] {
  if (sync.behindBy === 0) return [];
  const source =
    sync.source === null ? "no gateway has sent a block yet" : `fetching blocks from ${sync.source}`;
  const behind = `behind by ${sync.behindBy} since ${localTime(sync.since)}; ${source}`;
  return [`  sync         ${paint(behind, "yellow", hasColour)}`];
}

function bftLines({ bft, voters }: StatusView, hasColour: boolean): readonly string[] {
  if (bft) return [];
  const warning = `${voters.total === 1 ? "1 voter" : `${voters.total} voters`} cannot tolerate a faulty or malicious gateway; that needs 4 (bft: false)`;
  return [
    `  ${paint("warning", "yellow", hasColour)}      ${warning}`,
    ...(voters.total === 2 ? [`               ${STREET_OF_TWO}`] : []),
  ];
}

export function meterLines({ meters: own, points = [], notices }: StatusView): readonly string[] {
  const meters = [...own, ...points.map((meter) => ({ ...meter, role: meter.point }))];
  const areComing = notices.some(({ code }) => code === "POINTS_WAITING");
  if (meters.length === 0)
    return [`meters       ${areComing ? "not read until they are on the ledger" : "none"}`];
  const rows = meters.map((meter) => [
    meter.role,
    meter.definition,
    String(meter.unitId),
    powerText(meter),
    meter.sampleAgeSeconds === null ? "n/a" : `${meter.sampleAgeSeconds} s`,
    meterState(meter),
  ]);
  return textTable(["meter", "definition", "unit", "power", "age", "state"], rows, RIGHT);
}

/** Names the direction, because a negative power is easily taken for a meter that is connected the wrong way round. */
function powerText({
  role,
  activePowerW,
}: Pick<MeterView, "activePowerW"> & { readonly role: string }): string {
  if (activePowerW === null) return "n/a";
  if (activePowerW < 0) return `${role === "generation" ? "generates" : "exports"} ${-activePowerW} W`;
  return activePowerW > 0 && role === "generation" ? `draws ${activePowerW} W` : `${activePowerW} W`;
}

function meterState({ state, reason, answeredBy }: MeterView): string {
  if (reason === null) return state;
  return answeredBy === null
    ? `${state}: ${reason}`
    : `${state}: ${reason}, found serial number ${answeredBy}`;
}

/** Returns a line for each actuator and each curtailment order. */
function curtailmentLines({ curtailment }: StatusView, hasColour: boolean): readonly string[] {
  const actuators = curtailment.actuators.map(({ definition, unitId, limits, ratedW, isLimited, reason }) => {
    const state = reason === null ? (isLimited ? "limited" : "not limited") : paint(reason, "red", hasColour);
    return `  actuator     ${definition}, unit ${unitId}, ${limits} of ${ratedW} W: ${state}`;
  });
  const orders = curtailment.orders.map(({ interval, kind, maxWh, acknowledged, reason }) => {
    const message = acknowledged ? "acknowledged" : (reason ?? "not acknowledged yet");
    const state = acknowledged ? message : paint(message, "yellow", hasColour);
    return `  curtailment  ${kind} of at most ${maxWh} Wh in interval ${interval}: ${state}`;
  });
  return [...actuators, ...orders];
}

function counterLines({ gossip, refusals }: StatusView): readonly string[] {
  const heard = gossip
    .map(({ channel, verdict, messages }) => `${channel} ${verdict} ${messages}`)
    .join(", ");
  const refused = refusals.map(({ code, count }) => `${code} ${count}`).join(", ");
  return [`gossip       ${heard || "none yet"}`, `rejected     ${refused || "none"}`];
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`);
}
