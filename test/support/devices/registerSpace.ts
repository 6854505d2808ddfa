/** The registers of a device in memory, which refuses reads as a real device does. */

import type { RegisterTable } from "../../../drivers/definition/register.ts";
import type { RegisterRead } from "../../../drivers/reading/plan.ts";
import type { ReadRegisters } from "../../../drivers/reading/registerAccess.ts";
import type { BuiltDevice } from "../../vectors/builtDevices.ts";

/** A readable device that records its requests. */
export type RegisterSpace = {
  readonly read: ReadRegisters;
  readonly asked: RegisterRead[];
  put(address: number, words: readonly number[], table?: RegisterTable): void;
  /** Marks registers as one value, so that a read that begins or ends inside it is refused. */
  bind(address: number, count: number): void;
  /** Makes a read of exactly this register return another value than a read of a block does. */
  putAlone(address: number, word: number, table: RegisterTable): void;
};

/** Returns an empty device that answers reads of at most `maxCount` registers. */
export function registerSpace(maxCount = 125): RegisterSpace {
  const tables = { input: new Map<number, number>(), holding: new Map<number, number>() };
  const alone = { input: new Map<number, number>(), holding: new Map<number, number>() };
  const bound: { address: number; count: number }[] = [];
  const asked: RegisterRead[] = [];
  const splits = ({ address, count }: RegisterRead) =>
    [address, address + count].some((edge) =>
      bound.some((value) => value.address < edge && edge < value.address + value.count),
    );
  const words = ({ table, address, count }: RegisterRead) =>
    Array.from({ length: count }, (_, index) => tables[table].get(address + index));
  return {
    asked,
    read: async (read) => {
      asked.push(read);
      const own = read.count === 1 ? alone[read.table].get(read.address) : undefined;
      if (own !== undefined) return [own];
      const found = words(read);
      if (read.count > maxCount || splits(read) || found.some((word) => word === undefined)) return null;
      return found.map((word) => word ?? 0);
    },
    put: (address, own, table = "holding") => {
      for (const [index, word] of own.entries()) tables[table].set(address + index, word);
    },
    bind: (address, count) => bound.push({ address, count }),
    putAlone: (address, word, table) => alone[table].set(address, word),
  };
}

/** Encodes printable ASCII into the given number of registers, padded with zeros. */
export function textWords(text: string, registers: number): readonly number[] {
  const bytes = Buffer.alloc(registers * 2);
  bytes.write(text, "ascii");
  return Array.from({ length: registers }, (_, index) => bytes.readUInt16BE(2 * index));
}

/** Puts registers, given in hex by table and address, into `space`, and returns it. */
export function spaceOf(words: Pick<BuiltDevice, RegisterTable>, space = registerSpace()): RegisterSpace {
  for (const table of ["input", "holding"] as const)
    for (const [address, hex] of Object.entries(words[table] ?? {}))
      space.put(
        Number(address),
        (hex.match(/.{4}/g) ?? []).map((word) => Number.parseInt(word, 16)),
        table,
      );
  return space;
}
