/**
 * The signed reports in which gateways pass on when their meters counted wrongly. They are never stored in blocks.
 *
 * @source docs/reference/protocol/mismatch-reports.md
 */
import {
  bytes,
  type Cbor,
  count,
  decode,
  encode,
  list,
  nullable,
  oneOf,
  shape,
  text,
  tuple,
} from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { MEMBER_NAME } from "../membership/enrolment.ts";
import { MAX_MEMBERS } from "../membership/genesis.ts";
import { MAX_METERS, METER_ROLES } from "../membership/meterRoles.ts";
import {
  endedBy,
  MAX_FACTOR_PPM,
  MAX_MISMATCH_PERIODS,
  type MismatchPeriod,
  periodKey,
} from "../metering/mismatchPeriods.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";

/** The periods of one gateway's meters. */
export type MemberMismatches = { readonly member: MemberId; readonly periods: readonly MismatchPeriod[] };
/** The report with the highest counter applies. */
export type MismatchClaim = MemberMismatches & { readonly counter: number };
export type MismatchReport = MismatchClaim & { readonly signature: Uint8Array };

/** What a gateway keeps on disk. `former` has the periods that are in no report any more, and is not passed on. */
export type KeptReports = {
  readonly reports: readonly MismatchReport[];
  readonly former: readonly MemberMismatches[];
};

/** A full report has at most 11 kB, and a household's usual one about 130 bytes. */
export const MAX_MISMATCH_REPORTS_BYTES = 1_048_576;
export const MAX_KEPT_REPORTS_BYTES = 4 * MAX_MISMATCH_REPORTS_BYTES;
export const MAX_MISMATCH_COUNTER = 2 ** 31;

/** A counter has at most one jump in two intervals, so this lasts for 42 days of quarter hours in the worst case. */
const MAX_FORMER_PERIODS = 2_048;

const CAUSES = ["scale", "direction", "exchanged"] as const satisfies readonly MismatchPeriod["cause"][];
const periodsDecoder = list(periodDecoder, MAX_MISMATCH_PERIODS);

/** Encodes reports in the order of their member ids, so that equal sets have equal bytes. */
export function encodeMismatchReports(reports: Iterable<MismatchReport>): Uint8Array {
  return encode(cborReports(reports));
}

/** Decodes untrusted reports, without verifying them. */
export function readMismatchReports(received: Uint8Array): Verdict<readonly MismatchReport[]> {
  return decode(received, list(reportDecoder, MAX_MEMBERS), MAX_MISMATCH_REPORTS_BYTES);
}

/**
 * Returns the bytes that a gateway signs with its ledger key.
 *
 * @param chainId the chain id of the street's first epoch, so that reports outlast a recovery
 */
export function mismatchSignBytes(claim: MismatchClaim, chainId: Hash): Uint8Array {
  const domain = { type: "mismatch-report", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(cborClaim(claim))));
}

/** Checks a report's signature. */
export function validateMismatchReport(
  report: MismatchReport,
  signer: { readonly publicKey: Uint8Array; readonly chainId: Hash },
  verify: Verify,
): Verdict<MismatchReport, "MISMATCH_REPORT_FORGED"> {
  // [REJECT] An honest gateway checks the signature before it passes a report on.
  return verify(signer.publicKey, mismatchSignBytes(report, signer.chainId), report.signature)
    ? accept(report)
    : reject("MISMATCH_REPORT_FORGED", report.member);
}

/**
 * Replaces the kept reports. A bill may still need a period that they no longer have, because a report was full or its
 * member has left. Such a period is kept, and ends by `interval`.
 */
export function withReports(
  before: KeptReports,
  reports: readonly MismatchReport[],
  interval: number,
): KeptReports {
  const known = Map.groupBy([...before.former, ...before.reports], ({ member }) => member);
  const former = [...known].flatMap(([member, lists]) => {
    const report = reports.find((one) => one.member === member);
    const reported = new Set(report?.periods.map(periodKey));
    const dropped = lists
      .flatMap(({ periods }) => periods.filter((one) => !reported.has(periodKey(one))))
      .slice(-MAX_FORMER_PERIODS)
      // A present member's period has ended at an unknown time, so no amount may be proposed for it.
      .map((one) =>
        endedBy(report && one.to === null ? { ...one, cause: "scale", factorPpm: 0 } : one, interval),
      );

    // Earlier releases read the file only if no list is longer than a report.
    const parts = Map.groupBy(dropped, (_, at) => Math.floor(at / MAX_MISMATCH_PERIODS));
    return [...parts.values()].map((periods) => ({ member, periods }));
  });
  return { reports, former: former.slice(-MAX_MEMBERS) };
}

export function encodeKeptReports({ reports, former }: KeptReports): Uint8Array {
  return encode([
    cborReports(reports),
    former.map(({ member, periods }) => [memberIdBytes(member), periods.map(cborPeriod)]),
  ]);
}

/** Decodes the stored reports, or returns null if they are damaged. */
export function readKeptReports(stored: Uint8Array): KeptReports | null {
  const decoder = tuple(
    list(reportDecoder, MAX_MEMBERS),
    list(tuple(memberDecoder, periodsDecoder), MAX_MEMBERS),
  );
  const read = decode(stored, decoder, MAX_KEPT_REPORTS_BYTES);
  if (read.kind !== "accept") return null;
  const [reports, former] = read.value;
  return { reports, former: former.map(([member, periods]) => ({ member, periods })) };
}

/** Returns true if two lists of periods have the same encoding. */
export function areSamePeriods(one: readonly MismatchPeriod[], other: readonly MismatchPeriod[]): boolean {
  return JSON.stringify(one.map(cborPeriod)) === JSON.stringify(other.map(cborPeriod));
}

function cborReports(reports: Iterable<MismatchReport>): Cbor {
  const sorted = [...reports].sort((one, other) => (one.member < other.member ? -1 : 1));
  return sorted.map((report) => [...cborClaim(report), report.signature]);
}

function cborClaim({ member, counter, periods }: MismatchClaim): readonly Cbor[] {
  return [memberIdBytes(member), counter, periods.map(cborPeriod)];
}

function cborPeriod({ point, meter, role, cause, factorPpm, from, to }: MismatchPeriod): Cbor {
  return [point, meter, role, cause, factorPpm, from, to];
}

function reportDecoder(value: unknown): MismatchReport {
  const [member, counter, periods, signature] = tuple(
    memberDecoder,
    count(MAX_MISMATCH_COUNTER),
    periodsDecoder,
    bytes(SIGNATURE_BYTES),
  )(value);
  return { member, counter, periods, signature };
}

function periodDecoder(value: unknown): MismatchPeriod {
  const [point, meter, role, cause, factorPpm, from, to] = tuple(
    nullable(text(32, MEMBER_NAME)),
    count(MAX_METERS - 1),
    oneOf(METER_ROLES),
    oneOf(CAUSES),
    count(MAX_FACTOR_PPM),
    count(),
    nullable(count()),
  )(value);
  if (to !== null && to <= from) throw shape("an end after the start", to);
  return { point, meter, role, cause, factorPpm, from, to };
}
