/**
 * Passes the street's display name on to the neighbours. A gateway that knows the name tells each neighbour once
 * for each connection, and a gateway that does not know it keeps the first valid one.
 *
 * @source docs/reference/protocol/display-names.md, "The street's name"
 */

import { onChangeTick } from "../../base/ticks.ts";
import { streetNameOf } from "../../core/membership/displayName.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { StreetNameStore } from "../../ports/displayNameStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Transport } from "../../ports/transport.ts";

/** The dependencies of {@link StreetNameSharing}. */
export type StreetNameModules = {
  readonly microgridId: string;
  readonly streetNameStore?: StreetNameStore | undefined;
  readonly transport: Pick<Transport, "peers" | "streetNameChannel">;
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly logger: Pick<Logger, "warn">;
};

const CHECK_MS = 5_000;
const RECEIVED = Uint8Array.of(1);
const LIMITS = { timeoutMs: 10_000, maxAnswerBytes: RECEIVED.length } as const;
/** A neighbour whose requests fail is told only this often for each connection. */
const MAX_ATTEMPTS = 3;

/** Keeps the street's display name. Its failures never stop the agent. */
export class StreetNameSharing {
  readonly #modules: StreetNameModules;
  /** The attempts that are left for each connected neighbour. */
  readonly #attempts = new Map<string, number>();
  #name: string | null = null;
  #isStopped = true;
  #cancel: Cancel = () => {};
  #saving: Promise<void> = Promise.resolve();

  constructor(modules: StreetNameModules) {
    this.#modules = modules;
  }

  /** The name as it was typed, or null if this gateway does not know it. */
  get name(): string | null {
    return this.#name;
  }

  start(): void {
    const { streetNameStore: store, transport, microgridId } = this.#modules;
    if (store === undefined) return;
    this.#isStopped = false;
    this.#name = store.read(microgridId);
    transport.streetNameChannel?.serve(({ bytes }) => this.#receive(store, bytes));
    this.#wake(store);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#saving;
  }

  #wake(store: StreetNameStore): void {
    if (this.#isStopped) return;
    this.#cancel = onChangeTick(this.#modules.clock, CHECK_MS, () => {
      this.#tell(store)
        .catch((error: unknown) => this.#warn(error))
        .finally(() => this.#wake(store));
    });
  }

  async #tell(store: StreetNameStore): Promise<void> {
    const { transport, microgridId } = this.#modules;
    this.#name = store.read(microgridId) ?? this.#name;
    const channel = transport.streetNameChannel;
    if (this.#name === null || channel === undefined) return;
    const bytes = new TextEncoder().encode(this.#name);
    const connected = transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
    for (const peerId of this.#attempts.keys())
      if (!connected.includes(peerId)) this.#attempts.delete(peerId);
    for (const peerId of connected) {
      const left = this.#attempts.get(peerId) ?? MAX_ATTEMPTS;
      if (left === 0 || this.#isStopped) continue;
      const answer = await channel.ask(peerId, bytes, LIMITS).catch(() => null);
      this.#attempts.set(peerId, answer === null ? left - 1 : 0);
    }
  }

  async #receive(store: StreetNameStore, bytes: Uint8Array): Promise<Uint8Array | null> {
    const name = streetNameOf(bytes, this.#modules.microgridId);
    if (name === null || this.#isStopped) return null;
    if (this.#name === null) {
      this.#name = name;
      this.#saving = store.keep(name).catch((error: unknown) => this.#warn(error));
    }
    await this.#saving;
    return RECEIVED;
  }

  #warn(error: unknown): void {
    if (!this.#isStopped) this.#modules.logger.warn("display-names.failed", { reason: String(error) });
  }
}
