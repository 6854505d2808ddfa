/**
 * A LAN between simulated boards, on which every frame costs its sender and its receiver processor time.
 *
 * @source docs/reference/protocol/network.md, "Direct delivery on a LAN"
 */
import type { Message } from "../../../../agent/core/consensus/message.ts";
import { drawFor } from "../draw.ts";
import type { Gateway } from "../gateway.ts";
import type { Said } from "../gatewayWorld.ts";
import type { SimSchedule } from "../schedule.ts";
import type { Board } from "./board.ts";
import { BINDING_SHARE, BLOCK_BYTE_MS, FRAME_MS, READING_MS, SIGNATURE_MS } from "./workCosts.ts";

/** A gateway and its processor. */
export type Host = { readonly gateway: Gateway; readonly board: Board };

/** A published message and its bytes. */
export type Sent = { readonly said: Said; readonly wire: Uint8Array };

const DELAY_MS = [1, 20] as const;
/** A message whose copies would exceed this goes through the gossip mesh. */
const MAX_DIRECT_BYTES = 1_048_576;
/** A gateway's 12 neighbours in the mesh are this many places before and after it. */
const MESH_STEPS = [1, 3, 8, 17, 29, 43];

/** Carries messages between the hosts of one street. */
export class SlowNetwork {
  readonly #schedule: SimSchedule;
  readonly #hosts: readonly Host[];
  readonly #onFault: (fault: string) => void;
  readonly #draw = drawFor(1, "slow network");

  constructor(schedule: SimSchedule, hosts: readonly Host[], onFault: (fault: string) => void) {
    this.#schedule = schedule;
    this.#hosts = hosts;
    this.#onFault = onFault;
  }

  /** Sends messages from their author, together in one frame to each peer. */
  send(from: Host, messages: readonly Sent[]): void {
    const hosts = this.#hosts;
    const [first] = messages;
    if (first === undefined) return;
    if (first.wire.length * (hosts.length - 1) > MAX_DIRECT_BYTES)
      return this.#forward(from, first, new Set([from]));
    for (let step = 1; step < hosts.length; step += 1) {
      const to = this.#neighbour(from, step);
      this.#frame(from, to, () => {
        to.board.spend((messages.length - 1) * READING_MS);
        for (const sent of messages) this.#deliver(from, to, sent);
      });
    }
  }

  /** Each gateway checks the message and forwards it before it works on it. Further copies cost only their frames. */
  #forward(from: Host, sent: Sent, reached: Set<Host>): void {
    for (const step of MESH_STEPS.flatMap((places) => [places, -places])) {
      const to = this.#neighbour(from, step);
      this.#frame(from, to, () => {
        if (reached.has(to)) return;
        reached.add(to);
        to.board.spend(sent.wire.length * BLOCK_BYTE_MS * BINDING_SHARE);
        this.#forward(to, sent, reached);
        this.#deliver(from, to, sent);
      });
    }
  }

  #frame(from: Host, to: Host, onArrival: () => void): void {
    if (to.board.isOff) return;
    from.board.spend(FRAME_MS);
    const delayMs = from.board.nowMs - this.#schedule.nowMs + this.#draw.within(...DELAY_MS);
    this.#schedule.after(delayMs, () =>
      to.board.receive(() => {
        to.board.spend(FRAME_MS);
        onArrival();
      }),
    );
  }

  #deliver(from: Host, { gateway, board }: Host, { said, wire }: Sent): void {
    if (said.channel === "votes") board.spend(certifiedSignatures(said.message) * SIGNATURE_MS);
    const verdict = gateway.receive(said.channel, wire, from.gateway.options.name);
    if (verdict.kind === "reject") this.#onFault(`${gateway.options.name} rejects: ${verdict.code}`);
  }

  #neighbour({ gateway }: Host, step: number): Host {
    return this.#hosts.at((gateway.options.place + step) % this.#hosts.length)!;
  }
}

function certifiedSignatures(message: Message): number {
  if (message.kind === "round-change") return message.prepared?.signers.length ?? 0;
  if (message.kind !== "proposal" || message.justification === null) return 0;
  const { roundChanges, prepared } = message.justification;
  return roundChanges.signers.length + (prepared?.signers.length ?? 0);
}
