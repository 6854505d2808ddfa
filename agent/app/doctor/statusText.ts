/** Describes parts of the agent's status. The diagnosis and the commands that show the status share these texts. */

import type { FaultView } from "../../api/health.ts";
import type { RegionView } from "../../api/region.ts";
import type { StatusView } from "../../api/status.ts";
import type { UpdateTrial } from "../../ports/machine.ts";

const MS_PER_MINUTE = 60_000;
/** More names would not fit into one line. */
const MAX_NAMES = 4;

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

/**
 * Groups the neighbours by the releases that they have reported. Returns null if there are no neighbours.
 *
 * @param most the size above which a group is only counted
 */
export function releasesText({ homes, name: own }: StatusView, most = MAX_NAMES): string | null {
  const others = homes
    .filter(({ name, gateway }) => name === gateway && name !== own)
    .sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true }));
  const groups = [...Map.groupBy(others, ({ release }) => release ?? "release unknown")];
  const texts = groups.map(([release, group]) => {
    const names = group.length > most ? `${group.length} homes` : group.map(({ name }) => name).join(", ");
    return `${group[0]?.release === undefined ? "" : "edso "}${release} on ${names}`;
  });
  return texts.length === 0 ? null : texts.join("; ");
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
export function clockText({ clock, isClockAssumed, health }: StatusView): string {
  const has = (wanted: string) => health.faults.some(({ code }) => code === wanted);
  if (clock === "synchronised" && has("CLOCK_APART")) return "differs from the neighbours' clocks";
  if (clock === "synchronised" && has("CLOCK_BEFORE_LEDGER")) return "earlier than the ledger";
  return clock === "synchronised" && isClockAssumed ? "assumed to be right" : clock;
}
