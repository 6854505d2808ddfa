/**
 * Sends health reports by Prometheus remote write.
 *
 * @source https://prometheus.io/docs/specs/prw/remote_write_spec/
 */

import { Agent } from "node:https";
import { createSecureContext } from "node:tls";
import { writer } from "protons-runtime";
import { compress } from "snappyjs";
import { failureText, sendRequest, withTimeLimit } from "../../base/httpRequest.ts";
import { type ReportSample, reportSamples } from "../../core/healthReport.ts";
import type { ReportChannel, ReportFailure } from "../../ports/reportChannel.ts";

export type RemoteWriteOptions = {
  /** An https address, which may have a user and a password. */
  readonly url: string;
  /** Aborts a request in progress. */
  readonly stopped: AbortSignal;
  readonly timeoutMs?: number;
};

const TIMEOUT_MS = 30_000;
const HEADERS = {
  "content-encoding": "snappy",
  "content-type": "application/x-protobuf",
  "x-prometheus-remote-write-version": "0.1.0",
};
/** The default post-quantum key exchange alone would add 0.65 MB of traffic a day. */
const CURVES = "X25519:P-256";
/** A tag of Protocol Buffers is the field's number times 8, plus its wire type. */
const TAGS = { series: 10, label: 10, sample: 18, name: 10, text: 18, value: 9, timestamp: 16 } as const;

/**
 * Returns a channel that dates each report by the server's clock. Prometheus refuses samples from a gateway whose clock
 * is wrong, and some versions refuse those of all other gateways after a sample from the future.
 */
export function remoteWrite({ url, stopped, timeoutMs = TIMEOUT_MS }: RemoteWriteOptions): ReportChannel {
  // The agent resumes its TLS session, so that the server does not send its certificates with every report.
  const agent = new Agent({ secureContext: createSecureContext({ ecdhCurve: CURVES }) });
  let serverAheadMs: number | null = null;

  const write = (samples: readonly ReportSample[], atMs: number) =>
    withTimeLimit<ReportFailure | null>(
      { timeoutMs, stopped },
      async (signal) => {
        const body = compress(writeRequest(samples, atMs));
        const response = await sendRequest(url, { agent, headers: HEADERS, body, signal });
        response.destroy();

        // HTTP requires this header only of a server that has a clock.
        serverAheadMs = (Date.parse(response.headers.date ?? "") || Date.now()) - performance.now();
        return failureOf(response.statusCode ?? 0);
      },
      (failure) => ({ code: "REPORTS_UNREACHABLE", why: `the server ${failureText(failure)}` }),
    );

  return async (report) => {
    // A write without samples only asks for the time.
    const failure = serverAheadMs === null ? await write([], 0) : null;
    if (failure !== null || serverAheadMs === null) return failure;

    const atMs = Math.floor(performance.now() + serverAheadMs);
    return write(reportSamples(report, atMs), atMs);
  };
}

function failureOf(status: number): ReportFailure | null {
  if (status >= 200 && status < 300) return null;

  // A proxy answers with a server error while Prometheus behind it is down.
  const code = status >= 500 ? "REPORTS_UNREACHABLE" : "REPORTS_REFUSED";
  return { code, why: `the server answered with HTTP status ${status}` };
}

/** Encodes the message `WriteRequest`, in which the labels of a series must be sorted by name. */
function writeRequest(samples: readonly ReportSample[], atMs: number): Uint8Array {
  const out = writer();
  for (const { labels, value } of samples) {
    out.uint32(TAGS.series).fork();
    for (const [name, text] of Object.entries(labels).sort(([one], [other]) => (one < other ? -1 : 1)))
      out.uint32(TAGS.label).fork().uint32(TAGS.name).string(name).uint32(TAGS.text).string(text).ldelim();

    out.uint32(TAGS.sample).fork().uint32(TAGS.value).double(value);
    out.uint32(TAGS.timestamp).int64(BigInt(atMs)).ldelim().ldelim();
  }
  return out.finish();
}
