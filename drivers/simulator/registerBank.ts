/**
 * The registers of a simulated meter. It fills a definition with values and rejects the reads that a real
 * meter would reject.
 */
import { type MeterDefinition, registerPlaces } from "../definition/definition.ts";
import { type Quantity, quantityFacts } from "../definition/quantity.ts";
import {
  type IdentityPlace,
  type MeterRegister,
  placeCount,
  type RegisterTable,
} from "../definition/register.ts";
import type { RegisterRead } from "../reading/plan.ts";
import { encodeCumulative, encodeIdentity, encodeTerm, encodeWhole } from "./encode.ts";
import type { CounterState } from "./energyCounter.ts";
import type { FixedChain } from "./sunspecChain.ts";

/**
 * The Modbus exception codes with which a meter rejects a read.
 *
 * @source Modbus Application Protocol V1.1b3, section 7
 */
export type ExceptionCode = 1 | 2 | 3;

/** The response to a read. */
export type BankAnswer =
  | { readonly kind: "registers"; readonly words: readonly number[] }
  | { readonly kind: "exception"; readonly code: ExceptionCode };

type EncodedValue = { readonly address: number; readonly words: readonly number[] };

const POWER_FACTOR = 0.98;
/** The ratio of reactive to active power at that power factor. */
const REACTIVE_PER_ACTIVE = Math.tan(Math.acos(POWER_FACTOR));
const REACTIVE_PER_ACTIVE_MILLI = BigInt(Math.round(REACTIVE_PER_ACTIVE * 1000));
const NOMINAL_VOLTS = 230;
const NOMINAL_HERTZ = 50;

/**
 * Responds to a read as the real meter would, with register values or an exception. Gaps between registers
 * read as zero.
 *
 * @param chain the registers around the values, for a SunSpec device
 */
export function answerRead(
  definition: MeterDefinition,
  meterSerial: number,
  state: CounterState,
  read: RegisterRead,
  chain?: FixedChain,
): BankAnswer {
  const { maxRegistersPerRead, readsInPairs } = definition;

  // A server checks the count, with exception 3, before the address, with exception 2 (Modbus Application Protocol
  // V1.1b3, sections 6.3 and 6.4).
  if (read.count < 1 || read.count > maxRegistersPerRead) return { kind: "exception", code: 3 };
  if (readsInPairs && (read.address % 2 !== 0 || read.count % 2 !== 0)) return { kind: "exception", code: 3 };

  // A register that is read alone can share its address with a value, so only its exact read returns it.
  const own = identityAnswer(definition, meterSerial, read);
  if (own !== null) return { kind: "registers", words: own };

  const exists = chain === undefined ? isWithinOneRegion(definition, read) : isWithinChain(chain, read);
  if (!exists) return { kind: "exception", code: 2 };

  // Later writes replace earlier ones, so the chain comes first and the values go on top of it.
  const words = new Array<number>(read.count).fill(0);
  if (chain !== undefined) place(words, read, "holding", chain);
  for (const value of correctSettings(definition)) place(words, read, value.table, value);
  for (const register of definition.registers)
    for (const part of partsOf(register, encoded(definition, register, state)))
      place(words, read, register.table, part);
  for (const { place: identity, words: its } of identities(definition, meterSerial))
    if (identity.readAlone !== true)
      place(words, read, identity.table, { address: identity.address, words: its });
  return { kind: "registers", words };
}

/** Returns register values with every ratio set to 1 and every setting correct. */
function correctSettings({ ratios, settings, wordOrder }: MeterDefinition) {
  return [
    ...ratios.map((ratio) => ({ ...ratio, value: ratio.per })),
    ...settings.map((setting) => ({
      ...setting,
      value: setting.wrongIf === "none-of" ? (setting.values[0] ?? 0) : 0,
    })),
  ].map((each) => ({ ...each, words: encodeWhole(each, BigInt(each.value), wordOrder) }));
}

function partsOf({ secondWordAt }: MeterRegister, value: EncodedValue): readonly EncodedValue[] {
  if (secondWordAt === undefined) return [value];
  return [value.address, secondWordAt].map((address, index) => ({
    address,
    words: value.words.slice(index, index + 1),
  }));
}

/**
 * Responds to a read of a register that must be read alone, or returns null for any other read. Read alone,
 * such an address returns a code; within a block it returns another value.
 */
function identityAnswer(
  definition: MeterDefinition,
  meterSerial: number,
  read: RegisterRead,
): readonly number[] | null {
  const found = identities(definition, meterSerial).find(
    ({ place: { table, address, readAlone }, words }) =>
      readAlone === true && table === read.table && address === read.address && words.length === read.count,
  );
  return found?.words ?? null;
}

