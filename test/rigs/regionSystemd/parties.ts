/** What the region's parties and the streets' administrators do, by the guides. */
import { copyFileSync } from "node:fs";
import * as assert from "uvu/assert";
import type { AreaStatement } from "../../../agent/core/exchange/statement.ts";
import type { DeliveryReport, DeploymentDetail } from "../../../agent/region/steering/api.ts";
import { eventually } from "../../support/base/until.ts";
import { guideReader } from "../../support/guides/guideReader.ts";
import { connectInBrowser, downloadGenesis } from "../../support/region/connectInBrowser.ts";
import type { Container } from "../systemd/container.ts";
import { KEY_PASSPHRASE } from "../systemd/gateway.ts";
import { follow, type } from "./guides.ts";
import { SERVICE_URL } from "./network.ts";
import type { Region } from "./service.ts";
import { AS_EDSO, type Street, type WAIT } from "./streets.ts";

const LOGINS = { gridAdmin: "grid-office", regulator: "authority", supplier: "north-power" };
type Party = keyof typeof LOGINS;

/** The commands need up to ten intervals of lead time, and the rig needs some to type them. */
const LEAD = { intervals: 11, ms: 60_000 };
const REQUEST_INTERVALS = 3;
/** The guide's request and deficit are replaced by these powers. */
const REQUEST_W = 2_000;
const DEFICIT_W = 10_000;
const MINUTE_MS = 60_000;
const QUARTER_HOUR_MS = 900_000;
const HOUR_MS = 3_600_000;
const PRICES = "use#change-the-prices-of-many-streets";
const FEED_IN = "use#ask-an-area-to-feed-in";
const does = guideReader("guides/region/connect-a-street.md");

/** The region gets only the file that the administration area offers. */
export async function connect({ office }: Region, street: Street): Promise<void> {
  const { phone, downloads, keyFile } = street;
  await phone.press("Open dashboard");
  await does(phone, "Administration", "Connection to a region");
  copyFileSync(await downloadGenesis(phone, downloads), office.path("root/genesis.cbor"));
  await follow(office, "set-up", "street add");
  const key = { file: keyFile, passphrase: KEY_PASSPHRASE };
  await connectInBrowser(phone, { url: SERVICE_URL, caFile: office.path("root/region-ca.pem"), key });
  await phone.go("about:blank");
}

export async function bothUpload({ office }: Region, wait: typeof WAIT): Promise<void> {
  const areRunning = async () => {
    assert.match(await follow(office, "set-up", "street list"), "(2 running)");
    return true;
  };
  await eventually("both streets are running", areRunning, wait);
}

/** Both streets' own ledgers must show the guide's price. */
export async function setPrices(
  { office }: Region,
  streets: readonly Street[],
  wait: typeof WAIT,
): Promise<void> {
  const id = await sign(office, "regulator", PRICES, "--supplier-sells 0.34");
  await untilTaken(office, id, wait, ({ isProven }) => isProven);
  for (const { gateway } of streets)
    assert.match(await gateway.sh(`${AS_EDSO} tariff show`), /supplier sells +0\.34/);
}

/** Returns the report of the delivery. Only oak-road has a surplus. */
export async function requestFeedIn({ office }: Region, intervalMs: number, wait: typeof WAIT) {
  const deploy = () => follow(office, FEED_IN, "region deploy", (block) => `${as("gridAdmin", block)} --yes`);
  const named = await sign(office, "regulator", FEED_IN, "name-supplier");
  await deploy();
  await untilTaken(office, named, wait);
  const step = Math.max(intervalMs, MINUTE_MS);
  const fromMs = Math.ceil((Date.now() + LEAD.intervals * intervalMs + LEAD.ms) / step) * step;
  const lengthMs = Math.ceil((REQUEST_INTERVALS * intervalMs) / step) * step;
  const [from, to] = [fromMs, fromMs + lengthMs].map((ms) => new Date(ms).toISOString());
  const period = (watts: number) => (block: string) =>
    block
      .replace(/--from "[^"]+" --to "[^"]+"/, `--from ${from} --to ${to}`)
      .replace(/\d+kWh/, `${Math.round((watts * lengthMs) / HOUR_MS)}Wh`);
  await sign(office, "supplier", FEED_IN, "region deficit", period(DEFICIT_W));
  const id = await sign(office, "regulator", FEED_IN, "request-feed-in", period(REQUEST_W));
  await deploy();
  await untilTaken(office, id, wait);
  const report = () => json<DeliveryReport>(office, "regulator", `delivery ${id}`);
  await eventually("the period is uploaded", async () => (await report()).sum.unknownWh === 0, wait);
  const delivered = await report();
  const oak = delivered.streets.find(({ name }) => name === "oak-road");
  assert.ok(oak !== undefined && oak.askedWh > 0 && BigInt(oak.rewardsMicro) > 0n, JSON.stringify(oak));
  assert.is(oak.deliveredWh, oak.askedWh);
  return delivered;
}

