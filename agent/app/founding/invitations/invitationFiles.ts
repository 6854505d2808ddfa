/**
 * Stores invitations on disk. The web UI, the CLI and the agent share these files, so each is written only once:
 *
 *     founding/invitations/PEERID.pass      the invited home's pass, under the PeerId that its gateway connects with
 *     founding/invitations/PEERID.half      this gateway's half of the GridAdmin key, until it is used or invalid
 *     founding/invitations/PEERID.replaces  the member whose gateway the invited one replaces, if there is one
 *     founding/invitations/PEERID.meeting   the secret for automatic connections, if the invitation uses them
 *     founding/invitations/PEERID.admitted  the admission that was signed with the recombined key
 *     founding/inviter.cbor                 the gateway that invited this one, and the address it responded at
 */
import { existsSync, readdirSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { bytes, type Cbor, decode, encode, list, text, tuple } from "../../../core/codec.ts";
import {
  encodeTransaction,
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
} from "../../../core/ledger/state/transaction.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../../core/membership/address.ts";
import type { Enrolment } from "../../../core/membership/enrolment.ts";
import { MAX_MEMBERS } from "../../../core/membership/genesis.ts";
import { isRoute, MAX_ROUTES } from "../../../core/membership/invitationCode.ts";
import { cborPass, type Pass, passDecoder, peerIdText } from "../../../core/membership/pass.ts";
import { newKeyIn } from "../../../core/membership/rosterDelta.ts";
import { makeDirectoryDurably, removeDurably, replaceDurably } from "../../../files/durableFile.ts";
import type { RosterEntry } from "../../../ports/transport.ts";
import { foundingPath, readStored } from "../foundingFiles.ts";

/** The GridAdmin transaction that admits a home, and the home's pass for relays. */
export type Admission = {
  readonly signed: SignedTransaction;
  readonly enrolment: Enrolment;
  readonly pass: Pass;
};

/** An invitation as it is stored on the gateway that created it. */
export type StoredInvitation = {
  readonly pass: Pass;
  readonly half: Uint8Array | null;
  /** The member whose gateway the invited one replaces, or null for a new home. */
  readonly replaces: MemberId | null;
  /** The secret under which the invited gateway looks for this one, or null if its code has only addresses. */
  readonly meeting: Uint8Array | null;
  readonly admission: Admission | null;
};

/** The maximum number of invitations per gateway, including used ones. */
export const MAX_INVITATIONS = MAX_MEMBERS;

const DIRECTORY = "invitations";
const INVITER_FILE = "inviter.cbor";
const HALF_BYTES = 32;
const MEETING_BYTES = 32;

/**
 * XORs two byte strings of equal length. A key and one half give the other half, and the two halves give the
 * key.
 */
export function xorBytes(whole: Uint8Array, half: Uint8Array): Uint8Array {
  return whole.map((byte, at) => byte ^ (half[at] ?? 0));
}

/** Returns the folder of the invitations that this gateway has created. */
export function invitationFolder(dataDirectory: string): string {
  return foundingPath(dataDirectory, DIRECTORY);
}

/**
 * Returns the names of the invitation files. Each file is written only once, so unchanged names mean
 * unchanged contents.
 */
export async function invitationFileNames(dataDirectory: string): Promise<readonly string[]> {
  const directory = invitationFolder(dataDirectory);
  // The agent calls this often. A synchronous call avoids waking a worker thread, and most gateways do
  // not have this directory.
  try {
    return existsSync(directory) ? readdirSync(directory) : [];
  } catch {
    return [];
  }
}

/** Returns the invitations that this gateway has created, skipping any that are damaged. */
export async function readInvitations(dataDirectory: string): Promise<readonly StoredInvitation[]> {
  const names = (await invitationFileNames(dataDirectory)).filter((name) => name.endsWith(".pass"));
  const kept: StoredInvitation[] = [];
  for (const name of names.slice(0, MAX_INVITATIONS)) {
    const pass = await readStored(join(foundingPath(dataDirectory, DIRECTORY), name), passDecoder);
    if (pass === null) continue;
    const half = await readStored(pathOf(dataDirectory, pass, "half"), bytes(HALF_BYTES));
    const admission = await readStored(pathOf(dataDirectory, pass, "admitted"), admissionDecoder);
    const replaces = await readStored(pathOf(dataDirectory, pass, "replaces"), memberDecoder);
    const meeting = await readStored(pathOf(dataDirectory, pass, "meeting"), bytes(MEETING_BYTES));
    kept.push({ pass, half, replaces, meeting, admission });
  }
  return kept;
}

/** Stores an invitation. The pass is written first, because a key half without a pass would never expire. */
export async function keepInvitation(
  dataDirectory: string,
  pass: Pass,
  half: Uint8Array,
  replaces?: MemberId,
  meeting?: Uint8Array,
): Promise<void> {
  await keep(pathOf(dataDirectory, pass, "pass"), cborPass(pass));
  if (replaces !== undefined) await keep(pathOf(dataDirectory, pass, "replaces"), memberIdBytes(replaces));
  if (meeting !== undefined) await keep(pathOf(dataDirectory, pass, "meeting"), meeting);
  await keep(pathOf(dataDirectory, pass, "half"), half);
}

/**
 * Stores an admission, which marks the invitation as used.
 *
 * @param visitor the pass of that invitation
 */
export function keepAdmission(
  dataDirectory: string,
  visitor: Pass,
  { signed, pass }: Admission,
): Promise<void> {
  return keep(pathOf(dataDirectory, visitor, "admitted"), [encodeTransaction(signed), cborPass(pass)]);
}

/**
 * Deletes this gateway's key half. The file is overwritten first, because some file systems leave deleted
 * data on the disk.
 */
export async function destroyHalf(dataDirectory: string, pass: Pass): Promise<void> {
  const path = pathOf(dataDirectory, pass, "half");
  // Ignore errors: another process may have deleted the file already, and it must be deleted even if it
  // cannot be overwritten.
  await writeFile(path, new Uint8Array(2 * HALF_BYTES), { flag: "r+", flush: true }).catch(() => {});
  await removeDurably(path);
}

/** Deletes an invitation that was never used. */
export async function forgetInvitation(dataDirectory: string, pass: Pass): Promise<void> {
  await destroyHalf(dataDirectory, pass);
  for (const kind of ["replaces", "meeting", "pass"] as const)
    await rm(pathOf(dataDirectory, pass, kind), { force: true });
}

export function keepInviter(dataDirectory: string, { peerId, addresses }: RosterEntry): Promise<void> {
  return keep(foundingPath(dataDirectory, INVITER_FILE), [peerId, addresses]);
}

/** Returns the gateway that invited this one, or null if this gateway was not invited. */
export function readInviter(dataDirectory: string): Promise<RosterEntry | null> {
  return readStored(foundingPath(dataDirectory, INVITER_FILE), (value) => {
    const [peerId, addresses] = tuple(peerIdText, list(text(256), MAX_ROUTES))(value);
    return { peerId, addresses: addresses.filter(isRoute) };
  });
}

/** Durably writes `content` to `path` as CBOR, creating any missing directories. */
export async function keep(path: string, content: Cbor): Promise<void> {
  await makeDirectoryDurably(dirname(path));
  await replaceDurably(path, encode(content));
}

function admissionDecoder(value: unknown): Admission | null {
  const [encoded, pass] = tuple(bytes(1, MAX_TRANSACTION_BYTES), passDecoder)(value);
  const read = decode(encoded, signedTransaction, MAX_TRANSACTION_BYTES);
  if (read.kind !== "accept") return null;
  const { content } = read.value.transaction;
  const enrolment = content.kind === "roster" ? newKeyIn(content.change) : null;
  return enrolment && { signed: read.value, enrolment, pass };
}

function pathOf(
  dataDirectory: string,
  { peerId }: Pass,
  kind: "pass" | "half" | "replaces" | "meeting" | "admitted",
): string {
  return join(foundingPath(dataDirectory, DIRECTORY), `${peerId}.${kind}`);
}
