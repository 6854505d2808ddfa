/** Keeps the results of the updates current, so that their warnings begin and end even if nobody asks for the status. */
import { noteChange, onTick, type TickClock } from "../../base/ticks.ts";
import type {
  LastUpdate,
  SystemUpdateFailure,
  UndoneSystemUpdate,
  UpdateReport,
} from "../../ports/updateReport.ts";
import type { Closers } from "../base/closers.ts";

const READ_EVERY_MS = 60_000;

type UpdateSources = {
  readonly lastUpdate?: UpdateReport["last"];
  readonly systemUpdateFailure?: UpdateReport["systemFailure"];
  readonly undoneSystemUpdate?: UpdateReport["systemUndone"];
  readonly clock: TickClock;
};

/** What the updaters have reported. */
export type UpdateResults = {
  readonly last: LastUpdate | null;
  readonly system: SystemUpdateFailure | null;
  readonly undone: UndoneSystemUpdate | null;
};

/** Returns an object whose fields are read again every minute. */
export async function followLastUpdate(
  { lastUpdate, systemUpdateFailure, undoneSystemUpdate, clock }: UpdateSources,
  closers: Pick<Closers, "push">,
): Promise<UpdateResults> {
  if (lastUpdate === undefined) return { last: null, system: null, undone: null };

  const read = async (): Promise<UpdateResults> => ({
    last: await lastUpdate(),
    system: (await systemUpdateFailure?.()) ?? null,
    undone: (await undoneSystemUpdate?.()) ?? null,
  });
  const update = await read();

  const refresh = async () => {
    cancel = onTick(clock, READ_EVERY_MS, refresh);
    const results = await read();
    if (JSON.stringify(results) !== JSON.stringify(update)) noteChange();
    Object.assign(update, results);
  };
  let cancel = onTick(clock, READ_EVERY_MS, refresh);
  closers.push(async () => cancel());
  return update;
}
