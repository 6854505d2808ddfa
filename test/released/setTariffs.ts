/** Gives a running stored street a currency, replaces that policy with one for dated prices, and publishes some. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { TariffView } from "../../agent/api/tariff.ts";
import { type MixedStreet, WITNESS } from "../rigs/releases/mixedStreet.ts";

const WEEKLY = [
  "--currency",
  "EUR",
  "--time-zone",
  "Europe/Vienna",
  "--trade",
  "0.21",
  "--trade",
  "22:00-06:00=0.17",
];
/** No zone is named, so that the stored street never fetches prices. */
const DATED = ["--zone", "none", "--trade", "market * 1.2 + 0.15"];
/** Market prices in EUR/MWh. The formula turns the first into {@link FIRST_TRADE_PRICE}. */
const MARKET_PRICES = [-12, 42.1, 18.75, 96];
const FIRST_TRADE_PRICE = 135_600n;
const MINUTE_MS = 60_000;
const PRICE_MS = 5 * MINUTE_MS;
/** The prices start this long after the import at the earliest, which leaves time to sign them. */
const LEAD_MS = 75_000;
const MAX_BLOCKS = 60;

/**
 * Returns once a block has settled an interval at a dated price.
 *
 * @param directory where the file with the market prices is written
 */
export async function setTariffs(street: MixedStreet, directory: string): Promise<void> {
  const tariff = async (...args: readonly string[]) => {
    const { exit, said } = await street.edso(["tariff", ...args, "--yes", ...street.data(WITNESS)]);
    assert.is(exit, 0, said);
  };
  const keys = [
    "--admin-keys",
    street.keysOf("grid-admin-2"),
    "--keys",
    street.keysOf("regulator"),
    "--wait",
  ];
  await tariff("set", ...WEEKLY, ...keys);
  await tariff("dated", ...DATED, ...keys);
  const { nextInterval, intervalMs } = await street.ask<TariffView>(WITNESS, "tariff");
  const firstMs = Math.ceil((nextInterval * intervalMs + LEAD_MS) / MINUTE_MS) * MINUTE_MS;
  const rows = MARKET_PRICES.map(
    (price, index) => `${new Date(firstMs + index * PRICE_MS).toISOString()},${price}\n`,
  );
  const file = join(directory, "prices.csv");
  writeFileSync(file, `start,price EUR/MWh\n${rows.join("")}`);
  await tariff("import", file);
  const importedAt = await street.height();
  for (let at = importedAt; at < importedAt + MAX_BLOCKS; at += 1) {
    const { intervals } = (await street.block(at)).body;
    if (intervals.some(({ settlement }) => settlement?.price === FIRST_TRADE_PRICE)) return;
  }
  assert.unreachable("no interval was settled at the dated price");
}
