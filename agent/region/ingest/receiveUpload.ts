/** Receives an upload in one transaction, and builds its answer. */

import { memberIdOf } from "../../core/membership/address.ts";
import { type OpenedUpload, openUpload } from "../../core/region/upload.ts";
import type { UploadAnswer, Wanted } from "../../core/region/uploadAnswer.ts";
import { type Refusal, reject } from "../../core/verdict.ts";
import type { LogFields } from "../../ports/logger.ts";
import { type Region, streetIdOf, streetIdText } from "../region.ts";
import { hasGateway, newestVotersOf } from "../streets/newestVoters.ts";
import { lockStreet, type StoredStreet, wantedOf } from "../streets/storedStreet.ts";
import { rosterUpTo } from "../streets/storedVoters.ts";
import { type Applied, applyUpload } from "./applyUpload.ts";
import { authenticateUpload, type Membership, refusalForStranger } from "./authenticateUpload.ts";
import { createPartitions, mayLackPartition, retainedRange, type TimeRange } from "./partitions.ts";
import type { Ingestion } from "./storeBlocks.ts";
import { answerUnchangedProbe } from "./unchangedProbe.ts";

/** The answer to an upload. Only a gateway of the street is told what the region wants. */
export type Receipt = UploadAnswer & {
  /** `stored` if blocks or totals were new, `known` if none were, and otherwise the code of the refusal. */
  readonly result: string;
};

/**
 * Verifies the bytes of an upload, and stores what is new. It does not limit the rate.
 *
 * @throws RegionError `REGION_DATABASE_DOWN`, `REGION_DATABASE_FULL`, `REGION_CLOCK_BEHIND`
 */
export async function receiveUpload(region: Region, bytes: Uint8Array): Promise<Receipt> {
  const opened = openUpload(bytes, region.verify);
  return opened.kind === "accept" ? receiveOpened(region, opened.value) : refused(opened);
}

/** Like {@link receiveUpload}, for an upload whose signature is verified. */
export async function receiveOpened(region: Region, upload: OpenedUpload): Promise<Receipt> {
  const wanted = await answerUnchangedProbe(region, upload);
  if (wanted !== null) return { refusal: null, wanted, transactions: [], result: "known" };
  try {
    return await inTransaction(region, upload);
  } catch (error) {
    if (!mayLackPartition(error)) throw error;
    // The upload's transaction has ended, because creating a partition within it could deadlock with others.
    await createPartitions(region.database, await timesOf(region, upload));
    return inTransaction(region, upload);
  }
}

/** Returns the receipt for a refusal. */
export function refused({ code, detail = "" }: Refusal, wanted: Wanted | null = null): Receipt {
  return { refusal: { code, detail }, wanted, transactions: [], result: code };
}

async function inTransaction(region: Region, upload: OpenedUpload): Promise<Receipt> {
  const events: (readonly [string, LogFields])[] = [];
  const warn = (event: string, fields: LogFields = {}) => void events.push([event, fields]);
  const receipt = await region.database.transaction((queries) =>
    receive({ region, queries, nowMs: region.now(), warn }, upload),
  );
  const street = streetIdText(streetIdOf(upload.chainId));
  for (const [event, fields] of events) region.log.warn(event, { street, ...fields });
  return receipt;
}

async function receive(ingestion: Ingestion, upload: OpenedUpload): Promise<Receipt> {
  const { region, queries } = ingestion;
  const street = await lockStreet(queries, streetIdOf(upload.chainId));
  if (street?.chainId !== upload.chainId) return refused(reject("UPLOAD_UNKNOWN_STREET", upload.chainId));
  const voters = await newestVotersOf(region, queries, street);
  const invalid = async (refusal: Refusal): Promise<Receipt> => {
    ingestion.warn("region.upload.refused", { code: refusal.code });
    // The region may lack the history of the blocks' epoch although it has a later one. The sender then repeats it.
    const [roster] = await rosterUpTo(
      queries,
      street.streetId,
      upload.blocks.at(-1)?.header.height ?? voters.rosterHeight,
    );
    return refused(refusal, wantedOf(street, street.height + 1, roster?.height ?? 0));
  };
  const member = await authenticateUpload(ingestion, street, voters, upload);
  if (member.kind !== "accept") {
    const isGateway = hasGateway(voters, memberIdOf(upload.senderKey));
    return isGateway && member.code !== "UPLOAD_UNKNOWN_SENDER"
      ? invalid(member)
      : refused(refusalForStranger(member));
  }
  const applied = await applyUpload({ ...ingestion, ...member.value, upload }, street);
  return applied.kind === "accept" ? receiptOf(street, member.value, applied.value) : invalid(applied);
}

function receiptOf(before: StoredStreet, { rosterHeight, added }: Membership, applied: Applied): Receipt {
  const { street, refusal, next, transactions } = applied;
  if (refusal !== null) return refused(refusal, wantedOf(street, next, rosterHeight));
  const wanted = wantedOf(street, next, Math.max(added.at(-1)?.height ?? 0, rosterHeight));
  const isNew = street.head !== before.head || street.revision !== before.revision;
  return { refusal, wanted, transactions, result: isNew ? "stored" : "known" };
}

async function timesOf({ database, now }: Region, { chainId, blocks }: OpenedUpload): Promise<TimeRange> {
  const [street] = await database.query<{ intervalMs: number }>(
    `select interval_ms as "intervalMs" from street where street_id = $1`,
    [streetIdOf(chainId)],
  );
  const intervalMs = street?.intervalMs ?? 0;
  const { fromMs, untilMs } = retainedRange(now());
  return {
    fromMs: Math.max(fromMs, (blocks[0]?.header.from ?? 0) * intervalMs),
    untilMs: Math.min(untilMs, ((blocks.at(-1)?.header.to ?? 0) + 1) * intervalMs),
  };
}
