/**
 * Requests the loadpoints and two of the site's settings from evcc's `/api/state`.
 *
 * @source evcc, server/http_site_handler.go, `stateHandler`
 */
import { failureText, readResponse, sendRequest, urlBelow, withTimeLimit } from "../../base/httpRequest.ts";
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
    read: () =>
      withTimeLimit(
        { timeoutMs },
        (signal) => askEvcc(url, signal),
        (failure) => ({ kind: "failed", code: "EVCC_UNREACHABLE", why: failureText(failure) }),
      ),
  };
}

export const probeEvcc: ConnectionProbes["evcc"] = askEvcc;

async function askEvcc(url: string, signal: AbortSignal): Promise<EvccAnswer> {
  const headers = { accept: "application/json" };
  const response = await sendRequest(urlBelow(url, `/api/state?jq=${FILTER}`), { headers, signal });
  if (response.statusCode !== 200) {
    response.destroy();
    return badAnswer(`HTTP status ${response.statusCode}`);
  }

  const body = await readResponse(response, MAX_RESPONSE_BYTES);
  return body === null ? badAnswer("a response that is far too long") : readEvccState(body.toString("utf8"));
}
