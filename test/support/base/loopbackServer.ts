/** TCP servers on loopback that live as long as a test needs them. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { withCrc } from "../../../drivers/modbus/crc16.ts";
import type { RegisterRead } from "../../../drivers/reading/plan.ts";

/** Register values, null to refuse the address, the number of another Modbus exception, or no answer. */
export type Served = readonly number[] | null | number | "silence";

/** Serves each connection with `serve` while `act` runs. `act` receives `127.0.0.1:port`. */
export async function withServer(
  serve: (socket: Socket) => void,
  act: (address: string) => Promise<void>,
): Promise<void> {
  const server = createServer((socket) => serve(socket.on("error", () => {}).resume())).listen(
    0,
    "127.0.0.1",
  );
  await once(server, "listening");
  await act(`127.0.0.1:${(server.address() as AddressInfo).port}`).finally(() => server.close());
}

/**
 * Returns a Modbus server that understands only the given framing.
 * @param answer Answers a read. It also receives the number of earlier reads on the connection.
 */
export function modbusServer(
  answer: (read: RegisterRead, unitId: number, before: number) => Served | Promise<Served>,
  framing: "tcp" | "rtu+tcp" = "tcp",
): (socket: Socket) => void {
  return (socket) => {
    let before = 0;
    socket.on("data", async (bytes: Buffer) => {
      if (bytes.length !== (framing === "tcp" ? 12 : 8)) return;
      const request = bytes.subarray(framing === "tcp" ? 6 : 0);
      const [unitId = 0, code = 0] = request;
      const read = {
        table: code === 4 ? "input" : "holding",
        address: request.readUInt16BE(2),
        count: request.readUInt16BE(4),
      } as const;
      const served = (await answer(read, unitId, before++)) ?? 2;
      if (served === "silence") return;
      const body =
        typeof served === "number"
          ? [unitId, code | 0x80, served]
          : [unitId, code, 2 * served.length, ...served.flatMap((word) => [word >> 8, word & 0xff])];
      socket.write(
        framing === "tcp"
          ? Buffer.from([...bytes.subarray(0, 5), body.length, ...body])
          : withCrc(Buffer.from(body)),
      );
    });
  };
}

/** Returns a server that sends the telegram to every connection ten times a second. */
export function telegramServer(telegram: Uint8Array): (socket: Socket) => void {
  return (socket) => {
    const timer = setInterval(() => socket.write(telegram), 100);
    socket.on("close", () => clearInterval(timer));
  };
}
