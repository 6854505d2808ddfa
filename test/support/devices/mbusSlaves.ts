/**
 * Simulated wired M-Bus meters behind a level converter, on a terminal device or on a TCP port. They follow
 * the standard and share no code with the driver.
 *
 * @source The M-Bus: A Documentation, Rev. 4.8, sections 5.5 (frame count bit) and 7.1 (selection)
 */
import { type AddressInfo, createServer, type Socket } from "node:net";
import { SimulatedTty } from "../../../drivers/simulator/simulatedTty.ts";
import {
  HEAT_RECORDS,
  MBUS_LAYOUTS,
  type MbusIdentity,
  type MbusValues,
  responseFrame,
  secondaryAddress,
} from "./mbusFrames.ts";

/** One simulated meter. */
export type MbusSlave = MbusIdentity & {
  readonly address: number;
  /** Returns the current records of each telegram. */
  readonly telegrams: () => readonly (readonly number[])[];
  /** True for an old meter without secondary addressing. */
  readonly ignoresSelection?: boolean;
  /** True for a meter that does not return to its first telegram when it is selected. */
  readonly keepsPosition?: boolean;
  isOff?: boolean;
};

/** How the converter behaves. */
export type ConverterOptions = {
  readonly echoes?: boolean;
  /** If set, bytes take as long as they do at this baud rate. By default they take no time. */
  readonly pacedAt?: number;
  /** The meters' response time, with `pacedAt`. The default is 40. */
  readonly responseMs?: number;
};

/** A running converter. `port` is what a configuration names. */
export type MbusConverter = { readonly port: string; readonly bus: MbusSlaves; close(): Promise<void> };

type LinkState = { isSelected: boolean; position: number; access: number; last: [number, Buffer] | null };

const ACK = Buffer.from([0xe5]);
const SELECTED = 253;
const EVERYONE = 254;
const EVERYONE_SILENTLY = 255;
const PIECE_BYTES = 16;

/** Returns an electricity meter with one of the {@link MBUS_LAYOUTS}. */
export function electricityMeter(
  layout: keyof typeof MBUS_LAYOUTS,
  address: number,
  id: string,
  values: () => MbusValues,
): MbusSlave {
  const { telegrams, ...kind } = MBUS_LAYOUTS[layout];
  return { ...kind, address, id, telegrams: () => telegrams(values()) };
}

/** Returns a heat meter. */
export function heatMeter(address: number, id: string): MbusSlave {
  return { address, id, manufacturer: "LUG", medium: 4, telegrams: () => [HEAT_RECORDS] };
}

/** The meters on one bus. */
export class MbusSlaves {
  /** Every frame that the master has sent. */
  readonly requests: Buffer[] = [];
  /** Changes or drops a response on its way to the master. */
  disturb: (response: Buffer) => Buffer = (response) => response;
  readonly #states: ReadonlyMap<MbusSlave, LinkState>;
  #received: Buffer = Buffer.alloc(0);

