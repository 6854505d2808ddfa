/** A street of four whose first 512 blocks are older than the 60 days that its policy keeps. */

import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { readState } from "../../../agent/core/ledger/state/state.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { IntervalIndex } from "../../../agent/core/units.ts";
import { microCoins } from "../../../agent/core/units.ts";
import type { ArchiveStore } from "../../../agent/ports/archiveStore.ts";
import { memoryStatements } from "../fakes/memoryStatements.ts";
import type { StoreDisk } from "../fakes/memoryStore.ts";
import { emptyStoreDisk, memoryStore } from "../fakes/memoryStore.ts";
import { memberNamed } from "../ledger/chainBuilder.ts";
import { successionOf } from "../ledger/governedChain.ts";
import type { Wish } from "../ledger/paperLedger.ts";
import { commitPaper, PaperHouseholds, paperLedger, paperReadings } from "../ledger/paperLedger.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import type { StreetOptions } from "./memoryStreet.ts";
import { enrolmentOf, MemoryStreet } from "./memoryStreet.ts";

/** The number of blocks in the chain. The last 15 settle 96 hours each. */
export const AGED_BLOCKS = 527;
/** Lets those 15 blocks count as 60 days. The product would need 720 blocks, which take too long to sign. */
export const FAST_AGEING = { agePerBlock: 96 } as const;
const HOUR_MS = 3_600_000;
/** The ranges of blocks that contain readings. Signing readings for every block would take too long. */
const LIVELY = [
  [1, 16],
  [250, 262],
  [510, 512],
] as const;

/** Returns the street with the given further options. None of its gateways has started. */
export function agedStreet(options: Partial<StreetOptions> = {}): MemoryStreet {
  const policiesFrom = (from: IntervalIndex) => [
    signPolicy(testPolicy(from, { to: laterInterval(from, 9_000), keepDays: 60 })),
  ];
  return new MemoryStreet({
    gateways: 5,
    newcomers: ["dep5"],
    intervalMs: HOUR_MS,
    mode: "grid-tied",
    policiesFrom,
    moreModules: () => FAST_AGEING,
    ...options,
  });
}

/**
 * Returns the street's whole ledger. In it, dep3 is issued ledger units, reports late once, and becomes dep5 across the
 * first snapshot. The key "heir" is named as the GridAdmin's successor.
 */
export async function agedLedger(): Promise<StoreDisk> {
  const { context } = agedStreet();
  const disk = emptyStoreDisk();
  const ledger = await paperLedger(context, memoryStore(disk));
  const households = new PaperHouseholds();
  households.handOver("dep3", "dep5");
  const dep2 = memberNamed(context, "dep2").id;
  const dep3 = memberNamed(context, "dep3").id;
  const wishes: Readonly<Record<number, Wish>> = {
    2: { content: successionOf(context, 1, "grid-admin", "grid-admin", "heir") },
    3: { content: { kind: "issue", to: dep3, amount: microCoins(7_000_000n) } },
    4: { signer: dep2, content: { kind: "rejoin", nonce: new Uint8Array(32) } },
    256: {
      content: { kind: "roster", change: { kind: "rekey", member: dep3, enrolment: enrolmentOf("dep5") } },
    },
  };
  let late: readonly SignedReading[] = [];
  for (let at = 1; at <= AGED_BLOCKS; at += 1) {
    const readings = LIVELY.some(([from, to]) => from <= at && at <= to)
      ? paperReadings(ledger, households)
      : [];
    const intervals = at > 512 ? Array.from({ length: 96 }, () => []) : [at === 16 ? [] : readings];
    await commitPaper(ledger, { intervals, late, wish: wishes[at] });
    late = at === 16 ? readings : [];
  }
  return disk;
}

/** Returns a copy of the disk with the same ledger and an empty store for statement archives. */
export function withArchives(disk: StoreDisk): StoreDisk & { readonly statements: ArchiveStore } {
  return { ...disk, blocks: disk.blocks.slice(), statements: memoryStatements() };
}

/** Returns the state after the newest block on the disk. */
export function headStateOf({ state }: StoreDisk): LedgerState {
  const read = readState(state);
  if (read.kind !== "accept") throw new Error(read.code);
  return read.value;
}
