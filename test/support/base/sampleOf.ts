/** Draws values without waiting, which `fc.sample` cannot do. */
import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";

/** The same seed gives the same values. As in a property, the earlier ones are more often extreme. */
export function sampleOf<Value>(
  arbitrary: fc.Arbitrary<Value>,
  { numRuns, seed, unbiased = false }: { numRuns: number; seed: number; unbiased?: boolean },
): Value[] {
  const generator = xorshift128plus(seed | 0);
  return Array.from({ length: numRuns }, (_, run) => {
    generator.jump();
    const bias = unbiased ? undefined : 2 + Math.floor(Math.log10(run + 1));
    return arbitrary.generate(new fc.Random(generator), bias).value;
  });
}
