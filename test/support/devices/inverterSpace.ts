/** The registers of an inverter that can be limited and of a relay beside it, for tests of writes. */
import { WritableSpace } from "../../../drivers/simulator/writableSpace.ts";

/** Model 123 follows model 1, which has 66 registers. The address is worked out from the specification. */
const CONTROLS = 40_070;
const END = CONTROLS + 26;
/** The addresses of the model's points. */
export const INVERTER_REGISTERS = {
  LIMIT: CONTROLS + 5,
  REVERT: CONTROLS + 7,
  ENABLE: CONTROLS + 9,
} as const;

/** Returns the registers of both devices without a limit. A limit ends automatically after its revert time. */
export function inverterSpace(): WritableSpace {
  const { REVERT, ENABLE } = INVERTER_REGISTERS;
  return new WritableSpace({
    registers: inverterRegisters(),
    coils: new Map([[0, false]]),
    hasCoilTimers: true,
    revert: { revertTime: REVERT, enable: ENABLE },
  });
}

/** The limit is 100.0 % with scale factor -1, disabled and without a revert time. Other points are not implemented. */
function inverterRegisters(): ReadonlyMap<number, number> {
  const registers = new Map<number, number>([
    [40_000, 0x5375],
    [40_001, 0x6e53],
  ]);
  const put = (address: number, words: readonly number[]): void => {
    for (const [index, word] of words.entries()) registers.set(address + index, word);
  };
  put(40_002, [1, 66, ...new Array<number>(66).fill(0)]);
  put(CONTROLS, [123, 24, ...new Array<number>(24).fill(0xffff)]);
  put(CONTROLS + 4, [1, 1000, 0xffff, 0, 0xffff, 0]);
  put(CONTROLS + 23, [0xffff, 0xfffe, 0x8000]);
  put(END, [0xffff, 0]);
  return registers;
}
