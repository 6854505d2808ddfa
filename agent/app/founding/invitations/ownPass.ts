/**
 * Keeps an invited home's own pass in `founding/pass.cbor`, and presents it to relays that do not know the home.
 *
 * @source docs/reference/protocol/invitations.md, "A member's pass"
 */
import { onChangeTick, onTick } from "../../../base/ticks.ts";
import { decode } from "../../../core/codec.ts";
import { chainIdOf, type GenesisBody } from "../../../core/membership/genesis.ts";
import { cborPass, isPassOf, MAX_PASS_BYTES, type Pass, passDecoder } from "../../../core/membership/pass.ts";
import type { Verify } from "../../../core/signature.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { PassChannel } from "../../../ports/invitations.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { Transport } from "../../../ports/transport.ts";
import { foundingPath, readStored } from "../foundingFiles.ts";
import { keep } from "./invitationFiles.ts";

/** The gateway that a pass must name, and the street whose GridAdmin must have signed it. */
export type PassHolder = {
  readonly dataDirectory: string;
  readonly peerId: string;
  readonly genesis: GenesisBody;
  readonly verify: Verify;
};

/** The dependencies of {@link OwnPass}. */
export type OwnPassModules = PassHolder & {
  readonly transport: Pick<Transport, "peers" | "relays">;
  readonly channel: PassChannel;
  readonly clock: Pick<Clock, "monotonicMs" | "after">;
  readonly logger: Logger;
};

const PASS_FILE = "pass.cbor";
/** A relay that knows this gateway has granted a reservation by the first check. */
export const CHECK_MS = 5_000;
/** The time until a relay that could not be reached is tried again. */
export const UNREACHABLE_MS = 30_000;
/** The time until a relay that has responded is tried again. Each attempt uses the daily limit of the street's readers. */
export const RESPONDED_MS = 1_800_000;

/** Stores an untrusted response if it is this gateway's own pass, and returns that pass. Otherwise it returns null. */
export async function keepOwnPass(holder: PassHolder, response: Uint8Array | null): Promise<Pass | null> {
  const read = decode(response ?? new Uint8Array(), passDecoder, MAX_PASS_BYTES);
  if (read.kind !== "accept" || !isOwn(holder, read.value)) return null;

  await keep(foundingPath(holder.dataDirectory, PASS_FILE), cborPass(read.value));
  return read.value;
}

/** Fetches the pass if this gateway lacks it, and presents it to each relay that grants no reservation. */
export class OwnPass {
  readonly #modules: OwnPassModules;
  #pass: Pass | null = null;
  /** The connected neighbours that have been asked for the pass. */
  #asked: ReadonlySet<string> = new Set();
  /** When each relay may be tried again, by its address. */
  readonly #dueAtMs = new Map<string, number>();
  #checked: Promise<void> = Promise.resolve();
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(modules: OwnPassModules) {
    this.#modules = modules;
  }

  async start(): Promise<void> {
    const stored = await readStored(foundingPath(this.#modules.dataDirectory, PASS_FILE), passDecoder);
    this.#pass = stored !== null && isOwn(this.#modules, stored) ? stored : null;
    this.#schedule();
  }

  /** Resolves once no check is running. */
  settled(): Promise<void> {
    return this.#checked;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.settled();
  }

  #schedule(): void {
    const { transport, clock, logger } = this.#modules;
    const hasRelays = (transport.relays?.() ?? []).length > 0;
    if (this.#isStopped || (this.#pass !== null && !hasRelays)) return;

    this.#cancel = (hasRelays ? onTick : onChangeTick)(clock, CHECK_MS, () => {
      this.#checked = (this.#pass === null ? this.#fetch() : this.#present(this.#pass))
        .catch((error: unknown) => logger.error("pass.check-failed", error))
        .then(() => this.#schedule());
    });
  }

  /** Asks each neighbour once for each connection, because an inviter that is updated connects again. */
  async #fetch(): Promise<void> {
    const { transport, channel, logger } = this.#modules;
    const connected = transport.peers().flatMap((peer) => (peer.connected ? peer.peerId : []));
    const unasked = connected.filter((peerId) => !this.#asked.has(peerId));
    this.#asked = new Set(connected);

    for (const response of await Promise.all(unasked.map((peerId) => channel.fetch(peerId))))
      this.#pass ??= await keepOwnPass(this.#modules, response);
    if (this.#pass !== null) logger.info("pass.fetched");
  }

  async #present(pass: Pass): Promise<void> {
    const { transport, channel, clock, logger } = this.#modules;
    for (const { address, hasPlace } of transport.relays?.() ?? []) {
      // A relay that is rebuilt has forgotten the pass, and needs it again at once.
      if (hasPlace) this.#dueAtMs.delete(address);
      if (hasPlace || this.#isStopped || clock.monotonicMs() < (this.#dueAtMs.get(address) ?? 0)) continue;

      const outcome = await channel.present(address, pass);
      const pauseMs = outcome === "unreachable" ? UNREACHABLE_MS : RESPONDED_MS;
      this.#dueAtMs.set(address, clock.monotonicMs() + pauseMs);
      if (outcome !== "unreachable") logger.info("pass.presented", { relay: address, outcome });
    }
  }
}

function isOwn({ peerId, genesis, verify }: PassHolder, pass: Pass): boolean {
  const issuer = { chainId: chainIdOf(genesis), gridAdminKey: genesis.gridAdminKey };
  return pass.peerId === peerId && pass.untilSeconds === null && isPassOf(pass, issuer, verify);
}
