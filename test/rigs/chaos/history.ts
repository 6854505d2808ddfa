/**
 * Gives a street a month of history before its processes first start. The product's own services write it into the data
 * directories, with the keys, meters and journals that the processes then continue to use.
 */

import type { Street } from "../../../agent/demo/street/setup.ts";
import { timeLapseOf } from "../../../agent/demo/street/street.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import { paperMeters } from "./paperMeters.ts";
import { PaperStreet } from "./paperStreet.ts";

/** The number of blocks that the offline gateway has. */
export const BLOCKS_BEFORE_AWAY = 3;
/** The number of blocks between two progress lines. */
const PROGRESS_EVERY = 250;
/**
 * Writing must be faster than real time, or it would never finish. It fails at this multiple of the requested blocks.
 */
const MOST_BLOCKS = 3;

/** The history to write. */
export type HistoryPlan = {
  /** The minimum number of blocks. The history continues up to the present. */
  readonly blocks: number;
  readonly intervalSeconds: number;
};

/** The history that was written. */
export type History = {
  /** The height of each gateway's ledger, by name. The last gateway stopped after its first blocks. */
  readonly heights: ReadonlyMap<string, number>;
  /** The first interval that no block has settled. */
  readonly nextInterval: number;
};

/**
 * Writes the history and stops every gateway cleanly. When it returns, the next interval has not ended yet.
 *
 * @param laidOut a street that has never been started, with its first interval far enough in the past
 * @param note receives progress lines
 * @throws Error when any step fails
 */
export async function writeHistory(
  laidOut: Street,
  plan: HistoryPlan,
  note: (text: string) => void,
  signal: AbortSignal,
): Promise<History> {
  const { blocks, intervalSeconds } = plan;
  const { places, firstIntervalAtMs } = laidOut;
  const last = places.at(-1);
  if (last === undefined) throw new Error("the street is empty");
  const away = last.household.name;
  const context = await streetAt(last.directory);
  const timeLapse = timeLapseOf(intervalSeconds);
  const street = new PaperStreet({
    context,
    metersOf: ({ household }, nowMs) => paperMeters(household, firstIntervalAtMs, timeLapse, nowMs),
  });
  await street.start(places);
  while (street.height < blocks || street.nextCutOffMs <= Date.now()) {
    signal.throwIfAborted();
    if (street.height >= MOST_BLOCKS * blocks)
      throw new Error("the street is not written faster than it lives");
    await street.settleNext();
    if (street.height === BLOCKS_BEFORE_AWAY) await street.stop(away);
    if (street.height % PROGRESS_EVERY === 0) note(`${street.height} blocks written`);
  }
  const { height, nextInterval } = street;
  await street.stopAll();
  const heightOf = (name: string) => (name === away ? BLOCKS_BEFORE_AWAY : height);
  const heights = new Map(places.map(({ household: { name } }) => [name, heightOf(name)]));
  return { heights, nextInterval };
}