/** Encodes the serial number and the first model code in the definition. */
function identities(
  definition: MeterDefinition,
  meterSerial: number,
): readonly { place: IdentityPlace; words: readonly number[] }[] {
  const { identification, wordOrder } = definition;
  const { meterSerial: serial, model } = identification;
  const code = model?.matches[0]?.value;
  return [
    ...(serial === undefined
      ? []
      : [{ place: serial, words: encodeIdentity(serial, String(meterSerial), wordOrder) }]),
    ...(model === undefined || code === undefined
      ? []
      : [{ place: model, words: encodeIdentity(model, String(code), wordOrder) }]),
  ];
}

function isWithinChain({ address, words }: FixedChain, read: RegisterRead): boolean {
  return (
    read.table === "holding" && address <= read.address && read.address + read.count <= address + words.length
  );
}

/** Returns whether a read stays within one region of registers. It may include the gaps inside a region. */
function isWithinOneRegion(definition: MeterDefinition, read: RegisterRead): boolean {
  return regions(definition, read.table).some(
    ([start, end]) => start <= read.address && read.address + read.count <= end,
  );
}

/**
 * Returns the regions that the registers of a table form. For a meter that is read in pairs, each region is
 * extended to an even end address.
 */
function regions(definition: MeterDefinition, table: RegisterTable): readonly (readonly [number, number])[] {
  const merged: [number, number][] = [];
  const places = registerPlaces(definition).filter(
    (candidate) => candidate.table === table && candidate.readAlone !== true,
  );
  for (const candidate of [...places].sort((a, b) => a.address - b.address)) {
    const own = candidate.address + placeCount(candidate);
    const end = definition.readsInPairs ? own + (own % 2) : own;
    const last = merged.at(-1);
    if (last !== undefined && candidate.address - last[1] <= definition.maxGapRegisters)
      last[1] = Math.max(last[1], end);
    else merged.push([candidate.address, end]);
  }
  return merged;
}

function place(words: number[], read: RegisterRead, table: RegisterTable, value: EncodedValue): void {
  if (table !== read.table) return;
  const offset = value.address - read.address;
  for (const [index, word] of value.words.entries())
    if (offset + index >= 0 && offset + index < words.length) words[offset + index] = word;
}

function encoded(definition: MeterDefinition, register: MeterRegister, state: CounterState): EncodedValue {
  const { address, quantity } = register;
  if (quantityFacts(quantity).kind === "cumulative") {
    const words = encodeCumulative(register, cumulativeMilli(quantity, state), definition.wordOrder);
    return { address, words };
  }
  const phases = definition.registers.some((other) => other.quantity === "voltageL3") ? 3 : 1;
  return encodeTerm(register, presentValue(quantity, state, phases), definition.wordOrder);
}

function cumulativeMilli(quantity: Quantity, state: CounterState): bigint {
  const { importMilliWh, exportMilliWh } = state;
  const share = /L[123]$/.test(quantity) ? 3n : 1n;
  if (quantity.startsWith("activeEnergyImport")) return importMilliWh / share;
  if (quantity.startsWith("activeEnergyExport")) return exportMilliWh / share;
  if (quantity.startsWith("activeEnergySum")) return (importMilliWh + exportMilliWh) / share;
  const active = quantity.startsWith("reactiveEnergyImport") ? importMilliWh : exportMilliWh;
  return (active * REACTIVE_PER_ACTIVE_MILLI) / 1000n;
}

function presentValue(quantity: Quantity, state: CounterState, phases: number): number {
  const isOfPhase = /L[123]$/.test(quantity);
  const powerW = state.powerW / (isOfPhase ? phases : 1);
  const volts = NOMINAL_VOLTS + (state.virtualMinute % 7) / 2;
  if (quantity === "activePowerImport") return Math.max(0, powerW);
  if (quantity === "activePowerExport") return Math.max(0, -powerW);
  if (quantity.startsWith("activePower")) return powerW;
  if (quantity.startsWith("reactivePower")) return powerW * REACTIVE_PER_ACTIVE;
  if (quantity.startsWith("apparentPower")) return Math.abs(powerW) / POWER_FACTOR;
  if (quantity.startsWith("powerFactor")) return powerW < 0 ? -POWER_FACTOR : POWER_FACTOR;
  if (quantity.startsWith("dcPower")) return Math.abs(powerW);
  if (quantity.startsWith("voltage")) return volts;
  if (quantity.startsWith("current")) return Math.abs(powerW) / POWER_FACTOR / volts;
  return NOMINAL_HERTZ;
}
