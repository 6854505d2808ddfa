/**
 * A gateway's own readings, as stored in its file. Readings from an ended epoch are signed again for the current one,
 * without changing the file.
 */
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../../agent/core/ledger/state/memberState.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { encodeReading, type SignedReading } from "../../../agent/core/metering/reading.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Logger } from "../../../agent/ports/logger.ts";
import type { OutboxEntry } from "../../../agent/ports/outbox.ts";
import { LostReadings } from "../../../agent/services/metering/lostReadings.ts";
import { withoutMisdated } from "../../../agent/services/metering/misdated.ts";
import { readingToSign } from "../../../agent/services/pools/outboxInEpoch.ts";
import type { SimFile } from "./disk.ts";
import type { SimLedger } from "./simLedger.ts";
import type { SimMember } from "./street.ts";

/** The log of a simulated gateway. */
export const SILENT: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/**
 * Creates the tracker of a gateway's lost readings. It does not wait for peers, and handles their copies when they
 * arrive.
 */
export function simHeard(outbox: SimOutbox, ledger: SimLedger, clock: Clock): LostReadings {
  const last = () => Math.max(0, ...outbox.records.map(({ reading }) => reading.sequence));
  return new LostReadings({
    outbox: { pending: () => outbox.pending, nextSequence: () => last() + 1, lastRelease: () => null },
    state: () => ledger.state,
    hasOthers: () => false,
    isAmnesiac: () => false,
    clock,
    logger: SILENT,
  });
}

/** The outbox between a start and the next power cut. */
export class SimOutbox {
  readonly #file: SimFile<SignedReading>;
  readonly #context: LedgerContext;
  readonly #member: SimMember;
  readonly #again = new Map<SignedReading, SignedReading>();

  constructor(file: SimFile<SignedReading>, context: LedgerContext, member: SimMember) {
    this.#file = file;
    this.#context = context;
    this.#member = member;
    if (context.epochs.length > 1) for (const signed of file.read().records) this.#signAgain(signed);
  }

  /** All signed readings. */
  get records(): readonly SignedReading[] {
    return this.#file.read().records.map((signed) => this.#again.get(signed) ?? signed);
  }

  /** The durable readings, which may leave the gateway. */
  get acknowledged(): readonly SignedReading[] {
    return this.#file.acknowledged().map((signed) => this.#again.get(signed) ?? signed);
  }

  /** All signed readings, in the form that the production outbox provides. */
  get pending(): readonly OutboxEntry[] {
    return this.records.map((signed) => ({
      sequence: signed.reading.sequence,
      bytes: encodeReading(signed),
    }));
  }

  /** Returns the readings that the production code offers, which excludes those misdated by a fast clock. */
  offered({ members }: LedgerState, readings = this.acknowledged): readonly SignedReading[] {
    const settled = members.get(this.#member.id) ?? NEW_MEMBER;
    return withoutMisdated(readings, settled);
  }

  append(signed: SignedReading): void {
    this.#file.append(signed);
  }

  sync(): void {
    this.#file.sync();
  }

  #signAgain(signed: SignedReading): void {
    const { enrolment, sign } = this.#member;
    const { roster, voters } = this.#context;
    const { publicKey } = enrolment.body;
    const message = readingToSign(signed, { publicKey, roster, verify: voters.verify });
    if (message !== null) this.#again.set(signed, { ...signed, signature: sign(message) });
  }
}
