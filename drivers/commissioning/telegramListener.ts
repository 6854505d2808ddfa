/** Listens on a port with one serial setting, for no longer than it takes to rule that setting out. */
import type { ScanOptions } from "../../agent/ports/commissioning.ts";
import type { TelegramDefinition } from "../definition/telegramDefinition.ts";
import { readLineAddress } from "../modbus/lineAddress.ts";
import { REQUEST } from "../telegram/readOutRequest.ts";
import { portParity, Receiver } from "../telegram/receiver.ts";
import type { FoundTelegram } from "../telegram/telegram.ts";
import { isUnread, type UnreadFormat } from "../telegram/unreadFormats.ts";

/** Long enough to receive a complete telegram from the slowest meter. */
const TELEGRAM_MS = 12_000;
/** A gap of this length separates two telegrams. A Linky meter never makes one. */
const PAUSE_MS = 1_200;
/** Data without such a gap holds a complete telegram after this time, even at 1200 baud. */
const UNBROKEN_MS = 6_000;
/** This many bytes without a telegram mean that the meter uses a different baud rate. */
const MOST_NOISE_BYTES = 16_384;

/** A port, and a signal that stops the listening. */
export type Place = Pick<ScanOptions, "port" | "signal" | "onListen">;

/** What was received with one setting. */
export type Listened = FoundTelegram | UnreadFormat | "noise" | "silence";

/**
 * Listens with the setting of `kind` until a telegram of any format arrives. It requests one if `kind` needs
 * that.
 *
 * @throws DriverError `DRIVER_PORT_OPEN`
 */
export async function listen(
  { port, signal }: Place,
  kind: TelegramDefinition,
  firstByteMs: number,
): Promise<Listened> {
  let settle = (_: Listened): void => {};
  const listened = new Promise<Listened>((resolve) => {
    settle = resolve;
  });
  let brief: FoundTelegram | null = null;
  const end = (): void => {
    const pending = receiver.pending();
    settle(brief ?? (isUnread(pending) ? pending : limits.hasHeard() ? "noise" : "silence"));
  };
  const limits = listeningLimits(kind, firstByteMs, end);
  const receiver = new Receiver(readLineAddress(port), {
    path: port,
    baudRate: kind.serial.baudRate,
    parity: portParity(kind),
    key: null,
    onTelegram: (found) => {
      // A brief DLMS list has no serial number, but the full list that follows it has.
      if (typeof found.content !== "string" && found.content.isBrief) brief = found;
      else settle(found);
    },
    onLost: end,
    onTraffic: ({ direction, bytes }) => direction === "received" && limits.count(bytes.length),
  });
  try {
    await receiver.open();
    limits.start();
    if (kind.isAsked) receiver.ask(kind.changesBaudRate);
    signal.addEventListener("abort", end);
    return signal.aborted ? "silence" : await listened;
  } finally {
    signal.removeEventListener("abort", end);
    limits.stop();
    await receiver.close();
  }
}

/** Counts the received bytes, and calls `end` when further listening cannot find a telegram. */
function listeningLimits(kind: TelegramDefinition, firstByteMs: number, end: () => void) {
  // An adapter or an optical read head may echo the request.
  let byteCount = kind.isAsked ? -REQUEST.length : 0;
  let lastAtMs = Number.NEGATIVE_INFINITY;
  let unbrokenSinceMs = 0;
  let timers: NodeJS.Timeout[] = [];
  let pause: NodeJS.Timeout | undefined;
  return {
    hasHeard: () => byteCount > 0,
    start: (): void => {
      pause = kind.format === "linky-historic" ? setTimeout(end, PAUSE_MS) : undefined;
      timers = [
        setTimeout(() => byteCount > 0 || end(), firstByteMs),
        setTimeout(end, kind.isAsked ? kind.timing.answerTimeoutMs : TELEGRAM_MS),
      ];
    },
    count: (bytes: number): void => {
      const nowMs = performance.now();
      if (nowMs - lastAtMs > PAUSE_MS) unbrokenSinceMs = nowMs;
      lastAtMs = nowMs;
      byteCount += bytes;
      pause?.refresh();
      const isUnbroken = !kind.isAsked && nowMs - unbrokenSinceMs > UNBROKEN_MS;
      // The receiver first parses these bytes, which may complete a telegram.
      if (isUnbroken || byteCount > MOST_NOISE_BYTES) queueMicrotask(end);
    },
    stop: (): void => {
      for (const timer of [pause, ...timers]) clearTimeout(timer);
    },
  };
}
