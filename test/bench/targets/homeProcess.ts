/**
 * Measures the gateways of homes in a process of its own, which also simulates their meters. Other measurements block
 * their process for seconds. The meters would then time out, and the count would include the catch-up readings.
 */

import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { Figure, Run } from "./figure.ts";

const SCRIPT = join(import.meta.dirname, "homeMain.ts");

export async function measureHomeApart({ tell: _, ...run }: Run): Promise<readonly Figure[]> {
  const child = fork(SCRIPT, [JSON.stringify(run)], { execArgv: ["--import", "tsx"] });
  const results: (readonly Figure[])[] = [];
  child.on("message", (figures: readonly Figure[]) => results.push(figures));
  const [exit] = await once(child, "close");
  if (results[0] === undefined) throw new Error(`its process ended with status ${exit}`);
  return results[0];
}
