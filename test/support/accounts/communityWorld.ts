/** A community in a temporary directory, with invented members and files, on which tests run commands. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { type CliOverrides, type CliRun, edso } from "../commands/cliWorld.ts";
import type { InventedFile } from "./operatorFiles.ts";

export const [ANNA_IN, ANNA_OUT, BEN_IN] = [1, 2, 3].map(
  (number) => `AT001${`${number}`.padStart(28, "0")}`,
) as [string, string, string];
export const MEMBERS = `name;address;metering point;first day;last day
Anna Example;1 Oak Road, 1234 Exampletown;${ANNA_IN};;
Anna Example;;${ANNA_OUT};;
Ben Example;2 Oak Road, 1234 Exampletown;${BEN_IN};;
`;

const VIENNA = new LocalTime("Europe/Vienna");

// biome-ignore lint/suspicious/noExplicitAny: each output is checked against its schema
type Done = Omit<CliRun, "json"> & { json(): any };
type Run = (...words: readonly string[]) => Promise<Done>;
export type CommunityWorld = {
  readonly data: string;
  readonly run: Run;
  /** Like `run`, but the command must succeed. */
  readonly must: Run;
  /** Writes a file beside the community's directory, and returns its path. */
  file(name: string, content: string | Uint8Array): Promise<string>;
  members(list: string): Promise<Done>;
  load(content: string | Uint8Array, ...options: readonly string[]): Promise<Done>;
  bill(from: string, to: string, ...options: readonly string[]): Promise<Done>;
  /** Accepts all doubts of a period. */
  accept(from: string, to: string): Promise<Done>;
};

/** Buyers pay 0.20 and sellers receive 0.10 per kWh. The bills are in English. */
export function withCommunity(
  use: (world: CommunityWorld) => Promise<void>,
  overrides: CliOverrides = {},
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const data = join(directory, "oak");
    const run: Run = (...words) => edso([...words, "--data", data], overrides);
    const must: Run = async (...words) => {
      const done = await run(...words);
      assert.is(done.exit, 0, done.error);
      return done;
    };
    const file = async (name: string, content: string | Uint8Array) => {
      await writeFile(join(directory, name), content);
      return join(directory, name);
    };
    const world: CommunityWorld = {
      data,
      run,
      must,
      file,
      members: async (list) =>
        run("community", "members", await file("members.csv", list), "--yes", "--json"),
      load: async (content, ...options) =>
        run("community", "import", await file("values", content), "--yes", "--json", ...options),
      accept: (from, to) => must("books", "decide", "--all", "--from", from, "--to", to, "--accept", "--yes"),
      bill: (from, to, ...options) =>
        run(
          "bill",
          "--all",
          "--from",
          from,
          "--to",
          to,
          "--out",
          join(directory, "bills"),
          "--yes",
          "--json",
          ...options,
        ),
    };
    await must("community", "init", "--scheme", "at");
    await writeFile(
      join(data, "bill.yaml"),
      "currency: EUR\nissuer: Oak Road Community\nbuyerPrice: 0.20\nsellerPrice: 0.10\n",
    );
    assert.is((await world.members(MEMBERS)).exit, 0);
    await use(world);
  });
}

/** In each quarter hour, Anna buys 10.4 Wh and Ben `benMilliWh`, and Anna's roof sells both out of 100 Wh. */
export function sharedDays(from: string, to: string, benMilliWh = 25_000, quality = 0): InventedFile {
  const startMs = VIENNA.instantOf(from);
  const endMs = VIENNA.instantOf(to);
  const each = (value: number) => Array((endMs - startMs) / 900_000).fill(value);
  const series = (
    point: string,
    direction: "consumption" | "generation",
    metered: number,
    shared: number,
  ) => ({
    point,
    direction,
    metered: each(metered),
    shared: each(shared),
    quality: each(quality),
  });
  return {
    startMs,
    series: [
      series(ANNA_IN, "consumption", 10_400, 10_400),
      series(ANNA_OUT, "generation", 100_000, 10_400 + benMilliWh),
      series(BEN_IN, "consumption", benMilliWh, benMilliWh),
    ],
  };
}

export function newBills(run: CliRun): readonly Bill[] {
  assert.is(run.exit, 0, run.error);
  return (run.json() as BillsView).bills.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
}
