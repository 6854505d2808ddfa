/** Reads the reports that `edso update` and the operating system's update leave in a world-readable folder. */
import { open, stat } from "node:fs/promises";
import { join } from "node:path";
import type { LastUpdate, UpdateReport } from "../../ports/updateReport.ts";
import { hasEnded } from "./refusalCauses.ts";

const FOLDER = "/run/edso-update";
/** Ten times the length of the longest reported reason. */
const MAX_BYTES = 16_384;
export const STATES = ["updated", "refused", "returned", "failed"] as const;

/**
 * Returns access to the updater's report. The files are read again on each call, and a refusal whose cause has
 * ended is left out.
 *
 * @param root the folder that stands for `/`
 */
export function updateReport(folder = FOLDER, root = "/"): UpdateReport {
  return {
    last: async () => {
      const last = resultIn(await textOf(join(folder, "result.json")), STATES);
      return last?.state === "refused" && (await hasEnded(last, root, Date.now())) ? null : last;
    },
    systemFailure: async () => {
      const field = fieldsIn(await textOf(join(folder, "system.json")));
      const what = field("what");
      return what ? { what, why: field("why"), next: field("next") } : null;
    },
    systemUndone: async () => {
      const field = fieldsIn(await textOf(join(folder, "system-undone.json")));
      const at = field("at");
      const what = field("what");
      return at && what && !Number.isNaN(Date.parse(at))
        ? { at, what, why: field("why"), next: field("next") }
        : null;
    },
    isProved: () =>
      stat(join(folder, "on-trial")).then(
        () => false,
        (error: NodeJS.ErrnoException) => error.code === "ENOENT",
      ),
  };
}

/**
 * Returns an empty string if the report cannot be read, so that the agent can still report the rest of its
 * status.
 */
export async function textOf(path: string): Promise<string> {
  try {
    const file = await open(path);
    try {
      const { bytesRead, buffer } = await file.read(Buffer.alloc(MAX_BYTES), 0, MAX_BYTES, 0);
      return buffer.toString("utf8", 0, bytesRead);
    } finally {
      await file.close();
    }
  } catch {
    return "";
  }
}

/** Parses a result of the updater. Returns null unless it has one of `states`. */
export function resultIn<State extends string>(
  text: string,
  states: readonly State[],
): (Omit<LastUpdate, "state"> & { state: State }) | null {
  const field = fieldsIn(text);
  const state = states.find((one) => one === field("state"));
  const at = field("at");
  const what = field("what");
  if (state === undefined || at === null || what === null) return null;
  return {
    state,
    from: field("from"),
    to: field("to"),
    at,
    code: field("code"),
    what,
    why: field("why"),
    next: field("next"),
  };
}

/** Returns a function that gives a text field of a JSON object, or null. Invalid JSON has no fields. */
function fieldsIn(text: string): (key: string) => string | null {
  try {
    const report: Readonly<Record<string, unknown>> | null = JSON.parse(text);
    return (key) => (typeof report?.[key] === "string" ? report[key] : null);
  } catch {
    return () => null;
  }
}
