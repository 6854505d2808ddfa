/**
 * Limits the memory, CPU time and connections that uploads may use. A limit counts against a key together with its
 * address, and a street is charged only for uploads that its gateways have signed. So nobody else can use up a
 * street's share, not even by repeating its uploads from elsewhere.
 *
 * @source docs/reference/region/storage.md, "Limits"
 */
import { setTimeout as sleep } from "node:timers/promises";
import { LruCache } from "../../base/lruCache.ts";
import { Turns } from "../../base/turns.ts";
import { RegionError } from "../regionError.ts";
import { TokenBuckets } from "./tokenBuckets.ts";

/** A body up to this size needs no place. It holds the blocks of a day, or the genesis of 100 members. */
export const SMALL_BODY_BYTES = 65_536;

/** A street with intervals of one second stays below these rates. Each is a few percent of a core. */
export const RATES = {
  gateway: { burst: 300, perSecond: 4 },
  street: { burst: 600, perSecond: 8 },
  /** The burst holds the blocks of 400 days. */
  largeBytes: { burst: 33_554_432, perSecond: 65_536 },
  /** The uploads from an address that no gateway has signed. */
  strangers: { burst: 100, perSecond: 2 },
} as const;

/** How many may run at once. Large bodies take at most 160 MiB in all. */
export const AT_ONCE = {
  gateway: 4,
  largeOfStreets: 32,
  largeOfOneStreet: 2,
  largeOfStrangers: 8,
  largeOfOneAddress: 4,
  queued: 512,
  queuedOfOneAddress: 64,
} as const;

/** A gateway that has used fewer tokens is served even if the other members have used up the street's. */
const QUIET_TOKENS = 8;
/** The pause after a queued upload of a stranger. Such an upload costs at most about 20 ms. */
const STRANGER_PAUSE_MS = 50;
/** The gateways that are remembered. One that is forgotten is a stranger until its next upload is verified. */
const MAX_GATEWAYS = 200_000;
/** Places become free within seconds. */
const BUSY_SECONDS = 10;

/** Where an upload comes from, and the key that it names. */
export type Origin = { readonly address: string; readonly key: string };

/** What the limits need to know about a result. Only a gateway of the street is told what is wanted. */
type Answered = { readonly wanted: object | null };

/** Each method that refuses throws `UPLOAD_TOO_FREQUENT`. */
export class UploadLimits {
  readonly #gateways: TokenBuckets<string>;
  readonly #streets: TokenBuckets<number>;
  readonly #largeBytes: TokenBuckets<string>;
  readonly #strangers: TokenBuckets<string>;
  /** The street of each origin whose upload has been verified. */
  readonly #known = new LruCache<string, number>(MAX_GATEWAYS);
  readonly #running = new Map<string, number>();
  readonly #strangersQueue = new Turns();
  readonly #streetQueues = new Map<number, { readonly turns: Turns; waiting: number }>();

  constructor(now: () => number) {
    this.#gateways = new TokenBuckets(RATES.gateway, now);
    this.#streets = new TokenBuckets(RATES.street, now);
    this.#largeBytes = new TokenBuckets(RATES.largeBytes, now);
    this.#strangers = new TokenBuckets(RATES.strangers, now);
  }

  /** Takes a place for a large body. Call the result with the bytes that were read, to free the place. */
  admitLarge(origin: Origin): (bytes: number) => void {
    const id = idOf(origin);
    const { address } = origin;
    const street = this.#known.get(id);
    const payer = street === undefined ? address : id;
    refuseFor(this.#largeBytes.waitSeconds(payer), "too many bytes");
    const leave = this.#enter(
      street === undefined
        ? { "large strangers": AT_ONCE.largeOfStrangers, [`large ${address}`]: AT_ONCE.largeOfOneAddress }
        : { "large streets": AT_ONCE.largeOfStreets, [`large ${street}`]: AT_ONCE.largeOfOneStreet },
    );
    return (bytes) => {
      leave();
      this.#largeBytes.take(this.#known.get(id) === undefined ? address : id, bytes);
    };
  }

  /**
   * Runs all work on an upload. If too many strangers' uploads have come from its address, and its key is not known
   * there, it waits in a slow queue. It is not refused, because a gateway may share the address.
   */
  async examine<Result extends Answered>(origin: Origin, work: () => Promise<Result>): Promise<Result> {
    const id = idOf(origin);
    const { address } = origin;
    refuseFor(this.#gateways.waitSeconds(id), "too many uploads from this gateway");
    if (this.#known.get(id) !== undefined) return work();
    if (this.#strangers.waitSeconds(address) > 0) return this.#queued(address, work);
    this.#strangers.take(address);
    let isStranger = false;
    try {
      const result = await work();
      isStranger = result.wanted === null;
      return result;
    } finally {
      if (!isStranger) this.#strangers.take(address, -1);
    }
  }

  /** Runs the work on an upload whose signature is valid. A street uses one connection to the database at a time. */
  async signed<Result extends Answered>(
    origin: Origin,
    street: number,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const id = idOf(origin);
    if (this.#gateways.used(id) >= QUIET_TOKENS)
      refuseFor(this.#streets.waitSeconds(street), "too many uploads from this street");
    const leave = this.#enter({ [`gateway ${id}`]: AT_ONCE.gateway });
    this.#gateways.take(id);
    try {
      const result = await (this.#known.get(id) === street ? this.#inTurn(street, work) : work());
      if (result.wanted === null) return result;
      this.#known.set(id, street);
      this.#streets.take(street);
      return result;
    } finally {
      leave();
    }
  }

  async #queued<Result extends Answered>(address: string, work: () => Promise<Result>): Promise<Result> {
    const leave = this.#enter({ queued: AT_ONCE.queued, [`queued ${address}`]: AT_ONCE.queuedOfOneAddress });
    const paced = async () => {
      const result = await work();
      if (result.wanted === null) await sleep(STRANGER_PAUSE_MS);
      return result;
    };
    return this.#strangersQueue.take(paced).finally(leave);
  }

  #inTurn<Result>(street: number, work: () => Promise<Result>): Promise<Result> {
    const queue = this.#streetQueues.get(street) ?? { turns: new Turns(), waiting: 0 };
    this.#streetQueues.set(street, queue);
    queue.waiting++;
    return queue.turns.take(work).finally(() => {
      if (--queue.waiting === 0) this.#streetQueues.delete(street);
    });
  }

  /** Takes one place under each name, or none. The result frees them. */
  #enter(limits: Readonly<Record<string, number>>): () => void {
    const count = (step: number): void => {
      for (const name of Object.keys(limits)) {
        const running = (this.#running.get(name) ?? 0) + step;
        if (running === 0) this.#running.delete(name);
        else this.#running.set(name, running);
      }
    };
    const isFull = Object.entries(limits).some(([name, most]) => (this.#running.get(name) ?? 0) >= most);
    refuseFor(isFull ? BUSY_SECONDS : 0, "too many uploads at once");
    count(1);
    return () => count(-1);
  }
}

function idOf({ address, key }: Origin): string {
  return `${address} ${key}`;
}

function refuseFor(retryAfterSeconds: number, why: string): void {
  if (retryAfterSeconds > 0) throw new RegionError("UPLOAD_TOO_FREQUENT", { why, retryAfterSeconds });
}
