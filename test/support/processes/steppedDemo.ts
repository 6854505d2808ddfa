/** Runs `edso demo` with quarter hours on a stepped clock, for tests that need a block at a known moment. */
import { join } from "node:path";
import { type DemoLine, DemoProcess } from "./demoProcess.ts";
import { passBoundary } from "./nextBlock.ts";
import { type SteppedClock, withSteppedDirectory } from "./steppedClock.ts";

/** The gateways of a demo of the default size. */
export const FOUR_GATEWAYS = ["dep1", "dep2", "dep3", "home4"] as const;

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
  return withSteppedDirectory(async (clock, directory) => {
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
    const nextLine = async (running = names) => {
      const height = demo.lines.length + 1;
      await passBoundary(clock, gatewaysOf(running));
      return demo.lineAt(height);
    };
    try {
      await passBoundary(clock, gatewaysOf(names));
      await use({ demo, dataDir, clock, nextLine });
    } finally {
      demo.kill("SIGINT");
      await demo.ended();
    }
  });
}
