/**
 * Verifies a statement line in the browser, from the signed bytes and with the ledger's own code. This module
 * is loaded on demand. Both the public keys and this code come from the gateway, so it detects damage and
 * mistakes, but not a gateway that was replaced.
 */
import type { LineView, ProofView } from "../../api/household/accounts.ts";
import { lateFigures } from "../../app/statements/lateFacts.ts";
import { type LineFacts, lineFacts, lineFigures, metersOf } from "../../app/statements/lineFacts.ts";
import { fromHex } from "../../core/bytes.ts";
import { verifyCommitCertificate } from "../../core/consensus/certificate.ts";
import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { type BlockHeader, blockHash } from "../../core/ledger/blocks/block.ts";
import { isInclusionProofValid, readInclusionProof } from "../../core/ledger/reports/inclusionProof.ts";
import { parseLineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import { tradedEnergy } from "../../core/ledger/settlement/correction.ts";
import { memberIdOf } from "../../core/membership/address.ts";
import { recomputedEnergy } from "../../core/metering/energy.ts";
import { framesHashOf } from "../../core/metering/intervalContent.ts";
import { type Reading, readingSignBytes } from "../../core/metering/reading.ts";
import { verifySignature } from "../../core/signature.ts";
import { wh } from "../../core/units.ts";

/**
 * The result of each check. It is null if the check does not apply to the line, or if its data is no longer
 * stored.
 */
export type Checks = Readonly<
  Record<"sum" | "meter" | "frames" | "signature" | "entry" | "votes", boolean | null>
>;
export type Checked = { readonly checks: Checks; readonly isTampered: boolean };

const UNREADABLE: Checks = {
  sum: null,
  meter: null,
  frames: null,
  signature: null,
  entry: false,
  votes: null,
};

/**
 * Runs every check on a line's proof.
 *
 * @param isTampered adds 1 Wh to a register first, to demonstrate that verification can fail
 */
export function checkLine(proof: ProofView, isTampered = false): Checks {
  const keys = new Map(proof.publicKeys.map(fromHex).map((key) => [memberIdOf(key), key]));
  const read = readInclusionProof(fromHex(proof.excerpt));
  const ref = parseLineRef(proof.line.reference);
  const facts =
    read.kind === "accept" && ref !== null ? lineFacts(read.value, new Set(keys.keys()), ref) : null;
  if (read.kind !== "accept" || facts === null) return UNREADABLE;
  const { header } = read.value.block;
  const { signed } = facts;
  const reading = signed && (isTampered ? tampered(signed.reading) : signed.reading);
  const measured = reading?.content.kind === "measured" ? reading.content : null;
  const key = (reading && keys.get(reading.member)) ?? new Uint8Array();
  return {
    sum: facts.isPricedRight,
    meter: reading && followsFromCounters(reading, facts, proof.meters),
    frames: measured && proof.frames && framesHashOf(proof.frames.map(fromHex)) === measured.framesHash,
    signature:
      signed &&
      reading &&
      verifySignature(key, readingSignBytes(reading, header.chainId, header.epoch), signed.signature),
    entry: isInclusionProofValid(read.value) && isShownRight(proof.line, facts),
    votes: proof.votes && isCertified(header, proof.votes),
  };
}

/** Checks that the figures on the screen are those of the ledger's entry. */
function isShownRight(shown: LineView, { line, late }: LineFacts): boolean {
  if (!isSame(shown, { ...shown, ...lineFigures(line) })) return false;
  if (shown.late === undefined) return true;
  return late !== null && isSame(shown.late, { ...shown.late, ...lateFigures(late) });
}

/**
 * Checks that the registers account for the line's energy. Returns null for a correction, which also depends
 * on adjacent readings that are not in the proof.
 */
function followsFromCounters(
  reading: Reading,
  { line, adjustment, meterDifferenceShare }: LineFacts,
  shown: ProofView["meters"],
): boolean | null {
  if (!isSame(shown, metersOf(reading, shown))) return false;
  const { content } = reading;
  const { section } = line.ref;
  if (content.kind !== "measured" || (section !== SECTIONS.trade && section !== SECTIONS.residual))
    return null;
  const registers = shown.map(({ role, startWh, endWh }) => ({
    role,
    start: startWh.map(whOf),
    end: endWh.map(whOf),
  }));
  const { generated, consumed } = recomputedEnergy(registers, content);
  const traded = tradedEnergy({ generated, consumed }, adjustment);
  const position = traded.generated - traded.consumed - meterDifferenceShare;
  return (
    generated - consumed === content.position &&
    (line.given > 0n ? line.given <= position : line.received <= -position)
  );
}

function isCertified(header: BlockHeader, votes: NonNullable<ProofView["votes"]>): boolean {
  const voters = votes.voters.map(fromHex).map((publicKey) => ({ id: memberIdOf(publicKey), publicKey }));
  const read = decodeCommitCertificate(fromHex(votes.certificate), header.height, voters);
  if (read.kind !== "accept" || read.value.blockHash !== blockHash(header)) return false;
  const { chainId, epoch } = header;
  return (
    verifyCommitCertificate(read.value, { voters, chainId, epoch, verify: verifySignature }).kind === "accept"
  );
}

function tampered(reading: Reading): Reading {
  const { content } = reading;
  if (content.kind === "missing") return reading;
  const meters = content.meters.map((meter, at) => ({
    ...meter,
    end: meter.end.map((value, register) => wh(at + register === 0 ? value + 1n : value)),
  }));
  return { ...reading, content: { ...content, meters } };
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function whOf(value: number) {
  return wh(BigInt(value));
}
