/**
 * The relay that `relay.ts` measures. The first message names its streets, and it answers each with its resource use.
 */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { startRelay } from "../../agent/adapters/transport/relay/relayServer.ts";
import { liveClock } from "../support/base/liveClock.ts";
import { eventLog } from "../support/fakes/eventLog.ts";
import { withoutPasses } from "../support/network/withoutPasses.ts";

const [streets] = await once(process, "message");
const relay = await startRelay({
  secretKey: Uint8Array.from(randomBytes(32)),
  listen: ["/ip4/127.0.0.1/tcp/0"],
  ...withoutPasses(streets),
  bytesADay: 2e9,
  clock: liveClock,
  logger: eventLog(),
});
process.on("message", tell).on("disconnect", () => process.exit());
tell();

function tell(): void {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  process.send?.({
    address: relay.addresses()[0],
    cpuSeconds: (userCPUTime + systemCPUTime) / 1e6,
    peakMib: Math.round(maxRSS / 1024),
    connected: relay.use().reduce((sum, { connected }) => sum + connected, 0),
    bytes: relay.use().reduce((sum, { bytesToday }) => sum + bytesToday, 0),
  });
}
