/**
 * Replaces one of a home's meters with one that is already connected. It reports the swap, and then changes the
 * configuration. If only the first step has worked, a repetition makes only the second.
 *
 * @source docs/guides/meters.md, "Replace a meter"
 */

import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import type { MeterRole } from "../../core/membership/enrolment.ts";
import { isHttpMeter } from "../../core/membership/meterArrangement.ts";
import { plausibleWh } from "../../core/metering/energy.ts";
import { isNeverRead } from "../../core/metering/generatorBase.ts";
import { gapsBeforeResets } from "../../core/metering/lateSwap.ts";
import { isSerialOfDevice, serialOfPart } from "../../core/metering/sameSerial.ts";
import { type Home, type HomeMeter, type MeterGateway, readHome } from "./homeMeters.ts";
import { MeterChangeError } from "./meterChangeError.ts";
import { reportSwap } from "./reportSwap.ts";
import { type ConnectedMeter, planMeters } from "./saveMeters.ts";

/** Readings are in Wh. A grid meter has its import and its export, and any other meter one reading. */
export type Replacement = {
  readonly revision: string;
  readonly oldSerial: string;
  readonly meter: ConnectedMeter;
  /** Null if the old meter cannot be read any more. Its last known reading then applies. */
  readonly oldEndWh: readonly number[] | null;
  /** Null if the new meter's current reading is to count as its first. */
  readonly newStartWh: readonly number[] | null;
};

/** A display may show only whole kWh. */
const DISPLAY_STEP_WH = 1_000;
/** How long ago a reset may be that is taken for the new meter's first response. */
const RESET_MS = 86_400_000;

/** @throws MeterChangeError, and the errors of {@link planMeters} and {@link reportSwap} */
export async function replaceMeter(access: MeterGateway, asked: Replacement): Promise<void> {
  const home = await readHome(access);
  const place = home.meters.findIndex(({ serial }) => serial === asked.oldSerial);
  const old = home.meters[place];
  if (!old?.inForce) throw new MeterChangeError("METER_CHANGE_NOT_NOW", { why: "not-enrolled" });
  const isSwap = needsSwap(old, asked.meter);
  const serial = isSwap ? distinctSerial(home, asked.meter) : old.serial;
  const meters = home.meters.map((one) => (one === old ? { ...one, serial } : one));
  const save = planMeters(access, home, { ...asked, meters, connected: { place, meter: asked.meter } });
  if (isSwap) {
    const { role } = old.inForce;
    const newStartWh = openingReading(home, role, asked);
    const oldEndWh = closingReading(home, place, asked.oldEndWh) ?? newStartWh.map(() => 0);
    await reportSwap(access.agent(), {
      role,
      oldSerial: old.serial,
      newSerial: serial,
      oldEndWh,
      newStartWh,
    });
  }
  await save();
}

/** Returns the last registers that are known of the enrolled meter at an index, or null if it was never read. */
export function lastReadingOf(home: Home, place: number): readonly number[] | null {
  const { state, member, meters } = home;
  const { coverage } = state.members.get(member.id) ?? NEW_MEMBER;
  const { inForce, live } = meters[place] ?? {};

  // The ledger knows the newest settled boundary. A swap after it gives the start of the meter that is now enrolled.
  const newest = [...coverage.gaps.flatMap(({ before, after }) => [before, after]), coverage.edge].findLast(
    Boolean,
  );
  const swaps = [...(coverage.edge === null ? (coverage.gaps.at(-1)?.swaps ?? []) : []), ...coverage.swaps];
  const settled = swaps.findLast(({ meter }) => meter === place)?.newStart ?? newest?.registers[place];

  // The live value is newer, unless it has fallen. It then comes from the replacement, which is already connected.
  const current = inForce && live ? countedRegisters(inForce.role, live) : null;
  const beforeReset = readingBeforeReset(home, place);
  if (current?.some((nowWh, at) => nowWh < (beforeReset?.[at] ?? 0))) return beforeReset;
  return current ?? (settled?.length && !isNeverRead(settled) ? settled.map(Number) : null);
}

/**
 * Returns a serial number that none of the home's meters has. One device can contain two meters, or be read with
 * another definition, and its serial number then gets a suffix.
 *
 * @throws MeterChangeError `METER_CHANGE_SERIAL` if the number belongs to another device of the home
 */
