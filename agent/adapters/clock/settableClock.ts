/** The web UI's access to the system clock. It has no privileges, so edso-clock@.service sets the clock for it. */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { Clock } from "../../ports/clock.ts";
import type { ClockStep, SettableClock } from "../../ports/settableClock.ts";
import { openClock, rememberClockSet } from "./openClock.ts";

export type SettableClockOptions = {
  readonly dataDirectory: string;
  /** Returns the `clock.trust` setting. It is read at the first check. */
  readonly trust: () => Parameters<typeof openClock>[0];
  readonly socketPath?: string;
};

/** @source systemd/edso-clock.socket */
const SOCKET_PATH = "/run/edso-clock.sock";
/** A little more than the service's own time limit. */
const STEP_LIMIT_MS = 25_000;
/** Lets a time daemon answer the first query, so that the wizard does not ask for the time needlessly. */
const FIRST_ANSWER_MS = 500;

/** Returns the clock, and a function that stops watching it. Nothing is watched before the first check. */
export function settableClock({
  dataDirectory,
  trust,
  socketPath = SOCKET_PATH,
}: SettableClockOptions): SettableClock & { close(): Promise<void> } {
  const closers: (() => Promise<void>)[] = [];
  let watched: Promise<Clock> | undefined;
  let isConfirmed = false;
  const watch = async () => {
    const clock = await openClock(trust(), dataDirectory, closers);
    if (clock.trust() === "unsynchronised") await sleep(FIRST_ANSWER_MS);
    return clock;
  };
  return {
    nowMs: () => Date.now(),
    isSet: async () => {
      watched ??= watch();
      return isConfirmed || (await watched).trust() !== "unsynchronised";
    },
    step: (toMs) => step(socketPath, toMs),
    confirm: async () => {
      await confirmTime(dataDirectory, socketPath);
      isConfirmed = true;
    },
    close: async () => {
      await watched;
      for (const close of closers) await close();
    },
  };
}

/**
 * Records that a person has confirmed the time, and stores it in the real-time clock, if there is one. File system
 * errors are passed on.
 */
export async function confirmTime(dataDirectory: string, socketPath = SOCKET_PATH): Promise<void> {
  await rememberClockSet(dataDirectory);

  // The kernel updates a real-time clock only while a time server answers. The service logs its own failure, and the
  // confirmation holds for this boot without it.
  await ask(socketPath, "store");
}

async function step(path: string, toMs: number): Promise<ClockStep> {
  const answer = await ask(path, (toMs / 1_000).toFixed(3));
  return answer === "set" || answer === "synchronised" ? answer : "unavailable";
}

/** Returns the service's answer, which is empty if the service is missing or silent. */
async function ask(path: string, request: string): Promise<string> {
  const socket = connect({ path });
  socket.setTimeout(STEP_LIMIT_MS, () => socket.destroy());
  socket.write(`${request}\n`);
  return (await text(socket).catch(() => "")).trim();
}
