/**
 * Stores a gateway's state while its street is being created. There is one file for each other gateway, so that the
 * web UI and a command that run at the same time do not overwrite each other's changes:
 *
 *     founding/founder.cbor      the founder that confirmed this gateway
 *     founding/home-METER1….cbor each neighbour that this gateway confirmed
 */
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { bytes, count, type Decoder, decode, encode, oneOf, text, tuple } from "../../core/codec.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  cborEnrolment,
  type Enrolment,
  enrolledMember,
  enrolment,
  MAX_ENROLMENT_BYTES,
} from "../../core/membership/enrolment.ts";
import { MAX_MEMBERS } from "../../core/membership/genesis.ts";
import { type Founder, founderData, NOTE_KEY_BYTES, readFounder } from "../../core/membership/pairing.ts";
import { MAX_PASS_BYTES } from "../../core/membership/pass.ts";
import { replaceDurably } from "../../files/durableFile.ts";

/**
 * The gateway that proved that it knows this gateway's setup code, with the key that authenticates its
 * messages.
 */
export type OwnFounder = Founder & { readonly key: Uint8Array };

/** A neighbour that this gateway has confirmed. */
export type Home = {
  /** The enrolment that the neighbour signed for this street. */
  readonly enrolment: Enrolment;
  readonly key: Uint8Array;
  /** The neighbour's last known address. */
  readonly host: string;
  readonly port: number;
  readonly hasGenesis: boolean;
};

const DIRECTORY = "founding";
const FOUNDER_FILE = "founder.cbor";
const HOME_FILE = /^home-meter1[a-z0-9]+\.cbor$/;
const MAX_FILE_BYTES = MAX_ENROLMENT_BYTES + MAX_PASS_BYTES + 512;

/** Returns the founder that confirmed this gateway, or null if there is none. */
export function readOwnFounder(dataDirectory: string): Promise<OwnFounder | null> {
  return readStored(join(dataDirectory, DIRECTORY, FOUNDER_FILE), (value) => {
    const [data, key] = tuple(bytes(1, 256), bytes(NOTE_KEY_BYTES))(value);
    const founder = readFounder(data);
    return founder.kind === "accept" ? { ...founder.value, key } : null;
  });
}

/** Durably stores the founder that confirmed this gateway. */
export async function keepOwnFounder(dataDirectory: string, founder: OwnFounder): Promise<void> {
  const directory = await made(dataDirectory);
  await replaceDurably(join(directory, FOUNDER_FILE), encode([founderData(founder), founder.key]));
}

/** Returns the neighbours that this gateway has confirmed, sorted by name. */
export async function readHomes(dataDirectory: string): Promise<readonly Home[]> {
  const directory = join(dataDirectory, DIRECTORY);
  const names = await readdir(directory).catch(() => []);
  const files = names.filter((name) => HOME_FILE.test(name)).slice(0, MAX_MEMBERS);
  const homes = await Promise.all(files.map((name) => readStored(join(directory, name), homeDecoder)));
  return homes
    .filter((home) => home !== null)
    .sort((one, other) => (one.enrolment.body.name < other.enrolment.body.name ? -1 : 1));
}

/** Durably stores a new or changed home on the founding gateway. */
export async function keepHome(dataDirectory: string, home: Home): Promise<void> {
  const directory = await made(dataDirectory);
  const { enrolment: enrolled, key, host, port, hasGenesis } = home;
  const file = homeFile(enrolledMember(enrolled.body));
  await replaceDurably(join(directory, file), encode([cborEnrolment(enrolled), key, host, port, hasGenesis]));
}

/** Removes a confirmed home from the founding gateway. */
export async function forgetHome(dataDirectory: string, member: MemberId): Promise<void> {
  await rm(join(dataDirectory, DIRECTORY, homeFile(member)), { force: true });
}

/** Deletes all founding state, so that the gateway can start again. */
export async function forgetFounding(dataDirectory: string): Promise<void> {
  await rm(join(dataDirectory, DIRECTORY), { recursive: true, force: true });
}

/**
 * Deletes the record of the founder that confirmed this gateway. It is called when this gateway starts to
 * found a street itself.
 */
export async function forgetOwnFounder(dataDirectory: string): Promise<void> {
  await rm(join(dataDirectory, DIRECTORY, FOUNDER_FILE), { force: true });
}

/** Returns the path of a file or folder in the `founding` directory. */
export function foundingPath(dataDirectory: string, name: string): string {
  return join(dataDirectory, DIRECTORY, name);
}

const homeDecoder: Decoder<Home> = (value) => {
  const fields = tuple(
    enrolment,
    bytes(NOTE_KEY_BYTES),
    text(64),
    count(65_535),
    oneOf([true, false]),
  )(value);
  const [enrolled, key, host, port, hasGenesis] = fields;
  return { enrolment: enrolled, key, host, port, hasGenesis };
};

function homeFile(member: MemberId): string {
  return `home-${member}.cbor`;
}

/**
 * Reads and decodes a stored file. An unreadable file is treated as missing, so the user is asked for the
 * setup code again.
 */
export async function readStored<T>(path: string, decoder: Decoder<T | null>): Promise<T | null> {
  const stored = await readFile(path).catch(() => null);
  if (stored === null) return null;
  const read = decode(Uint8Array.from(stored), decoder, MAX_FILE_BYTES);
  return read.kind === "accept" ? read.value : null;
}

async function made(dataDirectory: string): Promise<string> {
  const directory = join(dataDirectory, DIRECTORY);
  await mkdir(directory, { mode: 0o700, recursive: true });
  return directory;
}
