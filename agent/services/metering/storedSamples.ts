/**
 * Passes a home's undated samples from one run of the agent to the next, unless they no longer apply.
 *
 * @source docs/reference/clock.md, "Metering without a trusted clock"
 */
import { Turns } from "../../base/turns.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { LoadedSamples, StoredSamples, UndatedSampleStore } from "../../ports/undatedSampleStore.ts";
import type { MeteredMeter } from "./meterReader.ts";

/** The samples of earlier runs, and the place for those of this one. A failed change is only logged. */
export type OwnStoredSamples = {
  /** Returns the batches of earlier runs once, and after that none. */
  readonly take: () => readonly LoadedSamples[];
  readonly add: (samples: Omit<StoredSamples, "key">) => Promise<void>;
  readonly clear: () => Promise<void>;
};

/** The dependencies of {@link openStoredSamples}. */
export type StoredSamplesModules = {
  readonly self: MemberId;
  readonly meters: readonly MeteredMeter[];
  readonly outbox: Pick<Outbox, "nextSequence">;
  readonly logger: Logger;
};

/** Loads the stored samples, and deletes them if they cannot be used. Call this before anything is signed. */
export async function openStoredSamples(
  store: UndatedSampleStore,
  { self, meters, outbox, logger }: StoredSamplesModules,
): Promise<OwnStoredSamples> {
  // Samples apply only to the meters from which they were read. A reading that was signed since they were stored may
  // state one of their intervals, and a second one would be evidence against the home.
  const sources = meters.map(({ role, definition, port, unitId, serial, invert }) => [
    role,
    definition,
    port,
    unitId,
    serial,
    invert === true,
  ]);
  const key = () => JSON.stringify([self, sources, outbox.nextSequence()]);

  const turns = new Turns();
  const change = (act: () => Promise<void>) =>
    turns.take(act).catch((error: unknown) => logger.error("meter.samples-not-kept", error));
  const clear = () => change(() => store.clear());
  const add: OwnStoredSamples["add"] = (samples) => {
    const batch = { ...samples, key: key() };
    return change(() => store.add(batch));
  };

  const usable = (await store.load()).filter((loaded) => loaded.key === key());
  if (usable.length === 0) await clear();
  return { take: () => usable.splice(0), add, clear };
}