export async function stateTerms({ office }: Region): Promise<void> {
  await follow(office, "use", "set-terms", (block) => `${as("regulator", inThisMonth(block))} --yes`);
}

/** Returns the provisional statement once it has a whole quarter hour of both streets. */
export async function statement({ server, office }: Region, wait: typeof WAIT): Promise<AreaStatement> {
  const read = () =>
    json<AreaStatement>(office, "regulator", inThisMonth("exchange statement --area north --month 2027-03"));
  const isPaid = async () => {
    // The service matches the streets when it starts, and otherwise only every 15 minutes.
    await server.sh("systemctl restart edso-region");
    const { streets } = await read();
    return streets.length === 2 && streets.every(({ amountMicroCoins }) => BigInt(amountMicroCoins) > 0n);
  };
  await eventually("a statement with money", isPaid, {
    limitMs: wait.limitMs + 2 * QUARTER_HOUR_MS,
    // A street that finds the service restarting doubles its pause, so the restarts must be rare.
    everyMs: 2 * MINUTE_MS,
  });
  return read();
}

/** The treasurer recomputes the street's file on a gateway. */
export async function checkStatement({ office }: Region, { name, gateway }: Street): Promise<void> {
  const own = (block: string) => inThisMonth(block).replaceAll("oak-road", name);
  await follow(office, "use", "exchange file", (block) => as("gridAdmin", own(block)));
  // The container has a /tmp of its own, which the rig cannot reach.
  await office.sh(`mv /tmp/${name}.json /root`);
  copyFileSync(office.path(`root/${name}.json`), gateway.path("var/lib/edso/exchange.json"));
  await gateway.sh("chown edso /var/lib/edso/exchange.json");
  const checked = await type(gateway, `${AS_EDSO} street check-exchange /var/lib/edso/exchange.json`);
  assert.match(checked, /Quarter hours that match this gateway's ledger: [1-9]/);
}

/** Follows a command that signs, and returns the number of its deployment. */
async function sign(
  office: Container,
  party: Party,
  page: string,
  words: string,
  adapt = (block: string) => block,
) {
  const output = await follow(office, page, words, (block) => `${as(party, adapt(block))} --yes --json`);
  return (JSON.parse(output) as DeploymentDetail).deployment.id;
}

async function untilTaken(
  office: Container,
  id: number,
  wait: typeof WAIT,
  holds = (_: DeploymentDetail["streets"][number]) => true,
): Promise<void> {
  const read = async () => (await json<DeploymentDetail>(office, "regulator", `deployments ${id}`)).streets;
  const hasEnded = async () =>
    (await read()).every(
      (one) => !/^(waiting|fetched)$/.test(one.state) && (one.state !== "taken" || holds(one)),
    );
  await eventually(`deployment ${id} has ended`, hasEnded, wait);
  const streets = await read();
  assert.equal(
    streets.map(({ state }) => state),
    ["taken", "taken"],
    JSON.stringify(streets),
  );
}

async function json<View>(office: Container, party: Party, words: string): Promise<View> {
  return JSON.parse(await type(office, as(party, `edso region ${words} --json`)));
}

function as(party: Party, script: string): string {
  return `export EDSO_REGION_TOKEN_FILE=${LOGINS[party]}.token; ${script}`;
}

function inThisMonth(script: string): string {
  const today = new Date().toLocaleDateString("sv", { timeZone: "Europe/Berlin" });
  return script.replaceAll("2027-03", today.slice(0, 7));
}
