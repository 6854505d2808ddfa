/** Strangers on the lab's internet who call a port, say nothing, and call again when they are cut off. */
import { spawn } from "node:child_process";
import type { Lab } from "./lab.ts";

const CALLERS = 50;
const PROGRAM = `const call = () => require("node:net").connect(4001, process.argv[1]).resume()
  .on("error", () => {}).on("close", () => setTimeout(call, 1000));
for (let caller = 0; caller < ${CALLERS}; caller += 1) call();`;

/** They end with the lab. @param lab built @param home that is called; null for the relay */
export function callSilently(lab: Lab, home: number | null): void {
  const [command = "", ...before] = lab.inside("internet");
  spawn(command, [...before, process.execPath, "-e", PROGRAM, lab.publicHost(home)], { stdio: "ignore" });
}
