/**
 * A battery behind SunSpec's storage controls. A window whose two ends meet is a fixed power; the device is given its
 * revert time and the reserve first, so that it stops without this gateway.
 *
 * @source Fronius Datamanager Modbus manual 42,0410,2049, "Basic Storage Control Model (124)", examples 5 and 6
 */

import { unixMs } from "../../agent/core/units.ts";
import type { HoldKeeper } from "../../agent/ports/actuator.ts";
import type { Battery, BatteryCommand, BatteryState } from "../../agent/ports/dispatchable.ts";
import { sunspecStorage } from "../definitions/sunspecStorage.ts";
import { DriverError } from "../driverError.ts";
import type { RegisterAccess } from "../reading/registerAccess.ts";
import {
  type ModelBlock,
  modelReader,
  NOT_IMPLEMENTED,
  readBack,
  scaleExponent,
  signedWord,
} from "./sunspecModel.ts";

const { id, points, modeBits } = sunspecStorage;
/** What is changed, in the order of a hold. */
const CHANGED: readonly number[] = [
  points.mode,
  points.outRate,
  points.inRate,
  points.revertTime,
  points.reserve,
  points.fromGrid,
];
const MAX_RATE_WORD = 0x7fff;
const RATE_NOT_IMPLEMENTED = 0x8000;

type Words = readonly number[];
/** Words from an offset on, for one request. */
type Write = readonly [offset: number, ...words: number[]];

/** @param access to the device @param holds keeps what was there before the first command @returns the battery */
export function sunspecBattery(access: RegisterAccess, holds: HoldKeeper): Battery {
  const block = modelReader(sunspecStorage, access);
  let before = holds.held()?.before ?? null;
  const asOwnerLeftIt = (words: Words) =>
    words.map((word, offset) => before?.[CHANGED.indexOf(offset)] ?? word);
  const write = async ({ place }: ModelBlock, writes: readonly Write[]) => {
    for (const [offset, ...words] of writes) await access.writeRegisters(place.address + offset, words);
    const wanted = writes.flatMap(([offset, ...words]) =>
      words.map((word, at) => [offset + at, word] as const),
    );
    await readBack(id, new Map(wanted), block);
  };
  return {
    isHeld: () => before !== null,
    read: async () => stateOf(asOwnerLeftIt((await block()).words)),
    drive: async (command) => {
      const present = await block();
      const { settings, window } = driving(asOwnerLeftIt(present.words), command);
      if (before === null) {
        const found = CHANGED.map((offset) => present.words[offset] ?? 0);
        await holds.keep({ before: found, endsAtMs: unixMs(0), liftsItself: false });
        before = found;
      }
      const unset = differing(present.words, settings);
      if (unset.length > 0) await write(present, unset);
      await write(present, window);
    },
    release: async () => {
      if (before === null) return;
      const present = await block();
      await write(present, differing(present.words, restoring(before)));
      await holds.keep(null);
      before = null;
    },
  };
}

function stateOf(words: Words): BatteryState {
  const chargePercent = scaled(words, points.charge, points.chargeScale);
  const mostW = scaled(words, points.mostPower, points.mostPowerScale);
  if (chargePercent === null || chargePercent > 100) throw badValue("state of charge");
  if (mostW === null || mostW === 0) throw badValue("no battery");
  const reservePercent = scaled(words, points.reserve, points.reserveScale);
  const allowedW = (rate: keyof typeof modeBits) => {
    const word = words[points[rate]] ?? RATE_NOT_IMPLEMENTED;
    if (word === RATE_NOT_IMPLEMENTED) return 0;
    if (((words[points.mode] ?? 0) & modeBits[rate]) === 0) return mostW;
    const percent = signedWord(word) / stepsInOne(words, points.rateScale);
    return (mostW * Math.min(100, Math.max(0, percent))) / 100;
  };
  return {
    chargePercent,
    reservePercent: reservePercent ?? 0,
    mostW: { discharge: allowedW("outRate"), charge: allowedW("inRate") },
    stopsItself: reservePercent !== null || words[points.revertTime] !== NOT_IMPLEMENTED,
  };
}

/** Both rates go in one request: one after the other, the window's ends would pass each other. */
function driving(
  words: Words,
  { action, powerW, reservePercent, holdS }: BatteryCommand,
): Readonly<Record<"settings" | "window", readonly Write[]>> {
  const has = (offset: number) => words[offset] !== NOT_IMPLEMENTED;
  const allowedW = Math.min(powerW, stateOf(words).mostW[action]);
  const percent = (100 * allowedW) / (scaled(words, points.mostPower, points.mostPowerScale) ?? 1);
  const rate = Math.min(MAX_RATE_WORD, Math.floor(percent * stepsInOne(words, points.rateScale)));
  const out = action === "discharge" ? rate : -rate;
  const settings: Write[] = has(points.revertTime) ? [[points.revertTime, holdS]] : [];
  if (action === "charge" && has(points.fromGrid)) settings.push([points.fromGrid, 1]);
  if (action === "discharge" && has(points.reserve)) {
    const reserve = Math.ceil(reservePercent * stepsInOne(words, points.reserveScale));
    settings.push([points.reserve, Math.max(reserve, words[points.reserve] ?? 0)]);
  }
  return {
    settings,
    window: [
      [points.outRate, out & 0xffff, -out & 0xffff],
      [points.mode, modeBits.inRate | modeBits.outRate],
    ],
  };
}

/** The power ends before what guards it does. */
function restoring([
  mode = 0,
  outRate = 0,
  inRate = 0,
  revertTime = 0,
  reserve = 0,
  fromGrid = 0,
]: Words): readonly Write[] {
  return [
    [points.mode, mode],
    [points.outRate, outRate, inRate],
    [points.revertTime, revertTime],
    [points.reserve, reserve],
    [points.fromGrid, fromGrid],
  ];
}

function differing(present: Words, writes: readonly Write[]): readonly Write[] {
  return writes.filter(([offset, ...words]) => words.some((word, at) => present[offset + at] !== word));
}

function scaled(words: Words, offset: number, scale: number): number | null {
  const word = words[offset] ?? NOT_IMPLEMENTED;
  return word === NOT_IMPLEMENTED ? null : word / stepsInOne(words, scale);
}

function stepsInOne(words: Words, scale: number): number {
  return 10 ** -scaleExponent(id, words[scale]);
}

function badValue(why: string): DriverError {
  return new DriverError("DRIVER_BAD_VALUE", { actuator: id, why });
}
