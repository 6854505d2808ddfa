/** Defines a campaign property, which runs a given number of cases from a seed. */
import fc from "fast-check";

/** The fault that a run found, or null if it found none. */
export type CampaignFault = { readonly what: string; readonly counterexample: string };

/** Draws and checks `cases` cases. Returns the first fault after shrinking, or null. */
export type CampaignProperty = (seed: number, cases: number) => CampaignFault | null;

const LONGEST_COUNTEREXAMPLE = 4_000;

/** Makes a property from a case generator and a function that names the violations of a case. */
export function property<Case>(
  arbitrary: fc.Arbitrary<Case>,
  violationsOf: (drawn: Case) => readonly string[],
): CampaignProperty {
  return (seed, cases) => {
    const holds = (drawn: Case) => {
      const found = violationsOf(drawn);
      if (found.length > 0) throw new Error(found.join(", "));
    };
    const result = fc.check(fc.property(arbitrary, holds), { seed, numRuns: cases });
    if (!result.failed) return null;
    const { errorInstance, counterexample } = result;
    return {
      what: errorInstance instanceof Error ? errorInstance.message : String(errorInstance),
      counterexample: fc.stringify(counterexample).slice(0, LONGEST_COUNTEREXAMPLE),
    };
  };
}
