/** What the publisher of dated prices needs from outside: a file for its queue, and a source of market prices. */
import type { TimedPrice } from "../core/market/priceSpans.ts";

/** Stores the queue of market prices. */
export interface PriceQueueStore {
  /** Returns the stored bytes, or null if nothing is stored. It rejects if the file cannot be read. */
  load(): Promise<Uint8Array | null>;
  /** Replaces the stored bytes. They survive a power cut when this resolves. */
  keep(bytes: Uint8Array): Promise<void>;
}

/** The day-ahead prices of a bidding zone for the days `first` to `last`, such as `2027-01-31`. */
export type PriceQuery = {
  readonly zone: string;
  readonly first: string;
  readonly last: string;
  /** Set if only the mean of each hour is used. */
  readonly isHourly?: true;
};

/** The answer to a {@link PriceQuery}. Days that the service lacks are left out. */
export type PriceAnswer =
  | {
      readonly kind: "prices";
      readonly prices: readonly TimedPrice[];
      /** Set if the service says that it will end this interface. */
      readonly isDeprecated?: true;
    }
  | {
      readonly kind: "failed";
      readonly code: "PRICES_SERVICE_DOWN" | "PRICES_SERVICE_INVALID" | "PRICES_NOT_LICENSED";
      /** A clause that follows "The price service". It repeats no text from the response. */
      readonly why: string;
      /** How long the service has asked to be left alone. */
      readonly retryAfterMs?: number;
    };

/** A service that offers day-ahead prices. */
export interface PriceSource {
  /** Asks the service once. It resolves within a time limit, and never rejects. */
  dayAhead(query: PriceQuery): Promise<PriceAnswer>;
}
