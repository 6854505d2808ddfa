/**
 * The power limit of SunSpec's immediate controls. The revert time is the device's own dead-man: it lifts the limit
 * when nobody talks to it. Where the device has none, or would lift also what somebody had set for good, that is said.
 *
 * @source SunSpec Alliance, model 123; Inverter Controls Information Models V1.2, section 2.1 (timers)
 */
import type { LimitCommand } from "../../agent/ports/actuator.ts";
import type { SunspecLimitDefinition } from "../definition/actuatorDefinition.ts";
import { DriverError } from "../driverError.ts";
import type { RegisterAccess } from "../reading/registerAccess.ts";
import { type Control, UNLIMITED_PERMILLE } from "./control.ts";
import { type ModelBlock, modelReader, NOT_IMPLEMENTED, readBack, scaleExponent } from "./sunspecModel.ts";

/** A revert time of zero: the limit stays until it is lifted. */
const NEVER_REVERTS = 0;
const ENABLED = 1;
const DISABLED = 0;

/** Raw registers that, put back, disable the limit and touch nothing else. */
export const NO_LIMIT: readonly number[] = [NOT_IMPLEMENTED, NOT_IMPLEMENTED, DISABLED];

/** @param definition of the model @param access to the device @returns what it can be told */
export function sunspecControl(definition: SunspecLimitDefinition, access: RegisterAccess): Control {
  const block = modelReader(definition, access);
  return {
    stepPermille: 1,
    read: async () => {
      const { words } = await block();
      return { limitPermille: limitOf(definition, words), raw: rawOf(definition, words) };
    },
    limit: async (command, before) => {
      const present = await block();
      const { wanted, liftsItself } = limiting(definition, present.words, command, before);
      await write(definition, access, present, wanted, block);
      return { liftsItself };
    },
    restore: async ([limitRaw = 0, revertRaw = 0, enableRaw = 0]) => {
      const present = await block();
      const { limit, revertTime, enable } = definition.points;
      const wanted = new Map([
        // What the device did not show it will not take back; disabled, it means nothing anyway.
        ...(limitRaw === NOT_IMPLEMENTED ? [] : ([[limit, limitRaw]] as const)),
        ...(revertRaw === NOT_IMPLEMENTED ? [] : ([[revertTime, revertRaw]] as const)),
        [enable, enableRaw] as const,
      ]);
      await write(definition, access, present, wanted, block);
    },
  };
}

/** What is to be written, the end of the limit first: a limit without an end is not to exist, however short. */
function limiting(
  definition: SunspecLimitDefinition,
  words: readonly number[],
  command: LimitCommand,
  [limitBefore = NOT_IMPLEMENTED, , enableBefore]: readonly number[],
): { readonly wanted: ReadonlyMap<number, number>; readonly liftsItself: boolean } {
  const { limit, revertTime, enable } = definition.points;
  const hasRevertTime = words[revertTime] !== NOT_IMPLEMENTED;
  const wasLimited = enableBefore === ENABLED;
  // Reverting means no limit at all: where somebody had set one for good, only the driver can put it back.
  const liftsItself = hasRevertTime && !wasLimited;
  const raw = rawLimit(definition, words, command);
  const wanted = new Map([
    ...(hasRevertTime ? ([[revertTime, liftsItself ? command.holdS : NEVER_REVERTS]] as const) : []),
    [limit, wasLimited ? Math.min(raw, limitBefore) : raw] as const,
    [enable, ENABLED] as const,
  ]);
  return { wanted, liftsItself };
}

async function write(
  { id, points: { limit, enable }, takesLimitOnEnabling }: SunspecLimitDefinition,
  access: RegisterAccess,
  { place, words: present }: ModelBlock,
  wanted: ReadonlyMap<number, number>,
  block: () => Promise<ModelBlock>,
): Promise<void> {
  if (takesLimitOnEnabling && present[enable] === ENABLED && present[limit] !== wanted.get(limit))
    await access.writeRegisters(place.address + enable, [DISABLED]);
  for (const [offset, word] of wanted) await access.writeRegisters(place.address + offset, [word]);
  await readBack(id, wanted, block);
}

/** Thousandths, cut off: more than is shown may be fed in by less than one of them. */
function limitOf(definition: SunspecLimitDefinition, words: readonly number[]): number {
  const { limit, enable } = definition.points;
  const state = words[enable];
  if (state === DISABLED) return UNLIMITED_PERMILLE;
  const raw = words[limit] ?? NOT_IMPLEMENTED;
  if (state !== ENABLED || raw === NOT_IMPLEMENTED) throw badValue(definition, "limit");
  const exponent = permilleExponent(definition, words);
  const power = 10n ** BigInt(Math.abs(exponent));
  const permille = exponent < 0 ? BigInt(raw) / power : BigInt(raw) * power;
  return permille > UNLIMITED_PERMILLE ? UNLIMITED_PERMILLE : Number(permille);
}

/** The limit in the device's own step, cut off, so that it is never above what was asked for. */
function rawLimit(
  definition: SunspecLimitDefinition,
  words: readonly number[],
  { limitPermille }: LimitCommand,
): number {
  const exponent = permilleExponent(definition, words);
  const power = 10n ** BigInt(Math.abs(exponent));
  const raw = exponent < 0 ? BigInt(limitPermille) * power : BigInt(limitPermille) / power;
  if (raw >= NOT_IMPLEMENTED) throw badValue(definition, "scale-factor");
  return Number(raw);
}

/** A percent is ten thousandths: the scale factor of the limit, one more. */
function permilleExponent(definition: SunspecLimitDefinition, words: readonly number[]): number {
  return scaleExponent(definition.id, words[definition.points.limitScale]) + 1;
}

function rawOf({ points }: SunspecLimitDefinition, words: readonly number[]): readonly number[] {
  return [words[points.limit] ?? 0, words[points.revertTime] ?? 0, words[points.enable] ?? 0];
}

function badValue({ id }: SunspecLimitDefinition, why: string): DriverError {
  return new DriverError("DRIVER_BAD_VALUE", { actuator: id, why });
}
