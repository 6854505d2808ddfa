/**
 * Simulates strangers on the lab's internet who connect to a port, send nothing, and reconnect when they are
 * disconnected.
 */
import { spawn } from "node:child_process";
import type { Lab } from "./lab.ts";

const CALLERS = 50;
const PROGRAM = `const call = () => require("node:net").connect(4001, process.argv[1]).resume()
  .on("error", () => {}).on("close", () => setTimeout(call, 1000));
for (let caller = 0; caller < ${CALLERS}; caller += 1) call();`;

/** Starts the connections to a home, or to the relay if `home` is null. They end when the lab is removed. */
export function callSilently(lab: Lab, home: number | null): void {
  const [command = "", ...before] = lab.inside("internet");
  spawn(command, [...before, process.execPath, "-e", PROGRAM, lab.publicHost(home)], { stdio: "ignore" });
}
