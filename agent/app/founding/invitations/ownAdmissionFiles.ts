/**
 * Stores what a new home knows about its own admission:
 *
 *     founding/visit.cbor      the key and addresses with which it asks its inviter, written when it joins
 *     founding/admission.cbor  the last known progress, written by its agent
 */
import { bytes, count, list, nullable, text, tuple } from "../../../core/codec.ts";
import { MAX_ROUTES } from "../../../core/membership/invitationCode.ts";
import { peerIdText } from "../../../core/membership/pass.ts";
import { cborProgress, type JoiningProgress, progressDecoder } from "../../../core/wire/joinRequest.ts";
import { removeDurably } from "../../../files/durableFile.ts";
import { foundingPath, readStored } from "../foundingFiles.ts";
import { keep } from "./invitationFiles.ts";

/** How an accepted home reaches its inviter. The invitation's transport key reveals nothing of the GridAdmin's key. */
export type Visit = {
  readonly secretKey: Uint8Array;
  readonly inviter: string;
  readonly routes: readonly string[];
};

/** The last known progress. It is `active` only once this gateway's own ledger has listed it as a member. */
export type OwnAdmission = JoiningProgress & {
  /** Identifies the invitation that the progress belongs to. Null for a home without a {@link Visit}. */
  readonly visitId: string | null;
  /** When this state should end, as first stated. Later estimates move on while a street makes no blocks. */
  readonly dueMs: number;
};

const VISIT_FILE = "visit.cbor";
const ADMISSION_FILE = "admission.cbor";

export function keepVisit(dataDirectory: string, { secretKey, inviter, routes }: Visit): Promise<void> {
  return keep(foundingPath(dataDirectory, VISIT_FILE), [secretKey, inviter, routes]);
}

export function readVisit(dataDirectory: string): Promise<Visit | null> {
  return readStored(foundingPath(dataDirectory, VISIT_FILE), (value) => {
    const [secretKey, inviter, routes] = tuple(bytes(32), peerIdText, list(text(512), MAX_ROUTES))(value);
    return { secretKey, inviter, routes };
  });
}

/** Stores the progress. An active home has no more use for the invitation's key, which is deleted. */
export async function keepOwnAdmission(dataDirectory: string, own: OwnAdmission): Promise<void> {
  if (own.state === "active") await removeDurably(foundingPath(dataDirectory, VISIT_FILE));
  await keep(foundingPath(dataDirectory, ADMISSION_FILE), [cborProgress(own), own.visitId, own.dueMs]);
}

export function readOwnAdmission(dataDirectory: string): Promise<OwnAdmission | null> {
  return readStored(foundingPath(dataDirectory, ADMISSION_FILE), (value) => {
    const [progress, visitId, dueMs] = tuple(progressDecoder, nullable(text(64)), count())(value);
    return { ...progress, visitId, dueMs };
  });
}

/** Returns true if this gateway has a street's genesis but has not become a member, so that it may join again. */
export async function awaitsAdmission(dataDirectory: string): Promise<boolean> {
  return ((await readOwnAdmission(dataDirectory))?.state ?? "active") !== "active";
}
