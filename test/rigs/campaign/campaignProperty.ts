/** Defines a campaign property, which runs a given number of cases from a seed. */
import * as fc from "fast-check";

/** The fault that a run found, or null if it found none. */
export type CampaignFault = { readonly what: string; readonly counterexample: string };

/** Draws and checks `cases` cases. Returns the first fault after shrinking, or null. */
export type CampaignProperty = (seed: number, cases: number) => Promise<CampaignFault | null>;

const LONGEST_COUNTEREXAMPLE = 4_000;

/** Makes a property from a case generator and a function that names the violations of a case. */
export function property<Case>(
  arbitrary: fc.Arbitrary<Case>,
  violationsOf: (drawn: Case) => readonly string[],
): CampaignProperty {
  const holds = (drawn: Case) => {
    const found = violationsOf(drawn);
    if (found.length > 0) throw new Error(found.join(", "));
  };

  return async (seed, cases) => {
    let fault: CampaignFault | null = null;
    const noteFault: fc.Plugin<[Case]> = () => ({
      onAllRunsComplete: ({ failed, errorInstance, counterexample }) => {
        if (!failed) return;
        fault = {
          what: errorInstance instanceof Error ? errorInstance.message : String(errorInstance),
          counterexample: fc.stringify(counterexample).slice(0, LONGEST_COUNTEREXAMPLE),
        };
      },
    });

    const parameters = { seed, numRuns: cases, plugins: [noteFault] };
    await fc.assert(fc.property(arbitrary, holds), parameters).catch((error) => {
      if (fault === null) throw error;
    });
    return fault;
  };
}
