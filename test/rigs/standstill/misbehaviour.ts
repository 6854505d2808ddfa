/** The ways in which one member can be silent, slow or dishonest after a standstill. */
import { answerTimeoutMs } from "../../../agent/core/consensus/timing.ts";
import { height } from "../../../agent/core/units.ts";
import type { Transport } from "../../../agent/ports/transport.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { type Lie, lyingPeer } from "../../support/streets/lyingPeer.ts";
import type { MemoryStreet } from "../../support/streets/memoryStreet.ts";

type Conduct = {
  readonly does: string;
  /** When it answers a request. By default it answers at once. */
  readonly answers?: "never" | "just-in-time";
  readonly lie?: Lie;
  /** True if it gossips its readings and votes, which shows the others that it has readings. */
  readonly gossips?: true;
  /** Its links go down and come up again after this time. */
  readonly reconnectsMs?: number;
};

const oneReading: Lie = (answer) => ({ ...answer, readings: answer.readings.slice(0, 1) });
const NOTHING = { blocks: [], bodies: [], votes: [], readings: [] } as const;

const CONDUCTS = {
  absent: { does: "never returns" },
  mute: { does: "is connected, but sends nothing", answers: "never" },
  slow: { does: "answers just before the timeout", answers: "just-in-time" },
  drips: { does: "answers with one reading at a time", lie: oneReading },
  "drips-slowly": {
    does: "answers with one reading just before the timeout",
    answers: "just-in-time",
    lie: oneReading,
  },
  withholds: {
    does: "votes and gossips new readings, but never delivers the waiting ones",
    gossips: true,
    lie: (answer) => ({ ...answer, readings: [] }),
  },
  repeats: {
    does: "fills every answer with copies of one reading",
    lie: (answer) => ({ ...answer, readings: answer.readings.map(() => answer.readings[0]!) }),
  },
  "claims-ahead": {
    does: "claims a higher head, and delivers no block",
    lie: (answer) => ({ ...answer, ...NOTHING, head: height(answer.head + 50) }),
  },
  "claims-pruned": {
    does: "claims a higher head, and that it no longer has the blocks below it",
    lie: (answer) => ({
      ...answer,
      ...NOTHING,
      head: height(answer.head + 50),
      lowest: height(answer.head + 50),
    }),
  },
  "claims-behind": {
    does: "always claims to lack the newest block",
    lie: (answer) => ({ ...answer, ...NOTHING, head: height(Math.max(0, answer.head - 1)) }),
  },
  reconnects: { does: "reconnects every 16 s, and never answers", answers: "never", reconnectsMs: 8_000 },
  "reconnects-and-drips": {
    does: "reconnects every 4 s, and answers with one reading at a time",
    lie: oneReading,
    reconnectsMs: 2_000,
  },
} as const satisfies Record<string, Conduct>;

export type Misbehaviour = keyof typeof CONDUCTS;
export const MISBEHAVIOURS = Object.keys(CONDUCTS) as readonly Misbehaviour[];

/** An answer that is sent this long before the timeout still arrives in time. */
const TIMEOUT_MARGIN_MS = 100;
/** The second byte of a sync request. The member refuses other requests, such as those for a snapshot. */
const SYNC_REQUEST = 1;

/** Returns what a misbehaving member does. */
export function conductOf(kind: Misbehaviour): Conduct {
  return CONDUCTS[kind];
}

/** Wraps the transport of a member that is honest until `hasBegun` returns true. */
export function misbehavingTransport(
  transport: Transport,
  street: MemoryStreet,
  kind: Misbehaviour,
  hasBegun: () => boolean,
): Transport {
  const { answers, lie, gossips } = conductOf(kind);
  const delayMs = answerTimeoutMs(street.genesis.body.members.length) - TIMEOUT_MARGIN_MS;

  const delaying = wrappedTransport(transport, {
    publish: async (channel, bytes) => (hasBegun() && !gossips ? 1 : transport.publish(channel, bytes)),
    serve: (handler) =>
      transport.serve(async (request) => {
        if (!hasBegun()) return handler(request);
        if (answers === "never") return new Promise(() => {});
        if (answers === "just-in-time") await new Promise<void>((done) => street.clock.after(delayMs, done));
        return request.bytes[1] === SYNC_REQUEST ? handler(request) : null;
      }),
  });
  return lyingPeer(
    delaying,
    () => street.context,
    lie === undefined ? null : (answer) => (hasBegun() ? lie(answer) : answer),
  );
}
