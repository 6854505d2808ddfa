/** A request protocol of its own between the gateways on the roster. It is used only for news, so each message is a change. */
import { noteChange } from "../../../base/ticks.ts";
import type { RequestChannel, RequestHandler, RequestLimits } from "../../../ports/transport.ts";
import type { PeerLinks } from "../links/peerLinks.ts";
import { TransportError } from "../transportError.ts";
import { RequestStreams, type RequestStreamsOptions } from "./requestStreams.ts";

/** The libp2p implementation of {@link RequestChannel}. */
export class Libp2pRequestChannel implements RequestChannel {
  readonly streams: RequestStreams;
  readonly #links: PeerLinks;

  constructor(options: RequestStreamsOptions, links: PeerLinks) {
    this.streams = new RequestStreams(options);
    this.#links = links;
  }

  serve(handler: RequestHandler | null): void {
    this.streams.serve(handler && (async (request) => Promise.resolve(handler(request)).finally(noteChange)));
  }

  async ask(peerId: string, bytes: Uint8Array, limits: RequestLimits): Promise<Uint8Array> {
    const [connection] = this.#links.connections(peerId);
    if (connection === undefined) throw new TransportError("TRANSPORT_NOT_CONNECTED", { peerId });
    const response = await this.streams.request(connection, bytes, limits);
    noteChange();
    return response;
  }
}
