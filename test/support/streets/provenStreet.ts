/** A ledger whose members change, in the data directory of dep1, for the commands that create and verify proofs. */

import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { encode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { checkProofIn } from "../../../agent/core/ledger/proofs/checkProof.ts";
import { type LedgerContext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import { encodeGenesis, type Genesis } from "../../../agent/core/membership/genesis.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { intervalIndex, microCoins } from "../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { stopped } from "../commands/cliStreet.ts";
import { type CliOverrides, edso, identityOf, writeConfig } from "../commands/cliWorld.ts";
import { emptyStoreDisk, memoryStore, type StoreDisk } from "../fakes/memoryStore.ts";
import { memberNamed, testGenesis, verify } from "../ledger/chainBuilder.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
  type Wish,
} from "../ledger/paperLedger.ts";
import { rememberedVerify } from "../ledger/rememberedVerify.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { enrolmentOf, signerOf } from "./memoryStreet.ts";

/** This is ten in the morning for {@link PaperHouseholds}, so that the roofs generate. */
export const PROVEN_FIRST = intervalIndex(1_999_978);

export const RECORD_DIGEST = hashOf(encode("a record"));

export type ProvenStreet = {
  readonly genesis: Genesis;
  readonly context: LedgerContext;
  readonly disk: StoreDisk;
};

/**
 * Builds twelve blocks. In block 1 dep1 is issued ledger units, and in 2 it enters a record. A newcomer is admitted in
 * 3, the readings of 5 arrive with 6, and dep3 gets another key in 7.
 * @param coins The issued amount. With another amount, the same voters sign a different history.
 */
export async function provenStreet({
  rules = NEWEST_PROTOCOL_VERSION,
  coins = 7_000_000n,
} = {}): Promise<ProvenStreet> {
  const hasRecords = rules >= SINCE.records;
  const genesis = testGenesis(
    Array.from({ length: 4 }, (_, index) => enrolmentOf(`dep${index + 1}`)),
    {
      contracts: contractsOf(rules),
      mode: "grid-tied",
      firstInterval: PROVEN_FIRST,
      policies: [signPolicy(testPolicy(PROVEN_FIRST))],
      ...(hasRecords ? { records: { keepers: null, copies: 3, inquiryDays: 0 } } : {}),
    },
  );
  const context = ledgerContext(genesis, rememberedVerify(verify));
  const disk = emptyStoreDisk();
  const households = new PaperHouseholds();
  const ledger = await paperLedger(context, memoryStore(disk));
  const wishes = wishesOf(context, coins, hasRecords);
  households.handOver("dep3", "dep93");
  let late: readonly SignedReading[] = [];
  for (let at = 1; at <= 12; at += 1) {
    const readings = paperReadings(ledger, households);
    await commitPaper(ledger, { intervals: [at === 5 ? [] : readings], late, wish: wishes[at] });
    late = at === 5 ? readings : [];
  }
  return { genesis, context, disk };
}

/** Returns the commands of dep1 on that ledger. `prove` returns a proof file, and `check` runs `edso verify --json`. */
export async function provingDesk(directory: string, genesis: Uint8Array, overrides: CliOverrides) {
  await writeConfig(directory);
  await mkdir(join(directory, "ledger"), { recursive: true });
  const genesisFile = join(directory, "genesis.cbor");
  await writeFile(genesisFile, genesis);
  const loadIdentity = async () => ({ ...identityOf("dep1"), ...signerOf("dep1") });
  const ask = (...args: string[]) =>
    edso([...args, "--data", directory], { verify, loadIdentity, ...overrides });
  const file = join(directory, "one.proof");
  const tryProve = (...args: string[]) =>
    rm(file, { force: true }).then(() => ask("proof", ...args, "--out", file));
  const prove = async (...args: string[]) => {
    const run = await tryProve(...args);
    if (run.exit !== 0) throw new Error(run.error);
    return Uint8Array.from(await readFile(file));
  };
  const check = async (proof: Uint8Array, ...args: string[]) => {
    await writeFile(file, proof);
    return edso(["verify", file, "--genesis", genesisFile, "--json", ...args], { verify });
  };
  return { ask, tryProve, prove, check, file, genesisFile };
}

export type ProvingDesk = Awaited<ReturnType<typeof provingDesk>>;

export function atDeskOf<Result>(
  { genesis, disk }: Omit<ProvenStreet, "context">,
  act: (desk: ProvingDesk) => Promise<Result>,
) {
  return withTemporaryDirectory(async (directory) =>
    act(await provingDesk(directory, encodeGenesis(genesis), stopped(disk, null))),
  );
}

/** Changes one byte at a time, going through all bytes in turn, and counts how often each code or `proven` results. */
export function changedBytes(context: LedgerContext, proof: Uint8Array): Record<string, number> {
  const counts: Record<string, number> = {};
  for (let at = 0; at < proof.length; at += 1) {
    const copy = proof.with(at, (proof[at] ?? 0) ^ 1);
    const checked = checkProofIn(context, copy);
    const outcome = checked.isProven ? "proven" : checked.code;
    counts[outcome] = (counts[outcome] ?? 0) + 1;
  }
  return counts;
}

function wishesOf(
  context: LedgerContext,
  coins: bigint,
  hasRecords: boolean,
): Readonly<Record<number, Wish>> {
  const dep1 = memberNamed(context, "dep1").id;
  const dep3 = memberNamed(context, "dep3").id;
  const entry = {
    span: { from: PROVEN_FIRST * 900, to: (PROVEN_FIRST + 1) * 900 },
    digest: RECORD_DIGEST,
    bytes: 65_536,
  };
  return {
    1: { content: { kind: "issue", to: dep1, amount: microCoins(coins) } },
    ...(hasRecords
      ? { 2: { signer: dep1, content: { kind: "records", act: { kind: "record", entry } } } }
      : {}),
    3: {
      content: { kind: "roster", change: { kind: "admit", enrolment: enrolmentOf("dep90"), isVoter: true } },
    },
    7: {
      content: { kind: "roster", change: { kind: "rekey", member: dep3, enrolment: enrolmentOf("dep93") } },
    },
  };
}
