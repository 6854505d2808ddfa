/** Creates the keys, genesis, prices and configuration of the demo building. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { meterDefinition } from "../../../drivers/registry.ts";
import type { InitialEnergies } from "../../../drivers/simulator/energyCounter.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { openOutbox } from "../../adapters/journal/fileOutbox.ts";
import { voteJournalAtStart } from "../../adapters/journal/voteJournalAtStart.ts";
import { createKeys } from "../../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import { randomNonceSigner } from "../../adapters/signer/randomNonceSigner.ts";
import { openStore } from "../../adapters/store/levelStore.ts";
import { signPolicy } from "../../app/prices/signPolicy.ts";
import type { CliDependencies, DemoSitePlan } from "../../cli/shared/dependencies.ts";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import type { ConfigInput } from "../../config/settings/schema.ts";
import { GENESIS_FILE_NAME } from "../../config/settings/selfContainedConfig.ts";
import { renderConfig } from "../../config/settings/template.ts";
import { changeAccounts } from "../../config/stored/accountsStore.ts";
import { changeBillTexts } from "../../config/stored/billTextsFile.ts";
import { DEFAULT_AREA, DEFAULT_RATING_W } from "../../config/stored/newGateway.ts";
import { SITE_ADMIN_KEYS } from "../../config/stored/siteFiles.ts";
import { encode } from "../../core/codec.ts";
import { hashBytes, hashOf } from "../../core/hash.ts";
import { ledgerContext } from "../../core/ledger/state/context.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import { memberIdOf } from "../../core/membership/address.ts";
import { CONTRACTS } from "../../core/membership/contracts.ts";
import { type EnrolmentBody, enrolmentSignBytes } from "../../core/membership/enrolment.ts";
import {
  encodeGenesis,
  type Genesis,
  type GenesisBody,
  genesisSignBytes,
} from "../../core/membership/genesis.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { intervalStartMs, laterInterval } from "../../core/metering/interval.ts";
import { type IntervalIndex, microCoins, pricePerKwh, unixMs } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import { demoPolicy } from "../street/policy.ts";
import { demoHouse, flatName } from "./demoHouse.ts";
import { HistoryGateway } from "./historyGateway.ts";
import { HistoryMeter } from "./historyMeter.ts";

const SITE = "demo-house";
const GATEWAY = "gateway";
const DEFINITION = "eastron-sdm630";
/** The relative resolution of the 32-bit floats in the meter's registers. */
const FLOAT_STEPS = 2n ** 23n;
const METERS_PER_LINE = 24;
const LINE = { baudRate: 9600, parity: "none", stopBits: 1 } as const;
/** Two years of 15-minute intervals, which covers the history and however long the demo runs. */
const POLICY_INTERVALS = 2 * 366 * 96;
/** The placeholder for a port while no bus is simulated. */
const NO_PORT = "no-line";

/** Prices per kWh in micro-euros, including tax. */
export const DEMO_PRICES = {
  trade: pricePerKwh(218_500n),
  supplierSells: pricePerKwh(342_700n),
  supplierBuys: pricePerKwh(79_400n),
} as const;

const BILL_YAML = `issuer: |
  Demo House Management
  1 Example Street, 12345 Exampletown
  office@house.example
currency: EUR
taxPercent: { usual: 19 }
iban: DE89 3704 0044 0532 0130 00
creditorId: DE98ZZZ09999999999
footer: This is a demonstration. The bank details are published examples, so do not pay.
`;

/** What the simulated meters need to know of a {@link HistoryGateway}. */
type SettledHouse = {
  readonly modules: {
    readonly meters: readonly HistoryMeter[];
    readonly context: { readonly genesis: { readonly intervalMs: number } };
  };
  readonly state: { readonly nextInterval: IntervalIndex };
};

export type KeyTools = Pick<CliDependencies, "loadIdentity" | "createVoteJournal">;

/**
 * Creates the site and returns its gateway, settled up to `begin`. The caller must close the gateway's store.
 *
 * @param begin the first interval in which the metering points are read
 */
export async function createHouse(
  { dataDirectory, flats, timeZone, intervalMs }: Omit<DemoSitePlan, "days" | "report">,
  begin: IntervalIndex,
  tools: KeyTools,
): Promise<HistoryGateway> {
  const beginMs = intervalStartMs(begin, intervalMs);
  const meters = demoHouse(flats, beginMs).map(
    (point, place) => new HistoryMeter(point, place, beginMs, intervalMs),
  );
  const keys = await createKeys(join(dataDirectory, "keys"));
  await createKeys(join(dataDirectory, SITE_ADMIN_KEYS));
  const identityIn = (name: string) => tools.loadIdentity(join(dataDirectory, name));
  const admin = await identityIn(SITE_ADMIN_KEYS);
  const genesis = await genesisOf(
    await identityIn("keys"),
    admin,
    laterInterval(begin, -ACTIVE_AFTER),
    intervalMs,
  );
  await tools.createVoteJournal(dataDirectory);
  await recordRun(dataDirectory);
  await writeFile(join(dataDirectory, GENESIS_FILE_NAME), encodeGenesis(genesis));
  await writeFile(join(dataDirectory, BILL_FILE_NAME), `${BILL_YAML}timeZone: ${timeZone}\n`);
  await writeHouseConfig(dataDirectory, meters);
  const listed = Array.from({ length: flats }, (_, place) => [flatName(place), `Flat ${place + 1}`]);
  await changeAccounts(
    dataDirectory,
    () => beginMs,
    { kind: "flats" },
    (change) => changeBillTexts(change, { points: Object.fromEntries(listed) }),
  );
  const context = ledgerContext(genesis, nodeVerifier().verify);
  const store = await openStore(join(dataDirectory, "ledger"));
  const past = new HistoryGateway({ context, store, admin, meters, gateway: randomNonceSigner(keys.ledger) });
  const gateway = memberIdOf(past.modules.gateway.publicKey);
  await past.submit({
    kind: "roster",
    change: { kind: "points", gateway, listed: meters.map(({ listed }) => listed), retired: [] },
  });
  while (past.state.nextInterval < begin) await past.settle(1);
  return past;
}

