/**
 * Streams the agent's status to the web UI whenever it has changed. Building the status and answering a request
 * every second would cost several times as much as everything else that an idle agent does.
 *
 * @source docs/contributing/browser-code.md, "Live data"
 */

import type { ServerResponse } from "node:http";
import type { AgentView, StatusDigest } from "../../api/agentView.ts";
import type { StatusView } from "../../api/status.ts";
import { STATUS_STREAM_PATH } from "../../api/statusEndpoint.ts";
import { isIdle, onTick, type TickClock } from "../../base/ticks.ts";
import { eventsOf } from "./serverSentEvents.ts";
import { open, parse, readBody, refusedBy, socketTargetOf } from "./socketRequest.ts";

/** The most time for which a change stays unnoticed. An idle agent only gets new samples, which are ten seconds apart. */
const CHECK_MS = { busy: 1_000, idle: 2_000 } as const;
/** Each check sends something, so that the client notices an agent that hangs. */
const SILENCE_MS = CHECK_MS.idle + CHECK_MS.busy;
/** The status is also sent this often, because the text of a fault can change while it lasts. */
const STATUS_EVERY_MS = 30_000;

/** The dependencies of {@link streamStatus}. */
export type StatusStreamModules = {
  readonly view: Pick<AgentView, "status" | "statusDigest" | "meterStatus" | "onHealthChange">;
  readonly clock: TickClock;
  /** Receives the error that has ended the stream. */
  readonly onError: (error: unknown) => void;
};

/** Sends the status at once and after each change, or only its meters after a new sample, until the response is closed. */
export function streamStatus({ view, clock, onError }: StatusStreamModules, response: ServerResponse): void {
  let sent: StatusDigest | null = null;
  let statusAtMs = 0;
  let cancel = () => {};

  const write = (data: Partial<StatusView> | null) => response.write(`data: ${JSON.stringify(data)}\n\n`);
  const send = async () => {
    const digest = await view.statusDigest();
    const before = sent;
    sent = digest;
    if (digest.rest !== before?.rest || clock.monotonicMs() - statusAtMs >= STATUS_EVERY_MS) {
      statusAtMs = clock.monotonicMs();
      write(await view.status());
    } else write(digest.samples === before.samples ? null : view.meterStatus());
  };

  const check = async () => {
    try {
      // Nothing queues up for a client that does not read.
      if (!response.writableNeedDrain) await send();
      if (!response.destroyed) cancel = onTick(clock, isIdle() ? CHECK_MS.idle : CHECK_MS.busy, check);
    } catch (error) {
      if (!response.destroyed) onError(error);
      response.destroy();
    }
  };

  const stopListening = view.onHealthChange(() => {
    sent = null;
  });
  response.once("close", () => {
    cancel();
    stopListening();
  });
  response.writeHead(200, { "content-type": "text/event-stream" });
  void check();
}

/**
 * Yields each status of the stream, and null when the agent confirms the last one. It throws if the agent stops, is
 * silent or has no such stream, and when `signal` aborts.
 */
export async function* followStatus(
  socketPath: string,
  signal: AbortSignal,
): AsyncGenerator<StatusView | null, void> {
  const target = socketTargetOf(socketPath);
  const response = await open(target, STATUS_STREAM_PATH, SILENCE_MS, signal);
  try {
    if (response.statusCode !== 200) throw refusedBy(response, await readBody(target, response));

    let status: Partial<StatusView> = {};
    for await (const { data } of eventsOf(response, target.maxResponseBytes)) {
      const sent = parse(data) as Partial<StatusView> | null;
      // A whole status replaces the last one, because it may lack a field that the last one had.
      status = sent?.schema === undefined ? { ...status, ...sent } : sent;
      yield sent && (status as StatusView);
    }
  } finally {
    response.destroy();
  }
}