export function distinctSerial(
  { meters }: Home,
  { serial, port, unitId, definition }: ConnectedMeter,
): string {
  const twins = meters.filter((one) => isSerialOfDevice(one.serial, serial));
  if (twins.length === 0) return serial;
  // A device that is read over HTTP has a name and an address, and its unit ids are its channels.
  const isOfDevice = ({ entry }: HomeMeter) =>
    isHttpMeter(definition)
      ? isHttpMeter(entry?.meter.definition)
      : entry?.line.port === port && entry.meter.unitId === unitId;
  if (!twins.every(isOfDevice)) throw new MeterChangeError("METER_CHANGE_SERIAL", { serial });
  const parts = twins.map((one) => Number(/#(\d+)$/.exec(one.serial)?.[1] ?? 1));
  return serialOfPart(serial, Math.max(...parts) + 1);
}

/** The same meter at another address goes on counting. Another definition, channel or direction may read other counters. */
function needsSwap({ serial, entry }: HomeMeter, meter: ConnectedMeter): boolean {
  if (!isSerialOfDevice(serial, meter.serial)) return true;
  if (entry === null || entry.meter.serial !== serial) return false;
  if (isHttpMeter(meter.definition) && entry.meter.unitId !== meter.unitId) return true;
  return entry.meter.definition !== meter.definition || entry.meter.invert !== meter.invert;
}

/** A new meter without a serial number is read in the old one's place, and starts a new baseline. */
function readingBeforeReset({ state, next, member }: Home, place: number): readonly number[] | null {
  const { coverage } = state.members.get(member.id) ?? NEW_MEMBER;
  const reset = gapsBeforeResets(coverage, state.nextInterval).at(-1);
  if (reset === undefined || (state.nextInterval - reset.to) * next.genesis.intervalMs > RESET_MS)
    return null;
  return reset.before?.registers[place]?.map(Number) ?? null;
}

/** The ledger does not check a closing reading while the old meter is silent, and one that is too low loses the gap. */
function closingReading(
  home: Home,
  place: number,
  typed: readonly number[] | null,
): readonly number[] | null {
  const last = lastReadingOf(home, place);
  const beforeReset = readingBeforeReset(home, place);
  const checked = (typedWh: number, at: number) => {
    const leastWh = Math.min(last?.[at] ?? 0, beforeReset?.[at] ?? Number.POSITIVE_INFINITY);
    if (leastWh - typedWh >= DISPLAY_STEP_WH)
      throw new MeterChangeError("METER_CHANGE_READING", { why: "below-last" });
    return Math.max(typedWh, leastWh);
  };
  return typed?.map(checked) ?? last;
}

/** The new meter cannot have counted more than the connection carries while the home's energy is unsettled. */
function openingReading(
  { state, next, member, status }: Home,
  role: MeterRole,
  asked: Replacement,
): readonly number[] {
  const { importWh, exportWh, invert } = asked.meter;
  const current = countedRegisters(role, invert ? { importWh: exportWh, exportWh: importWh } : asked.meter);
  if (current === null) throw new MeterChangeError("METER_CHANGE_READING", { why: "unread" });
  const { intervalMs, timeLapse } = next.genesis;
  const since = state.members.get(member.id)?.coverage.gaps.at(-1)?.from ?? state.nextInterval;
  // A generator that does not respond leaves no gap.
  const intervals = role === "generation" ? RESET_MS / intervalMs : 0;
  const elapsed = Math.max(intervals, Date.parse(status.now) / intervalMs - since + 1);
  const mostWh = Number(plausibleWh(member.connectionRatingW, intervalMs, timeLapse)) * elapsed;
  const start = asked.newStartWh ?? current;
  const fits = (nowWh: number, at: number) => {
    const countedWh = nowWh - (start[at] ?? Number.NaN);
    return countedWh >= 0 && countedWh <= mostWh + DISPLAY_STEP_WH;
  };
  if (!current.every(fits)) throw new MeterChangeError("METER_CHANGE_READING", { why: "implausible" });
  return start;
}

/** Returns the registers that settle a role, or null if one is unknown. A grid meter need not count export. */
function countedRegisters(
  role: MeterRole,
  {
    importWh = null,
    exportWh = null,
  }: { readonly [Register in "importWh" | "exportWh"]?: number | null | undefined },
): readonly number[] | null {
  if (role === "generation") return exportWh === null ? null : [exportWh];
  return importWh === null ? null : role === "grid" ? [importWh, exportWh ?? 0] : [importWh];
}
