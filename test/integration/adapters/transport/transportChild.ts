/**
 * Runs a gateway's transport in its own process. The first argument is a {@link ChildPlan} in JSON. The child reports
 * what it receives to its parent over IPC. It publishes the parent's messages, and sends those that begin with "?" as
 * requests. It answers a request with the reversed bytes, and exits when the parent disconnects.
 */
import { createTransport } from "../../../../agent/adapters/transport/libp2pTransport.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import type { RosterEntry } from "../../../../agent/ports/transport.ts";
import { liveClock } from "../../../support/base/liveClock.ts";
import { until } from "../../../support/base/until.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import { seedOf } from "../../../support/network/transportStreet.ts";

/** The child's configuration. */
export type ChildPlan = {
  readonly seed: number;
  readonly listen: string;
  readonly roster: readonly RosterEntry[];
};

/** A message from the child to its parent. */
export type ChildReport =
  | { readonly kind: "connected" }
  | { readonly kind: "heard"; readonly text: string; readonly peerId: string }
  | { readonly kind: "published"; readonly text: string; readonly recipients: number }
  | { readonly kind: "answered"; readonly text: string; readonly peerId: string }
  | { readonly kind: "fault"; readonly reason: string };

const plan = JSON.parse(process.argv[2] ?? "") as ChildPlan;
const report = (message: ChildReport) => process.send?.(message);
const transport = createTransport({
  secretKey: seedOf(plan.seed),
  listen: [plan.listen],
  roster: plan.roster,
  topicPrefix: "edso/1/test",
  logger: eventLog(),
  clock: liveClock,
  onFault: (error) => report({ kind: "fault", reason: String(error) }),
});

process.on("disconnect", () => void transport.stop());
process.on("message", (text: string) => void (text.startsWith("?") ? ask(text) : publish(text)));
transport.serve(async ({ bytes }) => bytes.toReversed());
await transport.start(({ bytes, peerId }) => {
  report({ kind: "heard", text: new TextDecoder().decode(bytes), peerId });
  return accept(null);
});
await until("the street is connected", () => transport.peers().every((peer) => peer.connected));
report({ kind: "connected" });

async function publish(text: string): Promise<void> {
  const recipients = await transport.publish("readings", new TextEncoder().encode(text));
  report({ kind: "published", text, recipients });
}

async function ask(text: string): Promise<void> {
  for (const { peerId } of transport.peers()) {
    const limits = { timeoutMs: 10_000, maxAnswerBytes: transport.maxAnswerBytes };
    const answer = await transport.request(peerId, new TextEncoder().encode(text), limits);
    report({ kind: "answered", text: new TextDecoder().decode(answer), peerId });
  }
}
