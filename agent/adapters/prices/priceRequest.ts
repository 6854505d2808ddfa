/**
 * Sends one request to a price service. It uses Node's HTTP client, because `fetch` would keep a second HTTP
 * implementation in memory for one request a day.
 */
import type { IncomingMessage } from "node:http";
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
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), timeoutMs);
  try {
    return await bodyOf(
      await send(`${url.replace(/\/+$/, "")}/${path}`, AbortSignal.any([stopped, late.signal])),
    );
  } catch (error) {
    const { code = "no error code" } = error as NodeJS.ErrnoException;
    return down(late.signal.aborted ? "did not answer in time" : `cannot be reached (${code})`);
  } finally {
    clearTimeout(timer);
  }
}

async function send(url: string, signal: AbortSignal): Promise<IncomingMessage> {
  const { get } = url.startsWith("https:") ? await import("node:https") : await import("node:http");
  const headers = { accept: "application/json", "user-agent": "edso" };
  return new Promise((resolve, reject) => {
    get(url, { headers, signal, agent: false }, resolve).on("error", reject);
  });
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

  let body = Buffer.alloc(0);
  for await (const piece of response) {
    body = Buffer.concat([body, piece]);
    if (body.length > MAX_RESPONSE_BYTES) return invalidAnswer("a response that is far too long");
  }
  return body.toString("utf8");
}

function down(why: string): PriceAnswer & { readonly kind: "failed" } {
  return { kind: "failed", code: "PRICES_SERVICE_DOWN", why };
}
