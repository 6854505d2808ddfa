/** Runs one parser on many inputs, and reports a crash, a hang or growing memory together with the input. */
import { createContext, runInContext } from "node:vm";
import type { Random } from "../../../drivers/simulator/seededRandom.ts";
import { below, inflate, mutate, oneOfThese } from "./mutate.ts";
import type { Outcome, Protected, Target } from "./targets.ts";

/** The limits of a run. */
export type Limits = {
  /** One input may take this much CPU time. The longest input takes 1.4 s to arrive at the highest baud rate. */
  readonly slowestMs: number;
  /** A batch that takes this long is stopped. */
  readonly hangMs: number;
  /** How much the heap and the buffers may grow. Garbage counts until it is collected. */
  readonly growthBytes: number;
};

/** What a run found. */
export type FuzzResult = Readonly<Record<Outcome, number>> & {
  readonly slowestMs: number;
  readonly growthBytes: number;
  /** Null if the parser passed. */
  readonly fault: string | null;
};

export const LIMITS: Limits = { slowestMs: 500, hangMs: 60_000, growthBytes: 100_000_000 };
const BATCH = 2_000;
/** One in this many inputs is changed after it was framed, is taken on to its read-out, or is inflated. */
const EVERY = { unrepaired: 5, thorough: 128, inflated: 8_192 } as const;

/** Feeds a parser `count` changed copies of its seeds. It stops at the first fault. */
export function fuzz(target: Target, count: number, random: Random, limits = LIMITS): FuzzResult {
  const result = { outer: 0, inner: 0, read: 0, slowestMs: 0, growthBytes: 0 };
  const startBytes = usedBytes();
  let input: Buffer = Buffer.alloc(0);
  const batch = (from: number) => {
    for (let at = from; at < Math.min(count, from + BATCH); at++) {
      input = inputFor(target, at, random);
      const startMs = performance.now();
      result[target.parse(input, at % EVERY.thorough === 1)]++;
      if (performance.now() - startMs <= result.slowestMs) continue;
      result.slowestMs = Math.max(result.slowestMs, cpuMsOf(target, input));
      if (result.slowestMs > limits.slowestMs) throw new Error(`one input takes ${result.slowestMs} ms`);
    }
  };
  const context = createContext({ batch });
  try {
    for (let from = 0; from < count; from += BATCH) {
      // Only the timeout of a script can stop a loop that never ends.
      runInContext(`batch(${from})`, context, { timeout: limits.hangMs });
      result.growthBytes = Math.max(result.growthBytes, usedBytes() - startBytes);
      if (result.growthBytes > limits.growthBytes) throw new Error("memory keeps growing");
    }
  } catch (error) {
    return { ...result, fault: `${String(error)}; input: ${input.toString("hex")}` };
  }
  return { ...result, fault: result.read === 0 ? "no input got through the parser" : null };
}

/**
 * Changes each byte of a telegram to `values` other values, and returns the changes that were accepted.
 * Writing a hexadecimal CRC in the other case is no change.
 */
export function acceptedChanges({ bytes, isAccepted }: Protected, values: number, random: Random): string[] {
  if (!isAccepted(bytes)) return ["the unchanged telegram is refused"];
  const changed = Buffer.from(bytes);
  const accepted = [] as string[];
  const crcAt = bytes.toString("latin1").search(/(?<=!)[0-9A-F]{4}\r\n$/);
  for (const [at, byte] of bytes.entries()) {
    const first = below(random, 255);
    for (let step = 0; step < values; step++) {
      changed[at] = byte ^ (1 + ((first + step) % 255));
      const isOtherCase = crcAt >= 0 && at >= crcAt && byte >= 0x41 && changed[at] === byte + 0x20;
      if (!isOtherCase && isAccepted(changed)) accepted.push(`byte ${at} changed to ${changed[at]}`);
    }
    changed[at] = byte;
  }
  return accepted;
}

function inputFor({ seeds }: Target, at: number, random: Random): Buffer {
  // Preferring short seeds saves time, and a change hits their structure more often.
  const one = oneOfThese(random, seeds);
  const other = oneOfThese(random, seeds);
  const { content, wrap } = one.content.length > other.content.length && at % 4 !== 0 ? other : one;
  const isUnrepaired = below(random, EVERY.unrepaired) === 0;
  const changed = mutate(random, isUnrepaired ? wrap(content) : content, other.content);
  const sized = at % EVERY.inflated === 1 ? inflate(random, changed) : changed;
  return isUnrepaired ? sized : wrap(sized);
}

/** Parses an input again, because the time of the first run includes compilation and other processes. */
function cpuMsOf(target: Target, input: Buffer): number {
  const before = process.cpuUsage();
  target.parse(input, true);
  const { user, system } = process.cpuUsage(before);
  return Math.ceil((user + system) / 1_000);
}

function usedBytes(): number {
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}
