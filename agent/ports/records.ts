/** What records need from the world, on a gateway and on a reader's computer. */
import type { Hash } from "../core/hash.ts";
import type { Slip } from "../core/records/slip.ts";
import type { Span } from "../core/records/span.ts";
import type { RequestHandler } from "./transport.ts";

/** One flat directory. Each call may throw RecordsError `RECORDS_DISK`. */
export interface RecordFiles {
  names(): Promise<readonly string[]>;
  /** @returns null for one that is not there */
  read(name: string): Promise<Uint8Array | null>;
  /** After a power cut it is whole, or as it was before. */
  write(name: string, content: Uint8Array): Promise<void>;
  /** Durably; one that is not there is no failure. */
  remove(name: string): Promise<void>;
}

/** From a record's content to its block, and back. */
export interface RecordPacking {
  /** @returns null when it does not fit one block */
  pack(content: Uint8Array, key: Uint8Array, boundTo: Uint8Array): Promise<Uint8Array | null>;
  /** @returns null when it does not open */
  unpack(block: Uint8Array, key: Uint8Array, boundTo: Uint8Array): Promise<Uint8Array | null>;
}

/** Questions about records, over the links that a gateway has. */
export interface RecordLine {
  /** @returns null when no answer comes */
  ask(peerId: string, question: Uint8Array, timeoutMs: number): Promise<Uint8Array | null>;
  /** @param handler answers members and readers from now on; null refuses them */
  serve(handler: RequestHandler | null): void;
}

/** A record as it travels; the block is empty where only the slip does. */
export type CarriedRecord = { readonly slip: Slip; readonly block: Uint8Array };

/** An object store or an IPFS node of the owner's. Each call may throw RecordsError `RECORDS_STORE`. */
export interface OutsideStore {
  readonly url: string;
  put(record: CarriedRecord): Promise<void>;
  /** @returns what it has under that CID, unchecked */
  get(digest: Hash): Promise<Uint8Array>;
  remove(digest: Hash): Promise<void>;
}

/** Opened once the street has terms. */
export type RecordsWorld = {
  readonly files: RecordFiles;
  readonly packing: RecordPacking;
  readonly line: RecordLine;
  readonly outside: readonly OutsideStore[];
  /** Ends the calls to them that are under way. */
  readonly close: () => void;
  /** X25519. */
  readonly recordsSecret: Uint8Array;
  /** For own blocks and others' together. */
  readonly roomBytes: number;
  /** False where the household makes no records of its own. */
  readonly makesRecords: boolean;
  /** @returns false once the household has switched its profile off, and so wants it deleted */
  readonly isProfileWanted: () => Promise<boolean>;
  /** Deletes the profile of every day that has a second in the span. */
  readonly forgetProfile: (span: Span) => Promise<void>;
};

/** A reader's line to one gateway. */
export type DeskLine = {
  ask(question: Uint8Array): Promise<Uint8Array>;
  /** Gives this gateway up. @returns false when there is no other to try */
  takeOther(): boolean;
  end(): Promise<void>;
};

/** What the commands of a reader need. */
export interface ReaderTools {
  readonly packing: RecordPacking;
  /** @param directory of keys @returns its X25519 secret @throws SignerError */
  recordsSecret(directory: string): Promise<Uint8Array>;
  /** @param ways multiaddresses of gateways, tried in order @returns a line that throws RecordsError `RECORDS_UNREACHABLE` */
  call(chainId: Hash, ways: readonly string[]): Promise<DeskLine>;
  /** @returns a CAR file, piece by piece */
  writeCar(slips: readonly Slip[], blockOf: (slip: Slip) => Promise<Uint8Array>): AsyncIterable<Uint8Array>;
  /** @returns its records, each block checked against its slip @throws RecordsError */
  readCar(pieces: AsyncIterable<Uint8Array>): AsyncIterable<CarriedRecord>;
}
