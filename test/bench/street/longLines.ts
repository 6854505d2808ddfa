/** Lines that take their time, without a kernel that has netem: each gateway is called through a port that holds bytes back. */
import { connect, createServer, type Server, type Socket } from "node:net";
import type { GatewayPlace } from "../../../agent/cli/demo/setup.ts";

/** The gateway's own port, at another address of the loopback. */
const HOST = "127.0.0.2";

/** Owns the ports. */
export class LongLines {
  /** Half of it is added each way. */
  roundTripMs = 0;
  /** Open connections. */
  carried = 0;
  readonly #servers: Server[] = [];

  /** @returns the address to enrol for that gateway */
  readonly addressesOf = ({ port }: GatewayPlace): readonly string[] => {
    const server = createServer({ noDelay: true }, (caller) => {
      const called = connect({ host: "127.0.0.1", port, noDelay: true });
      this.carried += 1;
      caller.on("close", () => {
        this.carried -= 1;
      });
      this.#carry(caller, called);
      this.#carry(called, caller);
    });
    this.#servers.push(server.listen(port, HOST));
    return [`/ip4/${HOST}/tcp/${port}`];
  };

  close(): void {
    for (const server of this.#servers) server.close();
  }

  #carry(from: Socket, to: Socket): void {
    const waiting: Buffer[] = [];
    from.on("data", (bytes) => {
      waiting.push(bytes);
      setTimeout(() => to.write(waiting.shift()!), this.roundTripMs / 2);
    });
    from.on("error", () => from.destroy());
    from.on("close", () => to.destroy());
  }
}
