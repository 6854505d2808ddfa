/** Measures what questions about an old day or month cost on a site whose agent is stopped. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { dateAt, laterDate } from "../../../agent/input/calendar.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { cheapDirectory } from "../../rigs/rig.ts";
import { TIME_ZONE, timedNode } from "../agedLedger/processes.ts";
import { median } from "../timing.ts";
import { type Figure, type Ratio, type Run, ratioFigure } from "./figure.ts";

const SITES = { whole: [8, 240], quick: [8, 120], smoke: [2, 3] } as const;
const ROUNDS = { whole: 5, quick: 3, smoke: 1 };
const DAY_MS = 86_400_000;

/** The measured program writes the site itself, with the files that its gateway would have written over time. */
export async function measureStoppedSite({ program, size, tell }: Run): Promise<readonly Figure[]> {
  const [flats, days] = SITES[size];
  const scratch = await cheapDirectory("site");
  const data = ["--data", join(scratch, "site")];
  const dayAt = (age: number) => dateAt(new LocalTime(TIME_ZONE), Date.now() - age * DAY_MS);
  const cpuMs = async (args: readonly string[], check: (output: string) => boolean = () => true) => {
    const all: number[] = [];
    while (all.length < ROUNDS[size]) {
      const { cpuMs, output } = await timedNode(...args);
      if (!check(output)) throw new Error(`${args.join(" ")} has found nothing`);
      all.push(cpuMs);
    }
    return median(all);
  };
  const duesMs = (day: string) =>
    cpuMs(
      [program, "dues", ...data, "--month", day.slice(0, 7), "--json"],
      (json) => JSON.parse(json).accounts.length > 0,
    );
  const statementMs = (...args: string[]) =>
    cpuMs([program, "statement", "--member", "flat-1", ...data, "--time-zone", "local", ...args], (text) =>
      /consumed +[1-9]/.test(text),
    );
  try {
    tell(`writing ${days} days of a site with ${flats} flats`);
    await timedNode(
      program,
      "site",
      "demo",
      "--hourly",
      "--points",
      `${flats}`,
      "--days",
      `${days}`,
      "--no-live",
      ...data,
    );
    // Both months are whole. The old day lies in the first ten days.
    const margin = Math.min(32, days / 3);
    const old = await duesMs(dayAt(days - margin));
    const recent = await duesMs(dayAt(margin));
    const oldDay = dayAt(days - Math.min(10, days / 2));
    const statement = await statementMs("--from", oldDay, "--to", laterDate(oldDay, 1));
    const today = await statementMs("--summary", "--from", dayAt(1 / 24));
    const ratios: readonly Ratio[] = [
      ["CPU time of a stopped site's `dues` for a recent month, relative to an old one", recent, old, 1.5],
      [
        "CPU time of a stopped site's `dues`, relative to `node -e 0`",
        Math.max(old, recent),
        await cpuMs(["-e", "0"]),
        30,
      ],
      [
        "CPU time of a stopped site's `statement` of an old day, relative to today's summary",
        statement,
        today,
        1.5,
      ],
    ];
    return ratios.map((ratio) => ratioFigure("stopped-site", ratio));
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
