/**
 * Asks a Prometheus server for the current values of a query.
 *
 * @source https://prometheus.io/docs/prometheus/latest/querying/api/#instant-queries
 */

import { failureText, readResponse, sendRequest, withTimeLimit } from "../../base/httpRequest.ts";
import type { ReportSample } from "../../core/healthReport.ts";
import { AppError } from "../failures/appError.ts";

/** `atMs` is the server's time of the query. */
export type QueriedSample = ReportSample & { readonly atMs: number };

type Series = { readonly metric: ReportSample["labels"]; readonly value: readonly [number, string] };

const TIMEOUT_MS = 30_000;
/** This is enough for 50,000 gateways. */
const MAX_BYTES = 32 * 2 ** 20;

/** @throws AppError `FLEET_UNREACHABLE`, `FLEET_REFUSED` */
export async function queryPrometheus(server: URL, query: string): Promise<readonly QueriedSample[]> {
  // An installer may well paste the address that the gateways write to.
  const url = new URL(server);
  url.pathname = `${url.pathname.replace(/(\/api\/v1\/write)?\/*$/, "")}/api/v1/query`;
  url.searchParams.set("query", query);

  const { status, body } = await withTimeLimit(
    { timeoutMs: TIMEOUT_MS },
    async (signal) => {
      const response = await sendRequest(url.href, { signal });
      return { status: response.statusCode, body: await readResponse(response, MAX_BYTES) };
    },
    (failure) => {
      throw new AppError("FLEET_UNREACHABLE", { why: `${url.host} ${failureText(failure)}` });
    },
  );

  const refusal = (what: string) =>
    new AppError("FLEET_REFUSED", { why: `${url.host} answered with ${what}` });
  if (status !== 200) throw refusal(`HTTP status ${status}`);
  if (body === null) throw refusal(`more than ${MAX_BYTES / 2 ** 20} MiB`);
  try {
    const series: readonly Series[] = JSON.parse(body.toString()).data.result;
    return series.map(({ metric, value: [seconds, value] }) => ({
      labels: { ...metric },
      value: Number(value),
      atMs: seconds * 1_000,
    }));
  } catch {
    throw refusal("something other than the result of a query");
  }
}
