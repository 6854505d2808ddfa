/** Repeats the reads that identify a meter, because one lost response can hide its model or suggest another. */

import type { RegisterRead } from "../reading/plan.ts";
import type { ProbedWords, WireProbe } from "./wireProbe.ts";

type PatientReader = (read: RegisterRead) => Promise<Exclude<ProbedWords, "lost">>;

/**
 * Returns a reader that repeats a lost read once. Some devices ignore every read of a register that they lack, so after a
 * repetition has been lost too, the reader repeats nothing until the device responds again.
 */
export function patientReader(
  probe: WireProbe,
  unitId: number,
  timeoutMs: number,
  signal: AbortSignal,
): PatientReader {
  const pause = () => new Promise((resolve) => setTimeout(resolve, timeoutMs));
  const repeat = async (read: RegisterRead): Promise<ProbedWords> => {
    // A device may be busy, need a pause between requests, or still be working on the first one.
    await pause();
    if (signal.aborted) return "lost";
    const words = await probe.words(unitId, read, 2 * timeoutMs);
    // If that was the first response, another one follows. On RTU it would pass for the response to the next read.
    if (words !== "lost") await pause();
    return words;
  };
  let ignoresReads = false;
  return async (read) => {
    const first = await probe.words(unitId, read, timeoutMs);
    const words = first === "lost" && !ignoresReads ? await repeat(read) : first;
    ignoresReads = words === "lost";
    return words === "lost" ? null : words;
  };
}
