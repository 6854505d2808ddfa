/**
 * Requests day-ahead prices from Energy-Charts. It uses Node's HTTP client, because `fetch` would keep a second
 * HTTP implementation in memory for one request a day.
 *
 * @source https://api.energy-charts.info/, description of `/price`
 */
import type { IncomingMessage } from "node:http";
import type { PriceAnswer, PriceQuery, PriceSource } from "../../ports/prices.ts";
import { invalidAnswer, readEnergyCharts } from "./energyChartsAnswer.ts";

/** Two days of quarter hours take 4 KB. */
const MAX_RESPONSE_BYTES = 65_536;
const TIMEOUT_MS = 30_000;

/** Where and how the requests are sent. */
export type EnergyChartsOptions = {
  readonly url: string;
  /** Aborts a request in progress. */
  readonly stopped: AbortSignal;
  /** The time limit for a whole request, including its response. */
  readonly timeoutMs?: number;
};

/** Returns a source that contacts only the given URL. It follows no redirect. */
export function energyCharts({ url, stopped, timeoutMs = TIMEOUT_MS }: EnergyChartsOptions): PriceSource {
  return {
    dayAhead: async (query) => {
      const late = new AbortController();
      const timer = setTimeout(() => late.abort(), timeoutMs);
      try {
        return await answerOf(await send(url, query, AbortSignal.any([stopped, late.signal])), query);
      } catch (error) {
        const { code = "no error code" } = error as NodeJS.ErrnoException;
        return down(late.signal.aborted ? "did not answer in time" : `cannot be reached (${code})`);
      } finally {
        clearTimeout(timer);
      }
    },
  };
}

async function send(url: string, { zone, first, last }: PriceQuery, signal: AbortSignal) {
  const { get } = url.startsWith("https:") ? await import("node:https") : await import("node:http");
  const query = new URLSearchParams({ bzn: zone, start: first, end: last });
  const headers = { accept: "application/json", "user-agent": "edso" };
  return new Promise<IncomingMessage>((resolve, reject) => {
    get(`${url.replace(/\/+$/, "")}/price?${query}`, { headers, signal, agent: false }, resolve).on(
      "error",
      reject,
    );
  });
}

async function answerOf(response: IncomingMessage, query: PriceQuery): Promise<PriceAnswer> {
  if (response.statusCode !== 200) {
    response.destroy();
    const seconds = response.headers["retry-after"] ?? "";
    const failure = down(`answered with HTTP status ${response.statusCode}`);
    return /^\d{1,9}$/.test(seconds) ? { ...failure, retryAfterMs: Number(seconds) * 1_000 } : failure;
  }
  let body = Buffer.alloc(0);
  for await (const piece of response) {
    body = Buffer.concat([body, piece]);
    if (body.length > MAX_RESPONSE_BYTES) return invalidAnswer("a response that is far too long");
  }
  return readEnergyCharts(body.toString("utf8"), query);
}

function down(why: string): PriceAnswer & { readonly kind: "failed" } {
  return { kind: "failed", code: "PRICES_SERVICE_DOWN", why };
}
