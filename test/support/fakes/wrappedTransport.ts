/** Wraps a transport so that a test can replace some of its methods. */
import type { Transport } from "../../../agent/ports/transport.ts";

/** Returns a transport that forwards every call except those in `changes`. */
export function wrappedTransport(transport: Transport, changes: Partial<Transport>): Transport {
  return {
    maxAnswerBytes: transport.maxAnswerBytes,
    ...(transport.surplusTopic && { surplusTopic: transport.surplusTopic }),
    ...(transport.uploadNoticeChannel && { uploadNoticeChannel: transport.uploadNoticeChannel }),
    ...(transport.gatewayReportChannel && { gatewayReportChannel: transport.gatewayReportChannel }),
    ...(transport.recoveryChannel && { recoveryChannel: transport.recoveryChannel }),
    start: (validate) => transport.start(validate),
    stop: () => transport.stop(),
    publish: (channel, bytes) => transport.publish(channel, bytes),
    request: (peerId, bytes, limits) => transport.request(peerId, bytes, limits),
    setRoster: (roster) => transport.setRoster(roster),
    serve: (handler) => transport.serve(handler),
    peers: () => transport.peers(),
    counters: () => transport.counters(),
    refusals: () => transport.refusals(),
    ...changes,
  };
}
