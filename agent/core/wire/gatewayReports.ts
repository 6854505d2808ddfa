/**
 * The signed reports in which a gateway tells its street its release, and what stops it from voting. They are never
 * stored.
 *
 * @source docs/reference/protocol/gateway-reports.md
 */
import { bytes, type Cbor, count, decode, encode, list, nullable, text, tuple } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { MAX_MEMBERS } from "../membership/genesis.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";

export type GatewayState = {
  readonly release: string;
  /** The error code of its worst voting blocker, or null if it has none. */
  readonly blocker: string | null;
};
/** The report with the highest counter applies. */
export type GatewayClaim = GatewayState & { readonly member: MemberId; readonly counter: number };
export type GatewayReport = GatewayClaim & { readonly signature: Uint8Array };

/** A report has at most 180 bytes, and a usual one about 100. */
export const MAX_GATEWAY_REPORTS_BYTES = 65_536;
export const MAX_GATEWAY_COUNTER = 2 ** 31;

/** Both texts are shown to people, so they are short, and have no space, markup or control character. */
const MAX_CHARACTERS = 40;
const RELEASE = /^[\w.+~-]+$/;
const ERROR_CODE = /^[A-Z][A-Z\d_]*$/;

/** Returns a state that the neighbours can decode, because they would refuse a whole list for one invalid report. */
export function reportableState({ release, blocker }: GatewayState): GatewayState {
  const orUnknown = (value: string, pattern: RegExp, unknown: string) =>
    value.length <= MAX_CHARACTERS && pattern.test(value) ? value : unknown;
  return {
    release: orUnknown(release, RELEASE, "unknown"),
    blocker: blocker === null ? null : orUnknown(blocker, ERROR_CODE, "VOTE_REFUSED"),
  };
}

/** Encodes reports in the order of their member ids, so that equal sets have equal bytes. */
export function encodeGatewayReports(reports: Iterable<GatewayReport>): Uint8Array {
  const sorted = [...reports].sort((one, other) => (one.member < other.member ? -1 : 1));
  return encode(sorted.map((report) => [...cborClaim(report), report.signature]));
}

/** Decodes untrusted reports, without verifying them. */
export function readGatewayReports(received: Uint8Array): Verdict<readonly GatewayReport[]> {
  return decode(received, list(reportDecoder, MAX_MEMBERS), MAX_GATEWAY_REPORTS_BYTES);
}

/**
 * Returns the bytes that a gateway signs with its ledger key.
 *
 * @param chainId the chain id of the street's first epoch, so that reports also travel during a recovery
 */
export function gatewayReportSignBytes(claim: GatewayClaim, chainId: Hash): Uint8Array {
  const domain = { type: "gateway-report", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(cborClaim(claim))));
}

/** Checks a report's signature. */
export function validateGatewayReport(
  report: GatewayReport,
  signer: { readonly publicKey: Uint8Array; readonly chainId: Hash },
  verify: Verify,
): Verdict<GatewayReport, "GATEWAY_REPORT_FORGED"> {
  // [REJECT] An honest gateway checks the signature before it passes a report on.
  return verify(signer.publicKey, gatewayReportSignBytes(report, signer.chainId), report.signature)
    ? accept(report)
    : reject("GATEWAY_REPORT_FORGED", report.member);
}

function cborClaim({ member, counter, release, blocker }: GatewayClaim): readonly Cbor[] {
  return [memberIdBytes(member), counter, release, blocker];
}

function reportDecoder(value: unknown): GatewayReport {
  const [member, counter, release, blocker, signature] = tuple(
    memberDecoder,
    count(MAX_GATEWAY_COUNTER),
    text(MAX_CHARACTERS, RELEASE),
    nullable(text(MAX_CHARACTERS, ERROR_CODE)),
    bytes(SIGNATURE_BYTES),
  )(value);
  return { member, counter, release, blocker, signature };
}
