/** A street of transports for the contract suite, once over libp2p and once in memory. */
import { createTransport, type Libp2pTransport } from "../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Transport } from "../../../agent/ports/transport.ts";
import { freePorts } from "../base/freePorts.ts";
import { liveClock } from "../base/liveClock.ts";
import { until } from "../base/until.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { FakeClock } from "../fakes/fakeClock.ts";
import { MemoryHub } from "../fakes/memoryTransport.ts";

/** The gateways of a street and their links. */
export type StreetPlan = {
  /** Gateways that have one another in their roster. */
  readonly gateways: readonly string[];
  /** The pairs that can reach each other. By default all pairs can. */
  readonly links?: readonly (readonly [string, string])[];
  /** If true, the roster has host names and not IP addresses. */
  readonly isNamed?: boolean;
  /** Gateways that have the street in their roster, but are in nobody's. */
  readonly strangers?: readonly string[];
};

/** One gateway of a street. */
export type StreetGateway<T extends Transport = Transport> = {
  readonly peerId: string;
  readonly transport: T;
  readonly faults: readonly unknown[];
  readonly log: ReturnType<typeof eventLog>;
  /** The address that others dial. It is empty for a street in memory. */
  readonly address: string;
  readonly secretKey: Uint8Array;
};

/** Transports that have not started, and a way to wait for their effects. */
export type TransportStreet<T extends Transport = Transport> = {
  readonly gateway: (name: string) => StreetGateway<T>;
  readonly until: (what: string, holds: () => boolean) => Promise<void>;
  /** Stops the gateways' clocks, so that rate limits behave the same on a machine of any speed. */
  readonly holdTime: () => void;
  /** Stops every transport. */
  readonly close: () => Promise<void>;
};

/** Returns a street over libp2p on 127.0.0.1. PeerIds ascend in the order of the names, so the first named dials. */
export async function openLibp2pStreet(plan: StreetPlan): Promise<TransportStreet<Libp2pTransport>> {
  const names = [...plan.gateways, ...(plan.strangers ?? [])];
  const ports = await freePorts(names.length);
  const keys = names
    .map((_, index) => ({ secretKey: seedOf(index), peerId: peerIdOf(seedOf(index)) }))
    .sort((left, right) => (left.peerId < right.peerId ? -1 : 1));
  const seats = keys.map((key, index) => ({
    ...key,
    name: names[index] ?? "",
    address: `/ip4/127.0.0.1/tcp/${ports[index]}`,
  }));
  let heldAtMs: number | null = null;
  const clock: Clock = { ...liveClock, monotonicMs: () => heldAtMs ?? liveClock.monotonicMs() };
  const gateways = new Map(
    seats.map((seat) => {
      const faults: unknown[] = [];
      const log = eventLog();
      const transport = createTransport({
        secretKey: seat.secretKey,
        listen: [seat.address],
        roster: seats
          .filter((other) => plan.gateways.includes(other.name) && other !== seat)
          .map(({ name, peerId, address }) => ({
            peerId,
            addresses: isLinked(plan, seat.name, name) ? [rosterAddress(plan, address)] : [],
          })),
        topicPrefix: "edso/1/test",
        logger: log,
        clock,
        onFault: (error) => faults.push(error),
      });
      return [seat.name, { ...seat, transport, faults, log }] as const;
    }),
  );
  return {
    gateway: (name) => found(gateways, name),
    until,
    holdTime: () => {
      heldAtMs = clock.monotonicMs();
    },
    close: async () => {
      await Promise.all([...gateways.values()].map(({ transport }) => transport.stop()));
    },
  };
}

/** Returns a street in memory, on a fake clock that `until` moves. */
export async function openMemoryStreet(plan: StreetPlan): Promise<TransportStreet> {
  const clock = new FakeClock();
  const hub = new MemoryHub(clock);
  const names = [...plan.gateways, ...(plan.strangers ?? [])];
  const gateways = new Map(
    names.map((name) => {
      const faults: unknown[] = [];
      const roster = plan.gateways.filter((other) => other !== name);
      const transport = hub.join({ peerId: name, roster, onFault: (error) => faults.push(error) });
      const seat = { peerId: name, address: "", secretKey: new Uint8Array(32), log: eventLog() };
      return [name, { ...seat, transport, faults }] as const;
    }),
  );
  for (const [left, right] of pairsOf(names)) if (!isLinked(plan, left, right)) hub.cut(left, right);
  return {
    gateway: (name) => found(gateways, name),
    until: async (what, holds) => {
      for (let step = 0; !holds(); step += 1) {
        if (step > 1_000) throw new Error(`after ${step} steps still not so: ${what}`);
        await clock.advance(1);
      }
    },
    // The fake clock moves by only a few milliseconds for each request.
    holdTime: () => {},
    close: async () => {
      await Promise.all([...gateways.values()].map(({ transport }) => transport.stop()));
    },
  };
}

/** Returns a fixed seed for an Ed25519 key, for each index from 0 to 255. */
export function seedOf(index: number): Uint8Array {
  return new Uint8Array(32).fill(index + 1);
}

function rosterAddress({ isNamed }: StreetPlan, address: string): string {
  return isNamed === true ? address.replace("/ip4/127.0.0.1/", "/dns4/localhost/") : address;
}

function isLinked(plan: StreetPlan, left: string, right: string): boolean {
  return (
    plan.links === undefined ||
    plan.links.some((link) => link.includes(left) && link.includes(right)) ||
    (plan.strangers ?? []).includes(left)
  );
}

function pairsOf(names: readonly string[]): readonly (readonly [string, string])[] {
  return names.flatMap((left, index) => names.slice(index + 1).map((right) => [left, right] as const));
}

function found<T>(gateways: ReadonlyMap<string, T>, name: string): T {
  const gateway = gateways.get(name);
  if (gateway === undefined) throw new Error(`no gateway ${name} in this street`);
  return gateway;
}
