/** Keeps and reads the evidence of a fork: two runs of headers that contradict each other, each with a certificate. */
import { bytes, decode, encode, list, tuple } from "../../core/codec.ts";
import { hashBytes } from "../../core/hash.ts";
import { type BlockHeader, blockHash, cborHeader, headerDecoder } from "../../core/ledger/blocks/block.ts";
import { MAX_UPLOAD_BLOCKS } from "../../core/region/upload.ts";
import type { Queries } from "../database/database.ts";
import type { CertifiedHeaders, Fork } from "../streets/streetsApi.ts";
import type { Conflict } from "./compareChain.ts";

/** The findings that are kept for a street, of up to 250 kB each. The first ones stay. */
const MAX_FINDINGS = 16;

/** A conflict, with the certified blocks that prove the other branch. */
export type Finding = Conflict & {
  readonly sender: string;
  readonly foundAtMs: number;
  readonly otherProof: Uint8Array;
};

type Row = {
  readonly found_at: Date;
  readonly height: number;
  readonly sender: string;
  readonly stored_hash: string | null;
  readonly stored_proof: Uint8Array | null;
  readonly other_hash: string;
  readonly other_proof: Uint8Array;
};

/** Encodes consecutive headers with the certificate of the last one. */
export function encodeProof(headers: readonly BlockHeader[], certificate: Uint8Array): Uint8Array {
  return encode([headers.map(cborHeader), certificate]);
}

/** Stores a finding together with the proof of the street's head. */
export async function storeFinding(queries: Queries, streetId: number, finding: Finding): Promise<void> {
  const { foundAtMs, height, sender, storedHash, otherHash, otherProof } = finding;
  const [held] = await queries.query<{ proof: Uint8Array | null; findings: number }>(
    `select head_proof as proof, (select count(*) from street_fork where street_id = $1) as findings
     from street where street_id = $1`,
    [streetId],
  );
  if (held === undefined || held.findings >= MAX_FINDINGS) return;
  await queries.query(
    `insert into street_fork (street_id, found_at, height, sender, stored_hash, stored_proof, other_hash, other_proof)
     values ($1, $2, $3, $4, $5, $6, $7, $8) on conflict do nothing`,
    [
      ...[streetId, new Date(foundAtMs), height, sender, storedHash && hashBytes(storedHash)],
      ...[held.proof, hashBytes(otherHash), otherProof],
    ],
  );
}

/** Returns a street's findings, oldest first. */
export async function forksOf(queries: Queries, streetId: number): Promise<readonly Fork[]> {
  const rows = await queries.query<Row>(
    `select found_at, height, sender, encode(stored_hash, 'hex') as stored_hash, stored_proof,
       encode(other_hash, 'hex') as other_hash, other_proof
     from street_fork where street_id = $1 order by found_at, height desc`,
    [streetId],
  );
  return rows.map((row) => ({
    foundAt: row.found_at.toISOString(),
    height: row.height,
    sender: row.sender,
    storedHash: row.stored_hash,
    otherHash: row.other_hash,
    stored: row.stored_proof && viewOf(row.stored_proof),
    other: viewOf(row.other_proof),
  }));
}

function viewOf(proof: Uint8Array): CertifiedHeaders {
  const decoder = tuple(list(headerDecoder, MAX_UPLOAD_BLOCKS), bytes(0, proof.length));
  const read = decode(new Uint8Array(proof), decoder, proof.length);
  if (read.kind !== "accept") throw new RangeError(`a stored proof is damaged: ${read.code}`);
  const [headers, certificate] = read.value;
  return {
    blocks: headers.map((header) => ({
      height: header.height,
      hash: blockHash(header),
      parentHash: header.parentHash,
      header: Buffer.from(encode(cborHeader(header))).toString("base64"),
    })),
    certificate: Buffer.from(certificate).toString("base64"),
  };
}
