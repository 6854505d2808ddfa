/** Creates a site of five flats whose ledger has four blocks. Its admin key is in its data directory. */
import { intervalAt, laterInterval } from "../../../agent/core/metering/interval.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { createHouse } from "../../../agent/demo/site/createHouse.ts";
import { REAL_DISK } from "../storage/realDisk.ts";

export async function createSite(dataDirectory: string, intervalMs: number): Promise<void> {
  const begin = laterInterval(intervalAt(unixMs(Date.now()), intervalMs), -4);
  const past = await createHouse({ dataDirectory, flats: 5, timeZone: "UTC", intervalMs }, begin, REAL_DISK);
  for (let block = 0; block < 4; block++) await past.settle(1);
  await past.modules.store.close();
}
