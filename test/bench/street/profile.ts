/**
 * Profiles the CPU time of one interval with perf. Unlike V8's profiler, perf samples all threads and the kernel, and
 * only while they run.
 */
import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

/** With these flags Node gives perf the names of its functions. */
export const PROFILE_FLAGS = [
  "--perf-basic-prof",
  "--interpreted-frames-native-stack",
  "--no-logfile-per-isolate",
  "--logfile=/dev/null",
];

const run = promisify(execFile);
const MAX_STACKS_BYTES = 256 * 1024 * 1024;
/** A sample belongs to the first of these categories that matches a function on its stack. */
const COSTS: readonly (readonly [string, RegExp])[] = [
  ["collecting garbage", /Heap::Collect|Scaveng|Marking|Sweep/],
  ["compiling", /compiler::|Compiler::/],
  ["signatures", /ecp_nistz256|ecdsa|\bBN_|\bbn_|verifyOneShot|signOneShot/],
  ["looking who is connected", /JS:.?(peers|#look|#check) /],
  [
    "sending and receiving",
    /JS:.?(\S*(sendRpc\w*|forwardMessage)|processSendQueue|onStreamRead|uncork|clearBuffer) |tcp_/,
  ],
  [
    "validating, voting, settling",
    /JS:.?(#?(judge|validate)\w*|#apply|#perform|#decide|commit|assembleBlock|buildProposal) /,
  ],
  [
    "sending and receiving",
    /JS:.?(\S*Received(Message|Rpc)|handleControlMessage|decodeRpc|heartbeat|maybeYield) /,
  ],
];

/** Returns one process's CPU time in ms by category, largest first. The processes need {@link PROFILE_FLAGS}. */
export async function profileOf(
  pids: readonly number[],
  forMs: number,
): Promise<readonly (readonly [string, number])[]> {
  const { stdout } = await withTemporaryDirectory(async (directory) => {
    const file = join(directory, "perf.data");
    const eachMs = ["--event=cpu-clock", "--freq=1000", "-g", "--no-buildid-cache"];
    await run("perf", [
      "record",
      ...eachMs,
      `--pid=${pids.join()}`,
      `--output=${file}`,
      "sleep",
      `${forMs / 1000}`,
    ]);
    return run("perf", ["script", `--input=${file}`, "--fields=comm,ip,sym"], {
      maxBuffer: MAX_STACKS_BYTES,
    });
  });
  await Promise.all(pids.map((pid) => rm(`/tmp/perf-${pid}.map`, { force: true })));
  const sums = new Map<string, number>();
  for (const stack of stdout.trim().split("\n\n")) {
    const cost = COSTS.find(([, functions]) => functions.test(stack))?.[0] ?? "all else";
    sums.set(cost, (sums.get(cost) ?? 0) + 1 / pids.length);
  }
  return [...sums].sort(([, left], [, right]) => right - left);
}
