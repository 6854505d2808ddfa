/** Founds a street of five homes and sites of six flats with the product's commands, on simulated meters. */
import { writeFile } from "node:fs/promises";
import type { CommandStreet } from "../../support/commandStreet.ts";
import { startHouse } from "../site/simulatedHouse.ts";
import { LoggingProcess } from "./processes.ts";

const HOMES = ["home-1", "home-2", "home-3", "home-4", "home-5"];
const FLATS = 6;
const DAY_MS = 86_400_000;

type Settings = Readonly<Record<string, string>>;

/** A founded street or site whose gateways have not started yet. */
export type Founded = {
  readonly name: string;
  readonly genesis: string;
  /** The data directory of one of its gateways. */
  readonly data: string;
  start(settings: Settings): Promise<void>;
  stop(): Promise<void>;
};

/** Founds the street. Two of its homes have a generator, so that it feeds in. */
export async function foundStreet(world: CommandStreet, intervalS: number): Promise<Founded> {
  for (const [place, name] of HOMES.entries())
    await world.enrol(name, place < 2 ? { kind: "steady", ratedW: 3_000 } : undefined);
  const day = (ahead: number) => new Date(Date.now() + ahead * DAY_MS).toISOString().slice(0, 10);
  const policy = {
    ...{ microgrid: "street", version: 1, intervalSeconds: intervalS, timeZone: "UTC", currency: "EUR" },
    ...{ from: day(-1), to: day(20), floor: 0.05, cap: 0.6, creditLimit: 100, fee: 0, carbonRate: 0 },
    tariff: [{ from: "00:00", trade: 0.2, supplierSells: 0.32, supplierBuys: 0.08 }],
  };
  await writeFile(world.path("policy.yaml"), JSON.stringify(policy));
  await world.run("policy sign ~/policy.yaml --keys ~/admin --out ~/policy");
  const terms = `--mode grid-tied --interval-seconds ${intervalS} --time-lapse ${900 / intervalS}`;
  const enrolments = HOMES.map((name) => `~/${name}/enrolment.cbor`).join(" ");
  await world.run(
    `admin genesis --out ~/genesis.cbor --admin-keys ~/admin --microgrid street --policy ~/policy-1.cbor ${terms} ${enrolments}`,
  );
  return {
    name: "street",
    genesis: world.path("genesis.cbor"),
    data: world.path("home-1"),
    start: async (settings) => void (await Promise.all(HOMES.map((name) => world.start(name, settings)))),
    stop: async () => void (await Promise.all(HOMES.map((name) => world.end(name)))),
  };
}

/** Founds a site, whose single gateway reads a main meter, a solar roof and the flats. */
export async function foundSite(world: CommandStreet, name: string, intervalS: number): Promise<Founded> {
  const house = await startHouse({ flats: FLATS, lines: 4, timeLapse: 10, isInstant: true });
  let gateway: LoggingProcess | undefined;
  const stop = async () => {
    await gateway?.stop();
    await house.stop();
  };
  try {
    await writeFile(world.path(`${name}.csv`), house.list);
    const lines = house.lines.map(({ path }) => `--line ${path}`).join(" ");
    const prices = "--currency EUR --supplier-sells 0.32 --supplier-buys 0.08 --time-zone UTC";
    const place = `--data ~/${name} --admin-keys ~/admin`;
    await world.run(
      `site init --name ${name} ${place} ${lines} ${prices} --interval-seconds ${intervalS} --listen /ip4/127.0.0.1/tcp/0`,
    );
    await world.run(`site import ~/${name}.csv ${place} --yes`);
  } catch (error) {
    await stop();
    throw error;
  }
  const start = async (settings: Settings) => {
    const words = ["start", "--no-page", "--data", world.path(name)];
    gateway = new LoggingProcess(words, { EDSO_CLOCK_TRUST: "assume", ...settings });
    await gateway.logged("agent.started");
  };
  return { name, genesis: world.path(name, "genesis.cbor"), data: world.path(name), start, stop };
}
