/** A bug to plant, and where to look for it. */
import type { Patch } from "../../support/sources/plantedBug.ts";
import type { Mode } from "./scenario.ts";

/** A search through the seeds of one mode and one street size. */
export type Hunt = { readonly mode: Mode; readonly members: number };

/** A rule that is broken in a copy of the sources or in the simulated disk, never in the production code. */
export type PlantedBug = {
  readonly name: string;
  /** Empty for a fault of the simulated disk. */
  readonly patches: readonly Patch[];
  /** False plants a disk without fsync. */
  readonly hasFsync?: boolean;
  /** The first seed of the hunts, for a bug that few seeds detect. The default is 0. */
  readonly firstSeed?: number;
  /** The hunts take turns, one seed at a time. */
  readonly hunts: readonly Hunt[];
};
