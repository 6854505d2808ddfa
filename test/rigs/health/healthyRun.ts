/** Runs a healthy street and counts every error or warning that a gateway reports. */
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { HomesStreet } from "../homes/street.ts";
import type { Totals } from "../rig.ts";

const MINUTE_MS = 60_000;

/** One event of a gateway's log. */
export type Logged = Readonly<Record<string, string | undefined>>;

/** Returns the events that a gateway has logged. */
export function eventsOf(directory: string): readonly Logged[] {
  const lines = readFileSync(join(directory, "log.jsonl"), "utf8").split("\n").slice(0, -1);
  return lines.filter((line) => line.startsWith("{")).map((line) => JSON.parse(line));
}

/** Watches the street. The logs record every fault, so the gateways are asked only once a minute. */
export async function healthyRun(street: HomesStreet, minutes: number, signal: AbortSignal): Promise<Totals> {
  for (const { process } of street.homes) process.start();
  let failed = 0;
  for (let minute = 1; minute <= minutes; minute += 1) {
    await sleep(MINUTE_MS, undefined, { signal });
    const statuses = await Promise.all(street.homes.map(({ status }) => status()));
    const verdicts = statuses.map((status) => status?.health?.verdict ?? "no answer");
    failed += verdicts.filter((verdict) => verdict !== "ok").length;
    const heights = statuses.map((status) => status?.ledger.height ?? "?");
    console.log(
      `minute ${minute}: load ${loadavg()[0]}, heights ${heights.join(" ")}, ${verdicts.join(" ")}`,
    );
  }
  const alarms = street.laidOut.places.flatMap(({ directory, household }) =>
    eventsOf(directory)
      .filter(({ event, severity }) => event === "notice.begun" && severity !== "info")
      .map(({ time, code, says }) => `${time} ${household.name} ${code}: ${says}`),
  );
  console.log([`${alarms.length} alarms in ${minutes} minutes`, ...alarms].join("\n"));
  return { passed: minutes * street.homes.length - failed, failed: failed + alarms.length, what: "checks" };
}
