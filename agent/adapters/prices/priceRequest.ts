/** Sends one request to a price service. */

import type { IncomingMessage } from "node:http";
import { failureText, readResponse, sendRequest, urlBelow, withTimeLimit } from "../../base/httpRequest.ts";
import type { PriceAnswer } from "../../ports/prices.ts";
import { invalidAnswer } from "./checkedPrices.ts";

/** A week of quarter hours takes 16 KB. */
const MAX_RESPONSE_BYTES = 65_536;
const TIMEOUT_MS = 30_000;

/** Where and how the requests are sent. */
export type PriceServiceOptions = {
  readonly url: string;
  /** Aborts a request in progress. */
  readonly stopped: AbortSignal;
  /** The time limit for a whole request, including its response. */
  readonly timeoutMs?: number;
};

/** Returns the body of the response, or the answer that its absence amounts to. It follows no redirect. */
export async function requestBody(
  { url, stopped, timeoutMs = TIMEOUT_MS }: PriceServiceOptions,
  path: string,
): Promise<string | PriceAnswer> {
  const headers = { accept: "application/json" };
  return withTimeLimit(
    { timeoutMs, stopped },
    async (signal) => bodyOf(await sendRequest(urlBelow(url, `/${path}`), { headers, signal })),
    (failure) => down(failureText(failure)),
  );
}

async function bodyOf(response: IncomingMessage): Promise<string | PriceAnswer> {
  if (response.statusCode !== 200) {
    response.destroy();

    // Both services say with this status that they lack the days.
    if (response.statusCode === 404) return { kind: "prices", prices: [] };

    const seconds = response.headers["retry-after"] ?? "";
    const failure = down(`answered with HTTP status ${response.statusCode}`);
    return /^\d{1,9}$/.test(seconds) ? { ...failure, retryAfterMs: Number(seconds) * 1_000 } : failure;
  }

  const body = await readResponse(response, MAX_RESPONSE_BYTES);
  return body?.toString("utf8") ?? invalidAnswer("a response that is far too long");
}

function down(why: string): PriceAnswer & { readonly kind: "failed" } {
  return { kind: "failed", code: "PRICES_SERVICE_DOWN", why };
}
