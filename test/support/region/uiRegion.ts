/** A small region with something to see on every screen of the web UI, served on loopback. */
import { settleExchange } from "../../../agent/region/exchange/settleExchange.ts";
import { listen } from "../../../agent/region/http/listener.ts";
import { receiveUpload } from "../../../agent/region/ingest/receiveUpload.ts";
import { recomputePending } from "../../../agent/region/reports/sums/recompute.ts";
import { addStreet } from "../../../agent/region/streets/addStreet.ts";
import { addedStreet, runUntil } from "./addedStreet.ts";
import { appOf } from "./regionApi.ts";
import { type SteeredRegion, SUPPLIER_KEY } from "./steeredRegion.ts";
import { TEST_START_MS, testStreet } from "./testRegion.ts";

export const MARKUP_NAME = '=<img src=x onerror="window.ran=1"> & <b>Co</b>';
/** With the other streets, these fill more than one page of the list. */
const NEW_STREETS = 23;
const HOUR_MS = 3_600_000;
const ADMIN = "--admin-keys @grid-admin";

/** The service's address, the bodies that were posted to it, and a switch that makes it fail like a broken proxy. */
export type ServedUi = {
  readonly url: string;
  readonly posted: string[];
  isDown: boolean;
  close(): Promise<void>;
};

/**
 * Runs the region until noon of its third day, 3 March 2027. In the north, two streets run and have delivered on a
 * feed-in request. In the south, two streets ended on the first day: one has forked, and one has stopped.
 */
export async function fillRegion(world: SteeredRegion): Promise<void> {
  const { region, logins } = world;
  const assets = { households: 20, solarW: 0, windW: 0, hydroW: 30_000, biogasW: 0, reserveW: 20_000 };
  const running = [await world.add("mill", { assets }), await world.add("roofs")];
  const forked = await addedStreet(region, "twins", "south");
  const stopped = await testStreet("silent");
  await addStreet(region, { genesis: stopped.genesisFile, area: "south", name: MARKUP_NAME });
  for (let place = 1; place <= NEW_STREETS; place++)
    await addedStreet(region, `new-${place}`, "west", { gateways: 1 });
  await logins.regulator.post("/exchange/areas/north/terms", {
    fromMonth: "2027-03",
    closingDay: 5,
    exchangeMicroCoinsPerKwh: "180000",
    supplierSellsMicroCoinsPerKwh: "300000",
    supplierBuysMicroCoinsPerKwh: "80000",
  });
  const twin = forked.fork();
  await runUntil(region, TEST_START_MS + 12 * HOUR_MS, forked, stopped);
  twin.settleUntil(region.now());
  await twin.sync((bytes) => receiveUpload(region, bytes));
  await runUntil(region, TEST_START_MS + 40 * HOUR_MS, ...running);
  await world.sign("regulator", `name-supplier ${SUPPLIER_KEY} --area north --keys @regulator ${ADMIN}`);
  await world.sign(
    "supplier",
    `deficit --area north ${world.period(8, 12)} --energy 40kWh --keys @supplier ${ADMIN}`,
  );
  await world.sign(
    "regulator",
    `request-feed-in --area north ${world.period(8, 12)} --energy 20kWh --price 0.35 --keys @regulator ${ADMIN}`,
  );
  await world.pass(4);
  await runUntil(region, TEST_START_MS + 60 * HOUR_MS, ...running);
  await recomputePending(region);
  await settleExchange(region);
}

export async function serveUi({ region }: SteeredRegion): Promise<ServedUi> {
  const served = { posted: [] as string[], isDown: false };
  const { url, close } = await listen({ host: "127.0.0.1", port: 0 }, async (request) => {
    if (served.isDown) return new Response("Bad Gateway", { status: 502 });
    const body = request.method === "POST" ? await request.text() : null;
    if (body !== null) served.posted.push(body);
    const { url, method, headers } = request;
    return appOf(region).fetch(new Request(url, { method, headers, body }), {
      client: "127.0.0.1",
      isHttps: false,
    });
  });
  return Object.assign(served, { url, close });
}
