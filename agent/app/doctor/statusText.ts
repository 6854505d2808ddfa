/** Describes parts of the agent's status. The diagnosis and the commands that show the status share these texts. */

import type { FaultView } from "../../api/health.ts";
import type { RegionView } from "../../api/region.ts";
import type { StatusView } from "../../api/status.ts";
import type { UpdateTrial } from "../../ports/machine.ts";

const MS_PER_MINUTE = 60_000;

/** What to do while an update is on trial. */
export const TRIAL_ADVICE =
  "leave the gateway switched on, and it restores the previous version if this one fails";

/** Returns true if a fault ends without anybody's help, as its advice says. */
export function needsNoAction({ next }: Pick<FaultView, "next">): boolean {
  return next.startsWith("no action is needed");
}

/** Says what is wrong and since when, in local time. */
export function faultText({ says, since, severity, activeAt }: FaultView, now: string): string {
  const today = localTime(now).slice(0, "YYYY-MM-DD ".length);
  const time = (instant: string) => localTime(instant).replace(today, "").slice(0, -":SS".length);
  if (activeAt !== undefined) return `${says} It is active from about ${time(activeAt)}.`;
  return severity === "info" ? says : `${says.replace(/\.$/, "")} (since ${time(since)}).`;
}

/** Formats an RFC 3339 timestamp as local date and time, in the form that `edso logs --since` accepts. */
export function localTime(instant: string): string {
  const at = new Date(instant);
  return new Date(at.getTime() - at.getTimezoneOffset() * MS_PER_MINUTE)
    .toISOString()
    .slice(0, 19)
    .replace("T", " ");
}

export function votersText({ connected, total, quorum }: StatusView["voters"]): string {
  return `${connected} of ${total} gateways online (${quorum} needed)`;
}

/** Says what the service held at the last contact. */
export function regionText({ url, height, lastContact, failure }: RegionView): string {
  const held = lastContact === null ? "no contact yet" : `had block ${height} at ${localTime(lastContact)}`;
  return `${url}, ${held}${failure === null ? "" : `; last attempt failed (${failure})`}`;
}

export function trialText({ version }: UpdateTrial): string {
  return `${version === null ? "an update" : `edso ${version}`} is on trial`;
}

/** Says how far the clock can be trusted. */
export function clockText({ clock, isClockAssumed }: StatusView): string {
  return clock === "synchronised" && isClockAssumed ? "assumed to be right" : clock;
}
