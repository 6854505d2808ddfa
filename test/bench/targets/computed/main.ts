/** Measures the targets that need no other process. `main.ts NAME SIZE` prints one target's figures as JSON. */
import { quorum } from "../../../../agent/core/consensus/quorum.ts";
import { type ChainEntry, verifyNext } from "../../../../agent/core/ledger/chain/chain.ts";
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import { encodeReading } from "../../../../agent/core/metering/reading.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import { growthExponent, median, timed } from "../../timing.ts";
import { type Figure, rounded, type Size } from "../figure.ts";
import { cpuMs } from "./cpuTime.ts";
import { wholeRound } from "./round.ts";
import { signedChain } from "./signedChain.ts";

type Figures = readonly Omit<Figure, "id">[];

const [id, size] = process.argv.slice(2) as [string, Size];
const isQuick = size !== "whole";
const isSmoke = size === "smoke";
const TIMING = { leastMs: isSmoke ? 1 : 20, warmUpMs: isSmoke ? 0 : 500, nowMs: cpuMs };
const MEASURES = { round: () => wholeRound(size), growth: validation, sizes };
const figures = await MEASURES[id as keyof typeof MEASURES]();
console.log(JSON.stringify(figures.map((figure) => ({ id, ...figure }))));

function validation(): Figures {
  const streets = isSmoke ? [4, 7] : [10, 30, 100, 200];
  const subjects = streets.map((members) => {
    const { context, entries, blocks } = signedChain(members, 2);
    return { name: `${members}`, run: () => stateAfter(context, blocks[0]!.state, entries[1]!) };
  });
  const samples = timed(subjects, { rounds: isQuick ? 3 : 11, ...TIMING });
  const points = streets.map((size) => ({ size, cost: median(samples.get(`${size}`)!) }));
  const baseline = `${rounded(points[0]!.cost)} to ${rounded(points.at(-1)!.cost)} ms, with no cached signatures`;
  return [
    {
      what: "growth exponent of the time to validate a block, from 10 to 200 members",
      unit: "",
      value: growthExponent(points),
      target: { atMost: 1.05 },
      baseline,
    },
  ];
}

function sizes(): Figures {
  const [members, votes] = isSmoke ? [4, quorum(4)] : [100, quorum(100)];
  const { entries, blocks } = signedChain(members, 2);
  // The numbers are as large as in the tenth year.
  const readings = blocks[1]!.block.body.intervals[0]!.readings.map((signed) => ({
    ...signed,
    reading: { ...signed.reading, interval: intervalIndex(2_400_000), sequence: 350_000, boot: 300 },
  }));
  const longest = Math.max(...readings.map((signed) => encodeReading(signed).length));
  return [
    {
      what: "size of a signed reading of two meters",
      unit: "B",
      value: longest,
      target: { atMost: 192 },
      baseline: "its signature: 64 B",
    },
    {
      what: `size of a certificate with ${votes} votes of ${members}`,
      unit: "B",
      value: entries[1]!.certificate.length,
      target: { atMost: 64 * votes + 40 + Math.ceil(members / 8) },
      baseline: `its signatures: ${64 * votes} B`,
    },
  ];
}

function stateAfter(context: LedgerContext, state: LedgerState, entry: ChainEntry): LedgerState {
  const verdict = verifyNext(context, state, entry);
  if (verdict.kind !== "accept") throw new Error(verdict.code);
  return verdict.value.state;
}
