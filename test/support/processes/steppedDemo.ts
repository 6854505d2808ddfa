/** Runs `edso demo` with quarter hours on a stepped clock, for tests that need a block at a known moment. */
import { join } from "node:path";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { type DemoLine, DemoProcess } from "./demoProcess.ts";
import { nextBlock } from "./nextBlock.ts";
import { type SteppedClock, withSteppedClock } from "./steppedClock.ts";

export type SteppedDemo = {
  readonly demo: DemoProcess;
  readonly dataDir: string;
  readonly clock: SteppedClock;
  /** Ends the current interval on these gateways, by default on all, and returns the line that the demo prints. */
  readonly nextLine: (names?: readonly string[]) => Promise<DemoLine>;
};

/**
 * Starts a demo, passes its first boundary, and ends it after `use`.
 *
 * @param names The gateways that the demo starts with these options.
 */
export function withSteppedDemo(
  names: readonly string[],
  options: readonly string[],
  use: (street: SteppedDemo) => Promise<void>,
): Promise<void> {
  return withSteppedClock((clock) =>
    withTemporaryDirectory(async (directory) => {
      const dataDir = join(directory, "street");
      const demo = new DemoProcess(
        dataDir,
        "--gateways",
        `${names.length}`,
        "--interval-seconds",
        "900",
        ...options,
      );
      const gatewaysOf = (running: readonly string[]) =>
        running.map((name) => ({ directory: join(dataDir, name) }));
      const nextLine = async (running = names) => demo.lineAt(await nextBlock(clock, gatewaysOf(running)));
      try {
        await nextBlock(clock, gatewaysOf(names));
        await use({ demo, dataDir, clock, nextLine });
      } finally {
        demo.kill("SIGINT");
        await demo.ended();
      }
    }),
  );
}
