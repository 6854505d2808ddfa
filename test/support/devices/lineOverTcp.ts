/** A serial server that forwards bytes between TCP connections and a serial device. */
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { SerialPort } from "serialport";
import { wakeAfterPolls } from "../../../drivers/modbus/wakeAfterPolls.ts";

/** A running serial server. */
export interface LineOverTcp {
  /** The server's address, in the form `rtu+tcp://…`. */
  readonly path: string;
  /** The number of connections since the server started. */
  readonly accepted: number;
  /** Closes all connections, as servers do with idle clients. */
  drop(): Promise<void>;
  /** Stops accepting connections. */
  refuse(): Promise<void>;
  /** Accepts connections again, on the same port. */
  accept(): Promise<void>;
  /** Sets whether the server discards what the device sends. Connections stay open. */
  swallow(isSwallowing: boolean): void;
  stop(): Promise<void>;
}

/** Starts a server for the serial device, and waits until it listens. */
export async function startLineOverTcp(device: string, host = "127.0.0.1"): Promise<LineOverTcp> {
  const serial = new SerialPort({ path: device, baudRate: 9600 });
  serial.on("open", () => wakeAfterPolls(serial));
  await once(serial, "open");
  const sockets = new Set<Socket>();
  let isSwallowing = false;
  let accepted = 0;
  serial.on("data", (bytes: Buffer) => {
    if (!isSwallowing) for (const socket of sockets) socket.write(bytes);
  });
  const server = createServer((socket) => {
    accepted++;
    sockets.add(socket);
    socket.on("error", () => {});
    socket.on("close", () => sockets.delete(socket));
    socket.on("data", (bytes) => serial.write(bytes));
  });
  server.listen(0, host);
  await once(server, "listening");
  const address = server.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  const drop = async (): Promise<void> => {
    const closed = [...sockets].map((socket) => once(socket, "close"));
    for (const socket of sockets) socket.destroy();
    await Promise.all(closed);
  };
  const refuse = async (): Promise<void> => {
    if (!server.listening) return;
    server.close();
    await drop();
  };
  return {
    path: `rtu+tcp://${host}:${port}`,
    get accepted() {
      return accepted;
    },
    drop,
    refuse,
    accept: async () => {
      server.listen(port, host);
      await once(server, "listening");
    },
    swallow: (wanted) => {
      isSwallowing = wanted;
    },
    stop: async () => {
      await refuse();
      serial.close();
      await once(serial, "close");
    },
  };
}
