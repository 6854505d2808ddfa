/**
 * Checks the signature of a reading from the ledger, and lists its registers and its raw frames if this
 * gateway stores them.
 */
import type { MeterProof, ReadingProof } from "../../api/printed/statement.ts";
import type { Hash } from "../../core/hash.ts";
import type { BlockHeader } from "../../core/ledger/blocks/block.ts";
import type { StreetHistory } from "../../core/ledger/reports/streetHistory.ts";
import { signingKeysOf } from "../../core/ledger/reports/streetHistory.ts";
import type { EnrolledMeter } from "../../core/membership/enrolment.ts";
import { NOT_READ } from "../../core/metering/energy.ts";
import {
  type CatchUpContent,
  type Measured,
  readingSignBytes,
  type SignedReading,
} from "../../core/metering/reading.ts";
import type { Verify } from "../../core/signature.ts";
import { keptFrames } from "../ledger/frames.ts";
import type { LedgerSource } from "../ledger/source.ts";

/** The dependencies of {@link readingProof}. */
export type ProofModules = {
  readonly source: LedgerSource;
  readonly verify: Verify;
  readonly book: StreetHistory;
  /** The name of this gateway, which stores only its own frames. */
  readonly self: string;
};

export async function readingProof(
  modules: ProofModules,
  { chainId, epoch }: Pick<BlockHeader, "chainId" | "epoch">,
  signed: SignedReading,
): Promise<ReadingProof> {
  const { reading, signature } = signed;
  const { content, member, interval, sequence, boot, time } = reading;
  const household = modules.book.households.get(member);
  const isSignatureValid =
    household !== undefined &&
    signingKeysOf(modules.book, member).some((key) =>
      modules.verify(key, readingSignBytes(reading, chainId, epoch), signature),
    );
  const isMeasured = content.kind === "measured";
  return {
    member: household?.name ?? member,
    interval,
    kind: content.kind,
    sequence,
    boot,
    time,
    isSignatureValid,
    generatedWh: isMeasured ? Number(content.generated) : null,
    consumedWh: isMeasured ? Number(content.consumed) : null,
    positionWh: isMeasured ? Number(content.position) : null,
    meters: content.kind === "missing" ? [] : metersOf(content, household?.meters ?? []),
    framesHash: isMeasured ? content.framesHash : null,
    frames: await framesOf(modules, household?.name ?? null, isMeasured ? content.framesHash : null),
  };
}

function metersOf(
  { kind, meters }: Measured | CatchUpContent,
  enrolled: readonly EnrolledMeter[],
): readonly MeterProof[] {
  return meters.map(({ meter, start, end, resolutionMilliWh }) => ({
    serial: enrolled[meter]?.serial ?? `meter ${meter}`,
    role: enrolled[meter]?.role ?? "unknown",
    fuel: enrolled[meter]?.fuel ?? null,
    startWh: start.map(Number),
    endWh: end.map(Number),
    isUnread: kind === "measured" && resolutionMilliWh === NOT_READ,
  }));
}

async function framesOf(
  { source, self }: ProofModules,
  owner: string | null,
  framesHash: Hash | null,
): Promise<ReadingProof["frames"]> {
  if (framesHash === null) return { verdict: "none", kept: [] };
  if (owner !== self) return { verdict: "kept-by-its-gateway", kept: [] };
  const found = await keptFrames(source, framesHash);
  if (found === null) return { verdict: "not-kept", kept: [] };
  return { verdict: found.equal ? "equal" : "differ", kept: found.frames };
}
