/** Lets gateways in memory call one that does not know them, as they keep calling a restored founder. */
import type {
  RequestHandler,
  Transport,
  UnknownCallerHandler,
  UnknownCallers,
} from "../../../agent/ports/transport.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { identityNamed } from "./homes.ts";

export class MemoryCallers {
  readonly #transports = new Map<string, Transport>();
  readonly #servers = new Map<string, RequestHandler>();
  readonly #listeners = new Map<string, UnknownCallerHandler | null>();

  of(name: string): UnknownCallers {
    return { serveUnknown: (handler) => void this.#listeners.set(name, handler) };
  }

  wrap(name: string, transport: Transport): Transport {
    this.#transports.set(name, transport);
    return wrappedTransport(transport, {
      serve: (handler) => {
        this.#servers.set(name, handler);
        transport.serve(handler);
      },
    });
  }

  /** Makes one running gateway call another, if only the caller knows the other. The call goes on as time passes. */
  call(from: string, to: string): void {
    const listener = this.#listeners.get(to);
    if (!listener?.isWanted() || !this.#knows(from, to) || this.#knows(to, from)) return;
    const request = async (bytes: Uint8Array) =>
      (await this.#servers.get(from)?.({ peerId: identityNamed(to).peerId, bytes })) ??
      Promise.reject(new Error(`${from} does not answer`));
    void listener.meet({ peerId: identityNamed(from).peerId, request });
  }

  #knows(name: string, other: string): boolean {
    const peers = this.#transports.get(name)?.peers() ?? [];
    return peers.some(({ peerId }) => peerId === identityNamed(other).peerId);
  }
}
