/** One run of a gateway: the product's metering, late readings, transactions, curtailment and dispatch. */
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../../agent/core/membership/contracts.ts";
import type { Enrolment } from "../../../../agent/core/membership/enrolment.ts";
import type { SignedReading } from "../../../../agent/core/metering/reading.ts";
import type { Clock } from "../../../../agent/ports/clock.ts";
import type { Dispatchable } from "../../../../agent/ports/dispatchable.ts";
import type { Logger } from "../../../../agent/ports/logger.ts";
import {
  CurtailmentService,
  type LimitedDevice,
  restoreLimits,
} from "../../../../agent/services/curtailment/curtailment.ts";
import { type MeterSwapModules, swapMeter } from "../../../../agent/services/duties/meterSwaps.ts";
import { onceAdmitted } from "../../../../agent/services/duties/onceAdmitted.ts";
import { DispatchService } from "../../../../agent/services/grid/dispatch.ts";
import { releaseAll } from "../../../../agent/services/grid/releaseAll.ts";
import type { CommittedBlock, LedgerService } from "../../../../agent/services/ledger/ledger.ts";
import { createMetering } from "../../../../agent/services/metering/createMetering.ts";
import { LateReadings } from "../../../../agent/services/metering/lateReadings.ts";
import type { MeteredMeter } from "../../../../agent/services/metering/meterReader.ts";
import { readingsByMember } from "../../../../agent/services/metering/ownReadings.ts";
import { memberOfKey } from "../../../../agent/services/ownMember.ts";
import { forgetEarly } from "../../../../agent/services/pools/forgetEarly.ts";
import { OwnTransactions } from "../../../../agent/services/pools/ownTransactions.ts";
import { readingPool } from "../../../../agent/services/pools/readingPool.ts";
import { transactionPool } from "../../../../agent/services/pools/transactionPool.ts";
import { memoryOutbox, type OutboxDisk } from "../../../support/fakes/memoryOutbox.ts";
import { nothingHeard } from "../../../support/fakes/nothingHeard.ts";
import { LedgerCopy } from "./ledgerCopy.ts";
import { SIGNATURE } from "./streetGenesis.ts";

/** What a gateway keeps through a restart. */
export type GatewayDisk = {
  readonly enrolment: Enrolment;
  readonly readings: OutboxDisk;
  readonly transactions: OutboxDisk;
  state: LedgerState;
};

export type RunParts = {
  readonly context: LedgerContext;
  readonly disk: GatewayDisk;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly meters: readonly MeteredMeter[];
  readonly actuators: readonly LimitedDevice[];
  readonly dispatchables: readonly Dispatchable[];
  readonly isBehind: () => boolean;
  readonly onFault: (error: unknown) => void;
};

export type GatewayRun = Awaited<ReturnType<typeof startGateway>>;

/** Starts the services in the order of `startAgent`. A crash is simulated by ending the clock's timers. */
export async function startGateway(parts: RunParts) {
  await restoreLimits(parts);
  await releaseAll(parts);
  const copy = new LedgerCopy(parts.context, parts.disk.state);
  const modules = modulesOf(parts, copy);
  const metering = createMetering(modules, modules.enrolled);
  const late = new LateReadings({ ...modules, meteringOf: () => metering });
  const own = new OwnTransactions({ ...modules, outbox: modules.transactionOutbox });
  const acting = { ...modules, own, lastSamples: () => metering.lastSamples() };
  const curtailment = new CurtailmentService(acting);
  const dispatch = parts.dispatchables.length > 0 ? new DispatchService(acting) : null;
  late.start();
  onceAdmitted(modules.ledger, modules.self, () => metering.start());
  await own.start();
  curtailment.start();
  dispatch?.start();
  const swapping: MeterSwapModules = { ...modules, metering, submit: (content) => own.submit(content) };
  return {
    own,
    readingPool: modules.readingPool,
    swapMeter: (request: Parameters<typeof swapMeter>[1]) => swapMeter(swapping, request),
    commit: async (block: CommittedBlock) => {
      parts.disk.state = block.state;
      await copy.commit(block, modules);
      modules.transactionPool.forgetSettled(block.state);
    },
    stop: async () => {
      await dispatch?.stop();
      await curtailment.stop();
      for (const service of [own, metering, late]) service.stop();
    },
  };
}

function modulesOf(parts: RunParts, copy: LedgerCopy) {
  const { context, disk, clock } = parts;
  const { publicKey } = disk.enrolment.body;
  const enrolled = memberOfKey(context, publicKey, disk.enrolment);
  const base = {
    ...parts,
    enrolled,
    self: enrolled.id,
    ledger: copy as unknown as LedgerService,
    outbox: memoryOutbox(disk.readings),
    transactionOutbox: memoryOutbox(disk.transactions),
    signer: { publicKey, sign: async () => SIGNATURE },
    releases: { own: NEWEST_PROTOCOL_VERSION },
    heard: nothingHeard(),
    frames: { keep: async () => {}, find: async () => null },
    readingPool: readingPool(() => clock.monotonicMs()),
    transactionPool: transactionPool(context, () => clock.monotonicMs()),
    publish: () => {},
  };
  const readingsOf = readingsByMember(base);
  const onReading = (signed: SignedReading) => {
    forgetEarly(base);
    base.readingPool.add(signed);
  };
  return { ...base, readingsOf, readings: readingsOf(enrolled.id), onReading };
}