/** Records a run in both journals. A ledger beside journals that show no run would be treated as amnesia. */
export async function recordRun(dataDirectory: string): Promise<void> {
  await (await voteJournalAtStart(join(dataDirectory, "votes.journal"))).close();
  await (await openOutbox(join(dataDirectory, "outbox.journal"))).close();
}

/**
 * Starts the simulated meters on pseudo-terminals. Their registers continue from the end of the history.
 *
 * @param begin the same interval as for {@link createHouse}
 */
export async function startHouseLines(
  dataDirectory: string,
  { modules, state }: SettledHouse,
  begin: IntervalIndex,
  nowMs: () => number,
) {
  const { intervalMs } = modules.context.genesis;
  const passedMinutes = ((state.nextInterval - begin) * intervalMs) / 60_000;
  const time = { startedAtMs: intervalStartMs(state.nextInterval, intervalMs), startMinute: 0, timeLapse: 1 };
  const simulated = (meter: HistoryMeter, place: number) => ({
    definition: meterDefinition(DEFINITION),
    unitId: place + 1,
    serial: meter.serial,
    initial: aboveRounding(meter.shownAt(state.nextInterval)),
    curve: { wattsInMinute: (minute: number) => meter.point.curve.wattsInMinute(passedMinutes + minute) },
  });
  const lines = await Promise.all(
    byLine(modules.meters).map((meters) =>
      startSimulatedLine({
        ...time,
        settings: { ...LINE, dataBits: 8 },
        meters: meters.map(simulated),
        nowMs: () => unixMs(nowMs()),
        thinkTimeMs: 20,
        hasWireTime: true,
      }),
    ),
  );
  await writeHouseConfig(
    dataDirectory,
    modules.meters,
    lines.map(({ path }) => path),
  );
  return lines;
}

/** Writes the gateway's configuration, with placeholders for any ports that are not given. */
export function writeHouseConfig(
  dataDirectory: string,
  all: readonly HistoryMeter[],
  ports: readonly string[] = [],
): Promise<void> {
  const lines = byLine(all).map((meters, index) => ({
    ...LINE,
    port: ports[index] ?? join(dataDirectory, `${NO_PORT}-${index}`),
    meters: meters.map(({ point, serial }, place) => ({
      point: point.name,
      role: point.role,
      definition: DEFINITION,
      unitId: place + 1,
      serial: `${serial}`,
    })),
  }));
  const config: ConfigInput = {
    name: GATEWAY,
    dataDirectory: ".",
    genesisFile: GENESIS_FILE_NAME,
    listen: ["/ip4/127.0.0.1/tcp/0"],
    clock: { trust: "assume" },
    lines,
  };
  return writeFile(join(dataDirectory, CONFIG_FILE_NAME), renderConfig(config));
}

/**
 * Raises each register slightly, so that an idle one does not appear to decrease when it is rounded to a
 * float.
 */
function aboveRounding({ importWh, exportWh }: InitialEnergies): InitialEnergies {
  const lifted = (shown: bigint) => shown + shown / FLOAT_STEPS + 1n;
  return { importWh: lifted(importWh), exportWh: lifted(exportWh) };
}

function byLine(meters: readonly HistoryMeter[]): readonly (readonly HistoryMeter[])[] {
  const count = Math.ceil(meters.length / METERS_PER_LINE);
  return Array.from({ length: count }, (_, line) => meters.filter((_meter, place) => place % count === line));
}

async function genesisOf(
  { sign, ...identity }: Identity,
  admin: Identity,
  from: IntervalIndex,
  intervalMs: number,
): Promise<Genesis> {
  const enrolled: EnrolmentBody = {
    ...identity,
    microgridId: SITE,
    name: GATEWAY,
    addresses: [],
    meters: [],
    connectionRatingW: DEFAULT_RATING_W,
    area: DEFAULT_AREA,
  };
  const policy: Policy = {
    ...demoPolicy(from),
    microgridId: SITE,
    to: laterInterval(from, POLICY_INTERVALS),
    prices: [{ from, ...DEMO_PRICES }],
    fee: pricePerKwh(0n),
    mixTarget: [],
    carbon: { grams: [], rate: pricePerKwh(0n) },
    standingCharge: microCoins(200_000n),
  };
  const body: GenesisBody = {
    microgridId: SITE,
    gridAdminKey: admin.publicKey,
    regulatorKey: admin.publicKey,
    seed: hashBytes(hashOf(encode(SITE))),
    intervalMs,
    timeLapse: 1,
    firstInterval: from,
    mode: "grid-tied",
    termMax: 96,
    members: [{ body: enrolled, signature: await sign(enrolmentSignBytes(enrolled)) }],
    contracts: CONTRACTS,
    policies: [await signPolicy(admin, policy)],
  };
  return { body, signature: await admin.sign(genesisSignBytes(body)) };
}
