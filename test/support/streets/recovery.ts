/**
 * Recovers a street that has permanently lost its quorum. The gateways renounce, the GridAdmin signs, and all restart.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { encode } from "../../../agent/core/codec.ts";
import { hashBytes } from "../../../agent/core/hash.ts";
import { encodeReport } from "../../../agent/core/ledger/chain/recoveryReport.ts";
import { chainContext } from "../../../agent/core/ledger/state/context.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { openGenesisFile } from "../../../agent/core/membership/genesisFile.ts";
import { type Renunciation, renounce } from "../../../agent/services/voting/renounce.ts";
import { type CliOverrides, type CliRun, edso, identityOf } from "../commands/cliWorld.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { memoryOutbox } from "../fakes/memoryOutbox.ts";
import { memoryStore, type StoreDisk } from "../fakes/memoryStore.ts";
import { emptyVoteJournalDisk, memoryVoteJournal } from "../fakes/memoryVoteJournal.ts";
import { type MemoryStreet, type StreetGateway, signerOf } from "./memoryStreet.ts";

const { verify } = nodeVerifier();

/** The arguments of `edso admin recover` other than the files. */
export type RecoverArguments = {
  /** The reports by file name. The file names need not be the gateways' names. */
  readonly reports: Readonly<Record<string, Uint8Array>>;
  /** The chain as blocks or as an export, or null for none. */
  readonly blocks: StoreDisk | Uint8Array | null;
  /** The name of the signing key. The default is the GridAdmin's. */
  readonly key?: string;
  readonly rest?: readonly string[];
  /** The options for the key. The default is a key directory beside the other files. */
  readonly keyOptions?: readonly string[];
  readonly overrides?: CliOverrides;
};

/** Replaces a lost vote journal by a new one, with which the gateway abstains. */
export function loseVoteJournal({ voteDisk }: StreetGateway): void {
  Object.assign(voteDisk, { ...emptyVoteJournalDisk(), written: voteDisk.written });
  voteDisk.abstention = { code: "AMNESIA", reason: "amnesia: there is a key, but no vote journal" };
}

/** Returns the report that a stopped gateway makes from its disks. */
export function renounceGateway(street: MemoryStreet, name: string): Promise<Renunciation> {
  const { storeDisk, voteDisk, outboxDisk } = street.gateway(name);
  return renounce({
    context: street.context,
    signer: signerOf(name),
    store: memoryStore(storeDisk),
    voteJournal: memoryVoteJournal(voteDisk),
    outbox: memoryOutbox(outboxDisk),
    ledgersMovedAside: 0,
    logger: eventLog(),
  });
}

/** Returns the reports of the named stopped gateways, encoded as in their files. */
export async function reportsOf(
  street: MemoryStreet,
  names: readonly string[],
): Promise<Readonly<Record<string, Uint8Array>>> {
  const reports: [string, Uint8Array][] = [];
  for (const name of names) reports.push([name, encodeReport((await renounceGateway(street, name)).signed)]);
  return Object.fromEntries(reports);
}

/**
 * Runs `edso admin recover` for a street in its first epoch, and returns its result. `genesis` is the file that it
 * wrote.
 */
export async function adminRecover(
  street: MemoryStreet,
  directory: string,
  { reports, blocks, rest = [], key = "grid-admin", keyOptions, overrides }: RecoverArguments,
): Promise<CliRun & { readonly genesis: () => Promise<Uint8Array> }> {
  const genesis = join(directory, "genesis.cbor");
  const out = join(directory, `next-${Math.random()}.cbor`);
  await writeFile(genesis, encodeGenesis(street.genesis));
  const paths = Object.keys(reports).map((name) => join(directory, `${name}.report`));
  for (const [name, report] of Object.entries(reports))
    await writeFile(join(directory, `${name}.report`), report);
  const args = ["admin", "recover", ...paths, "--genesis", genesis, "--out", out];
  args.push(...(keyOptions ?? ["--admin-keys", join(directory, "admin")]));
  if (blocks !== null) {
    await writeFile(
      join(directory, "blocks.cbor"),
      blocks instanceof Uint8Array ? blocks : blocksFile(blocks),
    );
    args.push("--blocks", join(directory, "blocks.cbor"));
  }
  const loadIdentity = async () => ({ ...identityOf("admin"), ...signerOf(key) });
  const run = await edso([...args, ...rest], { verify, loadIdentity, ...overrides });
  return { ...run, genesis: async () => Uint8Array.from(await readFile(out)) };
}

/** Makes the street's gateways start with a new genesis file. */
export function adoptGenesis(street: MemoryStreet, encoded: Uint8Array, verifyWith = verify): void {
  const read = openGenesisFile(encoded, verify);
  if (read.kind !== "accept") throw new Error(read.code);
  street.context = chainContext(read.value, verifyWith);
}

/** Encodes the blocks as `edso ledger export --format cbor` does. */
export function blocksFile({ blocks }: StoreDisk): Uint8Array {
  return Buffer.concat(
    blocks.map(({ height, blockHash, block, certificate }) =>
      encode([height, hashBytes(blockHash), block, certificate]),
    ),
  );
}
