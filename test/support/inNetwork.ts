/** Runs edso processes in their own network namespace. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { OwnNetwork } from "./ownNetwork.ts";

/** Runs `use` in a new network, and stops its processes before it closes the network. */
export async function inNetwork(
  use: (network: OwnNetwork, running: ChildProcess[]) => Promise<void>,
): Promise<void> {
  const network = await OwnNetwork.open();
  const running: ChildProcess[] = [];
  try {
    await use(network, running);
  } finally {
    const ended = running.map((child) => once(child, "close"));
    for (const child of running) child.kill("SIGTERM");
    await Promise.all(ended);
    await network.close();
  }
}

/** Waits until the process has logged the event. */
export async function logged(child: ChildProcess, event: string): Promise<void> {
  if (child.stdout === null) throw new Error("it has no stdout");
  for await (const line of createInterface({ input: child.stdout })) {
    if (JSON.parse(line).event !== event) continue;
    child.stdout.resume();
    return;
  }
  throw new Error(`it ended without ${event}`);
}
