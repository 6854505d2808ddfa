/**
 * Tries to recover the series of a few homes from the uploaded blocks of random streets. The search knows the true
 * series, and tests every sum and difference of the uploaded figures against them. It reads the bytes with cborg.
 */
import { decode as decodeCbor } from "cborg";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { encode } from "../../../../../agent/core/codec.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import {
  areTotalsProven,
  blockTotalsOf,
  cborBlockTotals,
} from "../../../../../agent/core/region/blockTotals.ts";
import { seededRandom } from "../../../../../drivers/simulator/seededRandom.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const SEED = propertySeed("privacy.property");
const STREETS = 24;
const INTERVALS = 14;
/** One formula must give the same homes' energy this often. By chance, that happens to about one in a million streets. */
const MATCHES = 5;

type Energy = readonly [generated: number, consumed: number];
const QUANTITIES: Record<string, (energy: Energy) => number> = {
  generation: ([generated]) => generated,
  consumption: ([, consumed]) => consumed,
  surplus: ([generated, consumed]) => Math.max(0, generated - consumed),
  deficit: ([generated, consumed]) => Math.max(0, consumed - generated),
  "own use": ([generated, consumed]) => Math.min(generated, consumed),
};

/** Settles a street of 5 to 12 homes, of which one to all produce. Every fourth has a single producer. */
function randomStreet(number: number, version: number) {
  const random = seededRandom(SEED, number);
  const below = (limit: number) => Math.floor(random() * limit);
  const size = 5 + below(8);
  const producers = number % 4 === 0 ? 1 : number % 4 === 1 ? size : 1 + below(size);
  const names = Array.from({ length: size }, (_, place) => `dep${place + 1}`);
  const windy = number % 3 === 2 ? 1 + below(producers) : 0;
  const street = new GridStreet(
    Object.fromEntries(names.map((name, place) => [name, place < windy ? "wind" : "solar"])),
    {},
    { contracts: contractsOf(version), mode: number % 6 === 5 ? "islanded" : "grid-tied" },
  );
  const truth = Array.from({ length: INTERVALS }, () =>
    names.map((_, place): Energy => [place < producers ? 300 + below(2_000) : 0, 50 + below(2_000)]),
  );
  for (const energies of truth)
    street.pass(Object.fromEntries(energies.map((energy, place) => [names[place], energy])));
  return { street, truth, producers };
}

function uploadsOf({ street: { chain } }: ReturnType<typeof randomStreet>, doAllAgree = false) {
  const { roster } = chain.context;
  return chain.blocks.map(({ block }) => {
    const uploaded = blockTotalsOf(block, roster, new Set(doAllAgree ? roster.byId.keys() : []));
    assert.ok(areTotalsProven(uploaded));
    return encode(cborBlockTotals(uploaded));
  });
}

/** Returns the energies of a block's only interval: the draw and the feed-in first, and the fuels last. */
function figuresIn(bytes: Uint8Array): number[] | null {
  const [, proof] = decodeCbor(bytes);
  if (proof === null) return null;
  const [, , [generated, consumed, traded, drawn, fedIn, uncovered, unsold], , fuels] = proof[0][0][0];
  const of = (name: string) => fuels.find(([fuel]: [string]) => fuel === name)?.[1] ?? 0;
  return [drawn, fedIn, generated, consumed, traded, uncovered, unsold, of("solar"), of("wind")];
}

/** Returns the values of all sums and differences. The place of a value identifies its formula. */
function combinations(figures: readonly number[]): number[] {
  return figures.reduce((sums, figure) => sums.flatMap((sum) => [sum, sum + figure, sum - figure]), [0]);
}

function smallSets(size: number): number[][] {
  const sets: number[][] = [[]];
  for (let home = 0; home < size; home++)
    sets.push(...sets.filter((set) => set.length < 4).map((set) => [...set, home]));
  return sets.slice(1);
}

/** Names the series of one to four homes that a formula gives, unless the draw and the feed-in alone give it. */
function recovered(uploads: readonly Uint8Array[], truth: readonly (readonly Energy[])[]): string[] {
  const sets = smallSets(truth[0]!.length);
  const matches = new Map<string, number>();
  for (const [at, energies] of truth.entries()) {
    const figures = figuresIn(uploads[at]!);
    if (figures === null) continue;
    const allowed = new Set(combinations(figures.slice(0, 2)));
    const formulas = new Map<number, number[]>();
    for (const [formula, value] of combinations(figures).entries()) {
      if (allowed.has(value) || value < 0) continue;
      formulas.get(value)?.push(formula) ?? formulas.set(value, [formula]);
    }
    for (const [name, quantity] of Object.entries(QUANTITIES))
      for (const set of sets) {
        const parts = set.map((home) => quantity(energies[home]!));
        // Formulas that differ only in figures of 0 have the same value, so the first few stand for all.
        const found = parts.includes(0)
          ? []
          : (formulas.get(parts.reduce((a, b) => a + b)) ?? []).slice(0, 30);
        for (const key of found.map((formula) => `${name} of ${set}/${formula}`))
          matches.set(key, (matches.get(key) ?? 0) + 1);
      }
  }
  return [...new Set([...matches].flatMap(([key, count]) => (count >= MATCHES ? [key.split("/")[0]!] : [])))];
}

const NUMBERS = [...Array(STREETS).keys()];

test("version 6 reveals no series of fewer than five homes, and always proves the draw and the feed-in", () => {
  let withGeneration = 0;
  for (const number of NUMBERS) {
    const made = randomStreet(number, 6);
    const uploads = uploadsOf(made);
    assert.equal(recovered(uploads, made.truth), [], `street ${number}`);
    for (const [at, { block }] of made.street.chain.blocks.entries()) {
      const { baseLoad, fedIn, generated } = block.body.intervals[0]!.totals!;
      const figures = figuresIn(uploads[at]!)!;
      assert.equal(figures.slice(0, 2), [Number(baseLoad), Number(fedIn)]);
      if (figures[2] === Number(generated)) withGeneration += 1;
    }
  }
  assert.ok(withGeneration >= INTERVALS, "streets with many producers show their generation");
});

test("the sender withholds the unsafe blocks of version 5, which release 0.2.0 uploaded", () => {
  for (const number of NUMBERS) {
    const made = randomStreet(number, 5);
    assert.equal(recovered(uploadsOf(made), made.truth), [], `street ${number}`);
    // With everybody's consent, the bytes are those of release 0.2.0.
    if (made.producers === 1)
      assert.ok(recovered(uploadsOf(made, true), made.truth).includes("generation of 0"));
  }
});

test.run();
