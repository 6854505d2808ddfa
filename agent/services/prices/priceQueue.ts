/**
 * Holds the market prices that this gateway is to publish. A price stays in the queue until its time has passed,
 * so a refused transaction is signed again, and the file changes only when prices are added.
 */
import { equalBytes } from "../../core/bytes.ts";
import { decode, encode, interval, list, nullable, signedPrice, text, tuple } from "../../core/codec.ts";
import { hashBytes, hashOf } from "../../core/hash.ts";
import { MAX_QUEUED_PRICES, type PriceSpan } from "../../core/market/priceSpans.ts";
import type { Logger } from "../../ports/logger.ts";
import type { PriceQueueStore } from "../../ports/prices.ts";
import { ServiceError } from "../base/serviceError.ts";

/** The content of the queue. */
export type QueuedPrices = {
  /** The bidding zone of the last prices that were fetched, or null if none were. */
  readonly zone: string | null;
  readonly spans: readonly PriceSpan[];
};

export const EMPTY_QUEUE: QueuedPrices = { zone: null, spans: [] };

/** The file begins with the SHA-256 hash of the rest, so that damage cannot change a price unnoticed. */
const HASH_BYTES = 32;
const queueDecoder = tuple(
  nullable(text(24, /^[\w-]+$/)),
  list(tuple(interval, interval, signedPrice), MAX_QUEUED_PRICES),
);

/** Returns the stored queue. A damaged file is logged and counts as empty. */
export async function loadQueue(store: PriceQueueStore, logger: Logger): Promise<QueuedPrices> {
  const bytes = await store.load().catch(() => new Uint8Array());
  if (bytes === null) return EMPTY_QUEUE;
  const content = bytes.subarray(HASH_BYTES);
  const isIntact = equalBytes(bytes.subarray(0, HASH_BYTES), hashBytes(hashOf(content)));
  const read = isIntact ? decode(content, queueDecoder, content.length) : null;
  if (read?.kind !== "accept") {
    logger.warn("prices.queue-damaged");
    return EMPTY_QUEUE;
  }
  const [zone, spans] = read.value;
  return { zone, spans: spans.map(([from, to, price]) => ({ from, to, price })) };
}

/**
 * Stores the queue durably.
 *
 * @throws ServiceError `PRICES_NOT_DURABLE`
 */
export async function keepQueue(store: PriceQueueStore, { zone, spans }: QueuedPrices): Promise<void> {
  const content = encode([zone, spans.map(({ from, to, price }) => [from, to, price])]);
  const bytes = new Uint8Array(HASH_BYTES + content.length);
  bytes.set(hashBytes(hashOf(content)));
  bytes.set(content, HASH_BYTES);
  await store.keep(bytes).catch((cause: unknown) => {
    throw new ServiceError("PRICES_NOT_DURABLE", { prices: spans.length }, cause);
  });
}
