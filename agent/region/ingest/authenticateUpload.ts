/** Finds out whether a gateway of the street sent an upload. It only reads. */
import type { KnownRosters } from "../../core/ledger/proofs/knownRosters.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import type { OpenedUpload } from "../../core/region/upload.ts";
import {
  type ChainFacts,
  mergeRosters,
  verifyRosterHistory,
  verifySender,
} from "../../core/region/verifyUpload.ts";
import { accept, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import { hasGateway, type NewestVoters } from "../streets/newestVoters.ts";
import type { StoredStreet } from "../streets/storedStreet.ts";
import { rosterUpTo, type StreetVoters, votersOf } from "../streets/storedVoters.ts";
import { hasRetiredKey, type Recovery, recoveryIn } from "./recovery.ts";
import type { Ingestion } from "./storeBlocks.ts";

/** The sender of an upload, and the membership as the upload leaves it. */
export type Membership = {
  readonly sender: MemberId;
  readonly recovery: Recovery | null;
  readonly context: ChainFacts;
  /** The height of the newest stored roster that stays, or 0 if there is none. */
  readonly rosterHeight: number;
  readonly added: KnownRosters;
  /** The newest stored voters, or null if the upload may change them. */
  readonly unchanged: NewestVoters | null;
};

/** Verifies an upload's genesis and membership history, and that its sender is a gateway after them. */
export async function authenticateUpload(
  { region, queries }: Ingestion,
  street: StoredStreet,
  newest: NewestVoters,
  upload: OpenedUpload,
): Promise<Verdict<Membership>> {
  if (upload.genesis === null && upload.rosterHistory.length === 0) {
    const sender = memberIdOf(upload.senderKey);
    const { chain: context, rosterHeight } = newest;
    return hasGateway(newest, sender)
      ? accept({ sender, recovery: null, context, rosterHeight, added: [], unchanged: newest })
      : reject("UPLOAD_UNKNOWN_SENDER", sender);
  }
  const voters = await votersOf(region, queries, street);
  const recovered = await verifiedRecovery(region, queries, { ...street, voters }, upload.genesis);
  if (recovered.kind !== "accept") return recovered;
  const recovery = recovered.value;
  const { context } = recovery ?? voters;
  const stored = await newestOfEachEpoch(
    queries,
    street,
    context,
    recovery?.keptHeight ?? newest.rosterHeight,
  );
  const added = verifyRosterHistory(context, stored, upload.rosterHistory);
  if (added.kind !== "accept") return added;
  const sender = verifySender(context, mergeRosters(stored, added.value), upload.senderKey);
  if (sender.kind !== "accept") return sender;
  const rosterHeight = stored.at(-1)?.height ?? 0;
  return accept({
    sender: sender.value,
    recovery,
    context,
    rosterHeight,
    added: added.value,
    unchanged: null,
  });
}

/**
 * Returns the refusal for a sender that the stored membership does not include. After a backup was restored, a new
 * member leaves out entries that the region has lost. `UPLOAD_UNKNOWN_SENDER` makes it send all of them.
 */
export function refusalForStranger(refusal: Refusal): Refusal {
  return refusal.code === "TRAIL_GAP"
    ? reject("UPLOAD_UNKNOWN_SENDER", "entries of the membership history are missing")
    : refusal;
}

/** Returns the newest stored roster at the end of each epoch, but none above a height. */
async function newestOfEachEpoch(
  queries: Queries,
  { streetId }: StoredStreet,
  { epochs }: ChainFacts,
  upTo: number,
): Promise<KnownRosters> {
  const ends = [
    ...epochs
      .slice(1)
      .map(baseHeight)
      .filter((end) => end < upTo),
    upTo,
  ];
  const rosters: KnownRosters[] = [];
  for (const end of ends) rosters.push(await rosterUpTo(queries, streetId, end));
  return rosters.flat();
}

async function verifiedRecovery(
  { verify }: Region,
  queries: Queries,
  street: StoredStreet & { readonly voters: StreetVoters },
  genesis: Uint8Array | null,
): Promise<Verdict<Recovery | null>> {
  if (genesis === null) return accept(null);
  // A file that has nothing new is not used, so its signatures need not be verified.
  const read = openGenesisFile(genesis, () => true);
  if (read.kind !== "accept") return read;
  const recovery = await recoveryIn(queries, street, street.voters.context, read.value);
  if (recovery.kind !== "accept" || recovery.value === null) return recovery;
  const verified = openGenesisFile(genesis, verify);
  if (verified.kind !== "accept") return verified;
  return hasRetiredKey(street, recovery.value) ? reject("UPLOAD_RETIRED_KEY") : recovery;
}
