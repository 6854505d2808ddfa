/**
 * The support tunnel over HyperDHT. Importing this file loads two native modules.
 *
 * @source docs/reference/access.md, "SSH from the internet"
 */
import { once } from "node:events";
import { connect } from "node:net";
import type { Readable, Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { Logger } from "../../ports/logger.ts";
import type { SupportTunnel, TunnelNodes, TunnelOutcome } from "../../ports/supportTunnel.ts";
import { bootstrapNodesOf, PACKAGED_NODE } from "./meeting/bootstrapNodes.ts";
import { DhtNode } from "./meeting/dhtNode.ts";
import type { MeetingFailed } from "./meeting/meetingFailed.ts";

/** A gateway notices this soon that its network is back, or that the home has a new address. */
const CHECK_MS = 10_000;
const POLL_MS = 500;
/** A punch can take 35 s. */
const PUNCH_MS = 45_000;
/** The last packets get this long, because the other side may be gone. */
const GOODBYE_MS = 2_000;

type Socket = Awaited<ReturnType<DhtNode["punch"]>>;

/** Returns the tunnel. Each call of its methods runs a DHT node of its own. */
export function dhtTunnel(nodes: TunnelNodes, logger: Logger): SupportTunnel {
  const bootstrap =
    nodes === "public"
      ? bootstrapNodesOf(undefined, PACKAGED_NODE)
      : bootstrapNodesOf(nodes === "default" ? undefined : nodes);

  const withNode = <Result>(use: (dht: DhtNode) => Promise<Result>) => {
    const dht = new DhtNode(bootstrap, [], { monotonicMs: () => performance.now() });
    return use(dht).finally(() => dht.destroy());
  };
  return {
    serve: (secret, sshSocket, stopping) =>
      withNode((dht) => serve(dht, secret, sshSocket, stopping, logger)),
    connect: (secrets, stopping) => withNode((dht) => call(dht, secrets, stopping)),
  };
}

async function serve(
  dht: DhtNode,
  secret: Uint8Array,
  sshSocket: string,
  stopping: AbortSignal,
  logger: Logger,
): Promise<void> {
  const warn = (error: unknown) => logger.warn("support.failed", { reason: String(error) });
  const accept = (socket: Socket) => {
    if (stopping.aborted) return socket.destroy();

    const sshd = connect({ path: sshSocket, signal: stopping });
    sshd.on("error", (error) => {
      if (!stopping.aborted) warn(error);
      socket.destroy();
    });
    socket.once("close", () => sshd.destroy());
    join(socket, sshd, sshd);
  };
  const stopListening = dht.listen(secret, accept, warn);

  await Promise.race([keepAnnounced(dht, stopping, logger), whenAborted(stopping)]);

  // The DHT would otherwise keep the announcement for 20 minutes. Suspending waits for its withdrawal.
  stopListening();
  await withinGoodbye(dht.suspend());
}

/** The library notices neither a new public address, nor that a gateway which started offline has a network now. */
async function keepAnnounced(dht: DhtNode, stopping: AbortSignal, logger: Logger): Promise<void> {
  let before: string | null | undefined;
  while (!stopping.aborted) {
    const publicHost = await dht.probe([]).catch(() => null);
    const isChanged = publicHost !== before;
    if (stopping.aborted) return;

    if (publicHost === null && isChanged) logger.warn("dht.unreachable");
    if (publicHost !== null && before !== undefined && (isChanged || !dht.isFindable)) dht.announce();
    before = publicHost;

    // The library has no event for a finished announcement.
    let isAwaited = publicHost !== null && (isChanged || !dht.isFindable);
    for (let waitedMs = 0; waitedMs < CHECK_MS && !stopping.aborted; waitedMs += POLL_MS) {
      await sleep(POLL_MS);
      if (isAwaited && dht.isFindable) logger.info("support.announced");
      isAwaited &&= !dht.isFindable;
    }
  }
}

async function call(
  dht: DhtNode,
  secrets: readonly Uint8Array[],
  stopping: AbortSignal,
): Promise<TunnelOutcome> {
  if ((await dht.probe([]).catch(() => null)) === null) return "no-dht";

  const signal = AbortSignal.any([stopping, AbortSignal.timeout(PUNCH_MS)]);
  const attempts = await Promise.allSettled(secrets.map((secret) => dht.punch(secret, signal)));
  const [socket, ...others] = attempts.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
  if (stopping.aborted) return "ended";
  if (others.length > 0) return "several";
  if (socket === undefined) return attempts.every(isNotFound) ? "not-found" : "no-path";
  if (socket.destroyed) return "no-path";

  const closed = new Promise((resolve) => socket.once("close", resolve));
  socket.once("end", () => socket.end());
  join(socket, process.stdin, process.stdout);

  // ssh signals this process as soon as it has written its last message, which must still reach sshd.
  await Promise.race([closed, whenAborted(stopping).then(() => withinGoodbye(closed))]);
  process.stdin.destroy();
  return "ended";
}

function isNotFound(attempt: PromiseSettledResult<Socket>): boolean {
  return attempt.status === "rejected" && (attempt.reason as MeetingFailed).reason === "not-found";
}

/** Copies in both directions, at the speed of the slower side. */
function join(socket: Socket, input: Readable, output: Writable): void {
  socket.on("data", (bytes: Uint8Array) => output.write(bytes) || socket.pause());
  output.on("drain", () => socket.resume());
  socket.on("end", () => output.end());

  input.on("data", (bytes: Uint8Array) => socket.write(bytes) || input.pause());
  socket.on("drain", () => input.resume());
  input.on("end", () => socket.end());
}

async function whenAborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, "abort");
}

async function withinGoodbye(work: Promise<unknown>): Promise<void> {
  await Promise.race([work.catch(() => {}), sleep(GOODBYE_MS, undefined, { ref: false })]);
}
