/** Lets code that runs in the test's process end as a killed process does. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const WRITES = ["open", "mkdir", "rename", "link", "rm"] as const;

/** Runs `act` so that neither the write with this number nor any cleaning up happens. Returns false if it needed fewer. */
export async function dyingBefore(write: number, act: () => Promise<unknown>): Promise<boolean> {
  const real = { ...fs.promises };
  let count = 0;
  for (const name of WRITES)
    fs.promises[name] = (...args) =>
      ++count >= write ? Promise.reject(new Error("dead")) : real[name](...args);
  syncBuiltinESMExports();
  await act().catch(() => {});
  for (const name of WRITES) fs.promises[name] = real[name];
  syncBuiltinESMExports();
  return count >= write;
}