  constructor(slaves: readonly MbusSlave[]) {
    this.#states = new Map(
      slaves.map((one) => [one, { isSelected: false, position: 0, access: 0, last: null }]),
    );
  }

  /** Takes bytes from the master, and returns what the meters send back. */
  hear(bytes: Uint8Array): Buffer {
    this.#received = Buffer.concat([this.#received, bytes]);
    const responses: Buffer[] = [];
    for (let body = this.#nextBody(); body !== null; body = this.#nextBody()) {
      const request = body;
      const sent = [...this.#states].flatMap(([slave, state]) =>
        slave.isOff ? [] : (respond(slave, state, request) ?? []),
      );
      if (sent.length > 0) responses.push(this.disturb(collide(sent)));
    }
    return Buffer.concat(responses);
  }

  #nextBody(): Buffer | null {
    for (; this.#received.length >= 5; this.#received = this.#received.subarray(1)) {
      const [start, length = 0, again, second] = this.#received;
      const isLong = start === 0x68 && second === 0x68 && length === again;
      if (start !== 0x10 && !isLong) continue;
      const [from, to] = isLong ? [4, 4 + length] : [1, 3];
      if (this.#received.length < to + 2) return null;
      const body = this.#received.subarray(from, to);
      const sum = body.reduce((total, byte) => total + byte, 0) % 256;
      if (this.#received[to] !== sum || this.#received[to + 1] !== 0x16) continue;
      this.requests.push(this.#received.subarray(0, to + 2));
      this.#received = this.#received.subarray(to + 2);
      return body;
    }
    return null;
  }
}

/** Connects the meters to a terminal device. With `onlyAt`, they respond at that baud rate only. */
export async function mbusOnTty(
  slaves: readonly MbusSlave[],
  options: ConverterOptions & { readonly onlyAt?: number } = {},
): Promise<MbusConverter & { readonly tty: SimulatedTty }> {
  const bus = new MbusSlaves(slaves);
  const converter = converterOf(bus, options, (bytes) => tty.write(bytes));
  const tty: SimulatedTty = await SimulatedTty.open(async (bytes) => {
    if (options.onlyAt === undefined || (await tty.baudRate()) === options.onlyAt) converter.hear(bytes);
  });
  const close = () => {
    converter.stop();
    return tty.close();
  };
  return { port: tty.path, bus, tty, close };
}

/** Connects the meters to a TCP port on loopback. */
export async function mbusOnTcp(
  slaves: readonly MbusSlave[],
  options: ConverterOptions = {},
): Promise<MbusConverter> {
  const bus = new MbusSlaves(slaves);
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    const converter = converterOf(bus, options, (bytes) => socket.write(bytes));
    sockets.add(socket);
    socket.on("data", converter.hear).on("error", () => {});
    socket.on("close", () => {
      converter.stop();
      sockets.delete(socket);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const close = () => {
    for (const socket of sockets) socket.destroy();
    return new Promise<void>((resolve) => server.close(() => resolve()));
  };
  return { port: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`, bus, close };
}

function converterOf(bus: MbusSlaves, options: ConverterOptions, write: (bytes: Uint8Array) => void) {
  const { echoes = false, pacedAt, responseMs = 40 } = options;
  const timers = new Set<NodeJS.Timeout>();
  const writeAfter = (delayMs: number, bytes: Uint8Array) => {
    const timer = setTimeout(() => timers.delete(timer) && write(bytes), delayMs);
    timers.add(timer);
  };
  const hear = (request: Uint8Array) => {
    const response = bus.hear(request);
    if (echoes) write(request);
    if (pacedAt === undefined) return response.length > 0 && write(response);
    for (let at = 0; at < response.length; at += PIECE_BYTES) {
      const piece = response.subarray(at, at + PIECE_BYTES);
      writeAfter(responseMs + ((request.length + at + piece.length) * 11_000) / pacedAt, piece);
    }
  };
  const stop = () => {
    for (const timer of timers) clearTimeout(timer);
  };
  return { hear, stop };
}

function respond(slave: MbusSlave, state: LinkState, body: Buffer): Buffer | null {
  const [control = 0, address, information] = body;
  if ((control & 0x4f) === 0x43 && address === SELECTED && information === 0x52) {
    state.isSelected = !slave.ignoresSelection && matches(body.subarray(3), secondaryAddress(slave));
    if (!state.isSelected) return null;
    state.last = null;
    if (!slave.keepsPosition) state.position = 0;
    return ACK;
  }
  const isMeant =
    address === SELECTED ? state.isSelected : address === slave.address || (address ?? 0) >= EVERYONE;
  if (!isMeant) return null;
  if (control === 0x40) {
    Object.assign(state, { position: 0, last: null, isSelected: state.isSelected && address !== SELECTED });
    return address === EVERYONE_SILENTLY ? null : ACK;
  }
  if ((control & 0x4f) !== 0x4b || address === EVERYONE_SILENTLY) return null;
  // An unchanged frame count bit means that the master missed the response, which is repeated as it was.
  if (state.last?.[0] === control) return state.last[1];
  const telegrams = slave.telegrams();
  const records = telegrams[state.position % telegrams.length] ?? [];
  state.position++;
  state.last = [control, responseFrame(slave, records, { address: slave.address, access: state.access++ })];
  return state.last[1];
}

/** F is a wildcard for each digit of the identification number, and FF for each other byte. */
function matches(mask: Buffer, own: readonly number[]): boolean {
  return own.every((byte, at) => {
    const wanted = mask[at] ?? 0;
    if (at >= 4) return wanted === 0xff || wanted === byte;
    return [0xf0, 0x0f].every((digit) => (wanted & digit) === digit || (wanted & digit) === (byte & digit));
  });
}

/** A meter sends a 0 by drawing current, so the master sees a 0 wherever any meter sends one. */
function collide(responses: readonly Buffer[]): Buffer {
  const length = Math.max(...responses.map((one) => one.length));
  return Buffer.from(
    Array.from({ length }, (_, at) => responses.reduce((bits, one) => bits & (one[at] ?? 0xff), 0xff)),
  );
}
