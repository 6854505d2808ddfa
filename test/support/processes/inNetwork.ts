/** Runs edso processes in their own network namespace. */

import type { EdsoProcess } from "./edsoProcess.ts";
import { OwnNetwork } from "./ownNetwork.ts";

/** Runs `use` in a new network, and stops its processes before it closes the network. */
export async function inNetwork(
  use: (network: OwnNetwork, running: EdsoProcess[]) => Promise<void>,
): Promise<void> {
  const network = await OwnNetwork.open();
  const running: EdsoProcess[] = [];
  try {
    await use(network, running);
  } finally {
    await Promise.all(running.map((one) => one.stop()));
    await network.close();
  }
}
