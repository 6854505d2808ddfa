/**
 * Streams the household's present state to one client.
 *
 * @source docs/contributing/browser-code.md, "Live data"
 */

import type { ServerResponse } from "node:http";
import type { Context } from "hono";
import { streamSSE } from "hono/streaming";
import type { NowView } from "../api/household/now.ts";
import { onTick } from "../base/ticks.ts";
import { after, monotonicMs } from "../base/timers.ts";
import { addressOf } from "./clients.ts";
import { refuse } from "./guards.ts";
import type { PageParts } from "./pageParts.ts";

/** The maximum number of event streams in total and per device, so that one device cannot use them all. */
export const MAX_EVENT_STREAMS = { all: 200, each: 128 } as const;

const WHOLE_EVERY_MS = 1_000;
/** A client that follows the changes gets an event at least this often, which shows that the gateway is there. */
const HEARTBEAT_MS = 3_000;

/**
 * Streams events until the client disconnects or loses its access. Each event is built only after the previous one
 * was sent, so events do not queue up for a slow client.
 *
 * @param view returns what the client may see now, or null if it has lost its access
 */
export function streamEvents(
  context: Context,
  { eventClients, modules }: PageParts,
  view: () => Promise<NowView | null>,
): Response {
  const { outgoing } = context.env;
  const address = addressOf(context);
  if (context.req.method === "HEAD" || outgoing.destroyed) return context.body(null);
  const own = eventClients.filter((one) => one === address).length;
  if (eventClients.length >= MAX_EVENT_STREAMS.all || own >= MAX_EVENT_STREAMS.each)
    return refuse(context, 503, "PAGE_BUSY");

  const wantsChanges = context.req.query("changes") !== undefined;
  const pause = pauseOf(outgoing, wantsChanges ? HEARTBEAT_MS : WHOLE_EVERY_MS);
  const stopFollowing = modules.household.live.follow(wantsChanges ? pause.end : () => {});
  eventClients.push(address);
  outgoing.once("close", () => {
    eventClients.splice(eventClients.indexOf(address), 1);
    stopFollowing();
  });

  // Without this header, nginx holds events back until its buffer is full.
  context.header("x-accel-buffering", "no");
  return streamSSE(context, async (stream) => {
    const encode = wantsChanges ? changedFields() : JSON.stringify;
    while (!outgoing.destroyed) {
      const next = pause.begin();
      const now = await view();
      if (now === null) return;
      await stream.write(`data: ${encode(now)}\n\n`);
      await next;
    }
  });
}

/** Returns a function that encodes the fields of a view that differ from those of the previous call. */
function changedFields(): (now: NowView) => string {
  const sent = new Map<string, string>();
  return (now) => {
    const changed: string[] = [];
    for (const [name, value] of Object.entries(now)) {
      const field = `"${name}":${JSON.stringify(value)}`;
      if (sent.get(name) !== field) changed.push(field);
      sent.set(name, field);
    }
    return `{${changed.join()}}`;
  };
}

/**
 * Returns the pause between two events. It begins before an event is built, so that a change during that time ends
 * it too. It also ends with the response.
 */
function pauseOf(outgoing: ServerResponse, pauseMs: number): { begin(): Promise<void>; end(): void } {
  let resume = () => {};
  let cancel = () => {};
  const end = () => {
    cancel();
    resume();
  };
  outgoing.once("close", end);

  const begin = () =>
    new Promise<void>((resolve) => {
      resume = resolve;
      cancel = onTick({ after, monotonicMs }, pauseMs, resolve);
    });
  return { begin, end };
}
