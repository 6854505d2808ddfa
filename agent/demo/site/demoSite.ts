/** Creates the demo building and settles its history up to the present. */

import { Bookkeeper } from "../../app/accounts/site/bookkeeper.ts";
import type { DemoSite, DemoSitePlan } from "../../cli/shared/dependencies.ts";
import { memberIdOf } from "../../core/membership/address.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { unixMs } from "../../core/units.ts";
import { blockRun } from "../../history/storedBlocks.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { updateTotals } from "../../history/totals/updateTotals.ts";
import { dateAt, firstOfDate, laterDate } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";
import { ledgerHistory } from "../../services/ledger/ledgerHistory.ts";
import { createHouse, type KeyTools, startHouseLines, writeHouseConfig } from "./createHouse.ts";
import type { HistoryGateway, ReadingSource } from "./historyGateway.ts";
import { scenarioEvents } from "./scenario.ts";

/**
 * Each block settles several intervals, as on a gateway that is catching up, so the state is hashed and
 * stored less often.
 */
const INTERVALS_PER_BLOCK = 8;

export async function makeDemoSite(
  plan: DemoSitePlan,
  tools: KeyTools,
  nowMs: () => number,
): Promise<DemoSite> {
  const { dataDirectory, days, intervalMs, report } = plan;
  const time = new LocalTime(plan.timeZone);
  // The supplier's invoice needs a block after the last midnight.
  const today = dateAt(time, nowMs() - intervalMs);
  const dateOf = (day: number) => laterDate(today, day - days);
  const startOf = (day: number) => firstOfDate(time, dateOf(day), intervalMs);
  const past = await createHouse(plan, startOf(0), tools);
  const { context, store, meters } = past.modules;
  try {
    const keeper = new Bookkeeper(past.ledger, { context, dataDirectory, time });
    for (const [day, act] of scenarioEvents({ ...plan, past, keeper, dateOf, startOf })) {
      await settleUntil(past, startOf(day));
      const message = await act();
      if (message !== null) report(`${dateOf(day)}  ${message}`);
    }
    await settleUntil(past, intervalAt(unixMs(nowMs()), intervalMs));
    await writeHouseConfig(dataDirectory, meters);
    await store.markVerified();
    await writeTotals(past, dataDirectory);
  } finally {
    await store.close();
  }
  return {
    from: dateOf(0),
    to: today,
    startLines: () => startHouseLines(dataDirectory, past, startOf(0), nowMs),
  };
}

/** Settles blocks until `end` is the first unsettled interval. Throws if the ledger refuses a transaction. */
export async function settleUntil(past: HistoryGateway<ReadingSource>, end: number): Promise<void> {
  while (past.state.nextInterval < end) {
    const { header, body } = await past.settle(Math.min(INTERVALS_PER_BLOCK, end - past.state.nextInterval));
    for (const { refusal } of body.transactions)
      if (refusal !== null) throw new RangeError(`block ${header.height}: ${refusal}`);
  }
}

/** Writes the daily totals, which an agent would have written day by day. */
export async function writeTotals(
  { modules, state }: HistoryGateway<ReadingSource>,
  dataDirectory: string,
): Promise<void> {
  const { context, store, gateway } = modules;
  await updateTotals({
    context,
    self: memberIdOf(gateway.publicKey),
    files: new TotalsFiles(dataDirectory),
    history: ledgerHistory(store),
    head: { height: state.height, base: store.base },
    nextInterval: state.nextInterval,
    block: (at) => store.block(at),
    blocks: (range) => blockRun(store, range),
    pace: async () => {},
  });
}
