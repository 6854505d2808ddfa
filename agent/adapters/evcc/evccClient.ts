/**
 * Requests the loadpoints and two of the site's settings from evcc's `/api/state`.
 *
 * @source evcc, server/http_site_handler.go, `stateHandler`
 */
import type { IncomingMessage } from "node:http";
import type { ConnectionProbes } from "../../ports/connectionProbes.ts";
import type { Evcc, EvccAnswer } from "../../ports/evcc.ts";
import { badAnswer, readEvccState } from "./evccState.ts";

/** A loadpoint takes about 4 KB. The limit leaves enough for a server that ignores the filter. */
const MAX_RESPONSE_BYTES = 1_048_576;
const TIMEOUT_MS = 5_000;
const FILTER = encodeURIComponent("{loadpoints,residualPower,gridConfigured}");

/** Where and how the requests are sent. */
export type EvccOptions = {
  readonly url: string;
  /** The time limit for a whole request, including its response. */
  readonly timeoutMs?: number;
};

/** Returns a client that sends only GET requests, and only to the given URL. It follows no redirect. */
export function evccClient({ url, timeoutMs = TIMEOUT_MS }: EvccOptions): Evcc {
  return {
    read: async () => {
      const signal = AbortSignal.timeout(timeoutMs);
      try {
        return await answerOf(await send(url, signal));
      } catch (error) {
        const { code = "no error code" } = error as NodeJS.ErrnoException;
        const why = signal.aborted ? "did not answer in time" : `cannot be reached (${code})`;
        return { kind: "failed", code: "EVCC_UNREACHABLE", why };
      }
    },
  };
}

export const probeEvcc: ConnectionProbes["evcc"] = async (url, signal) => answerOf(await send(url, signal));

async function send(url: string, signal: AbortSignal): Promise<IncomingMessage> {
  const { get } = url.startsWith("https:") ? await import("node:https") : await import("node:http");
  const options = { headers: { accept: "application/json", "user-agent": "edso" }, signal, agent: false };
  return new Promise((resolve, reject) => {
    get(`${url.replace(/\/+$/, "")}/api/state?jq=${FILTER}`, options, resolve).on("error", reject);
  });
}

async function answerOf(response: IncomingMessage): Promise<EvccAnswer> {
  if (response.statusCode !== 200) {
    response.destroy();
    return badAnswer(`HTTP status ${response.statusCode}`);
  }
  const pieces: Buffer[] = [];
  let bytes = 0;
  for await (const piece of response) {
    bytes += piece.length;
    if (bytes > MAX_RESPONSE_BYTES) return badAnswer("a response that is far too long");
    pieces.push(piece);
  }
  return readEvccState(Buffer.concat(pieces).toString("utf8"));
}
