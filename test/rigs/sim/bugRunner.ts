/** Plants each bug in a copy of the sources, and runs seeds until one of them detects it. */

import { withPlantedBug } from "../../support/sources/plantedBug.ts";
import { AGREEMENT_BUGS } from "./bugs/agreementBugs.ts";
import { AUCTION_BUGS } from "./bugs/auctionBugs.ts";
import { CENSORSHIP_BUGS } from "./bugs/censorshipBugs.ts";
import { GRID_BUGS } from "./bugs/gridBugs.ts";
import { LATE_BUGS } from "./bugs/lateBugs.ts";
import { LIVENESS_BUGS } from "./bugs/livenessBugs.ts";
import { MONEY_BUGS } from "./bugs/moneyBugs.ts";
import { PROOF_BUGS } from "./bugs/proofBugs.ts";
import { RECOVERY_BUGS } from "./bugs/recoveryBugs.ts";
import { RESTART_BUGS } from "./bugs/restartBugs.ts";
import { ROSTER_BUGS } from "./bugs/rosterBugs.ts";
import { RULES_BUGS } from "./bugs/rulesBugs.ts";
import { SETTLEMENT_BUGS } from "./bugs/settlementBugs.ts";
import { SUSPENSION_BUGS } from "./bugs/suspensionBugs.ts";
import { TARIFF_BUGS } from "./bugs/tariffBugs.ts";
import { VERSION_3_BUGS } from "./bugs/version3Bugs.ts";
import { VOTES_BUGS } from "./bugs/votesBugs.ts";
import type { PlantedBug } from "./plantedBugSpec.ts";
import type { SeedResult } from "./runSeed.ts";
import type { SeedSpec } from "./scenario.ts";
import { sharedWorkPlugin } from "./sharedWorkPlugin.ts";

/** The first seed that detects a bug. */
export type Catch = { readonly spec: SeedSpec; readonly fault: string; readonly seedsTried: number };

/** All planted bugs. */
export const BUGS: readonly PlantedBug[] = [
  ...AGREEMENT_BUGS,
  ...CENSORSHIP_BUGS,
  ...LIVENESS_BUGS,
  ...PROOF_BUGS,
  ...RESTART_BUGS,
  ...SETTLEMENT_BUGS,
  ...LATE_BUGS,
  ...MONEY_BUGS,
  ...AUCTION_BUGS,
  ...GRID_BUGS,
  ...TARIFF_BUGS,
  ...ROSTER_BUGS,
  ...RECOVERY_BUGS,
  ...SUSPENSION_BUGS,
  ...RULES_BUGS,
  ...VOTES_BUGS,
  ...VERSION_3_BUGS,
];

const FAULT_CHARACTERS = 90;

type RunSeedModule = { readonly runSeed: (spec: SeedSpec) => SeedResult };

/** Runs up to `most` seeds of each hunt, and returns the first that detects the bug, or null. */
export function catchBug(bug: PlantedBug, most: number): Promise<Catch | null> {
  const hunt = ({ runSeed }: RunSeedModule): Catch | null => {
    let seedsTried = 0;
    const { firstSeed = 0 } = bug;
    for (let seed = firstSeed; seed < firstSeed + most; seed += 1) {
      for (const { mode, members } of bug.hunts) {
        seedsTried += 1;
        const { spec, faults } = runSeed({
          mode,
          members,
          seed,
          byzantine: null,
          hasFsync: bug.hasFsync ?? true,
        });
        if (faults[0] !== undefined) return { spec, fault: faults[0], seedsTried };
      }
    }
    return null;
  };
  return withPlantedBug("test/rigs/sim/runSeed.ts", bug.patches, hunt, [sharedWorkPlugin()]);
}

/** Plants every bug whose name contains `pattern`, and runs up to `most` seeds of each of its hunts. */
export async function runBugs(
  pattern: string,
  most: number,
  print: (line: string) => void,
): Promise<{ readonly passed: number; readonly failed: number }> {
  const bugs = BUGS.filter(({ name }) => name.includes(pattern));
  let caught = 0;
  for (const bug of bugs) {
    const found = await catchBug(bug, most);
    if (found !== null) caught += 1;
    print(found === null ? `not caught  ${bug.name}` : caughtLine(bug, found));
  }
  return { passed: caught, failed: bugs.length - caught };
}

function caughtLine({ name }: PlantedBug, { spec, fault, seedsTried }: Catch): string {
  const { mode, members, seed } = spec;
  const what = fault.split("\n")[0]!.slice(0, FAULT_CHARACTERS);
  return `caught      ${name}: ${mode} n ${members} seed ${seed}, ${seedsTried} seeds: ${what}`;
}
