/** A request protocol of its own between the gateways on the roster. */
import { noteChange } from "../../../base/ticks.ts";
import type { RequestChannel, RequestHandler, RequestLimits } from "../../../ports/transport.ts";
import type { PeerLinks } from "../links/peerLinks.ts";
import { TransportError } from "../transportError.ts";
import { RequestStreams, type RequestStreamsOptions } from "./requestStreams.ts";

/** The libp2p implementation of {@link RequestChannel}. */
export class Libp2pRequestChannel implements RequestChannel {
  readonly streams: RequestStreams;
  readonly #links: PeerLinks;
  readonly #onMessage: () => void;

  /** @param onMessage by default, each message is a change, because most protocols send nothing but news */
  constructor(options: RequestStreamsOptions, links: PeerLinks, onMessage = noteChange) {
    this.streams = new RequestStreams(options);
    this.#links = links;
    this.#onMessage = onMessage;
  }

  serve(handler: RequestHandler | null): void {
    this.streams.serve(
      handler && (async (request) => Promise.resolve(handler(request)).finally(this.#onMessage)),
    );
  }

  async ask(peerId: string, bytes: Uint8Array, limits: RequestLimits): Promise<Uint8Array> {
    const [connection] = this.#links.connections(peerId);
    if (connection === undefined) throw new TransportError("TRANSPORT_NOT_CONNECTED", { peerId });
    const response = await this.streams.request(connection, bytes, limits);
    this.#onMessage();
    return response;
  }
}
