/** Founds a simulated street. Its keys, enrolments, policy and genesis are as valid as those of a real one. */

import { randomBytes } from "node:crypto";
import { randomNonceSigner } from "../../adapters/signer/randomNonceSigner.ts";
import { signPolicy } from "../../app/prices/signPolicy.ts";
import { utcOffsets } from "../../config/policy/utcOffsets.ts";
import { CONTRACTS } from "../../core/membership/contracts.ts";
import { type Enrolment, type EnrolmentBody, enrolmentSignBytes } from "../../core/membership/enrolment.ts";
import {
  type Genesis,
  type GenesisBody,
  type GridMode,
  genesisSignBytes,
} from "../../core/membership/genesis.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { MINUTES_PER_DAY } from "../../core/membership/tariff.ts";
import { intervalIndex, microCoins, pricePerKwh } from "../../core/units.ts";
import { LocalTime } from "../../input/localTime.ts";
import type { Signer } from "../../ports/signer.ts";
import type { RegionSettings } from "../region.ts";
import type { StreetAssets } from "./streetEnergy.ts";

/** The interval of a simulated street, unless its policy was made for another. */
export const QUARTER_HOUR_MS = 900_000;

const SECRET_BYTES = 32;
const POLICY_MS = 365 * 86_400_000;
const HOUSEHOLD_RATING_W = 17_000;
/** Prices from each hour of the day onwards, in millionths per kWh. They resemble European household prices. */
const TARIFF = [
  { hour: 0, trade: 140_000n, supplierSells: 240_000n, supplierBuys: 70_000n },
  { hour: 6, trade: 180_000n, supplierSells: 300_000n, supplierBuys: 80_000n },
  { hour: 17, trade: 230_000n, supplierSells: 380_000n, supplierBuys: 90_000n },
  { hour: 21, trade: 160_000n, supplierSells: 270_000n, supplierBuys: 75_000n },
] as const;

/** A policy that several streets can use. */
export type PolicyTemplate = Omit<Policy, "microgridId">;

/** The description of a simulated street. */
export type StreetPlan = {
  /** The microgrid id. */
  readonly name: string;
  /** The number of voters. A street with more households stands for one with sites. */
  readonly gateways: number;
  readonly assets: StreetAssets;
  readonly mode: GridMode;
  readonly intervalMs: number;
  /** The street begins with the first interval of this policy. */
  readonly policy: PolicyTemplate;
  readonly authorities: Readonly<Record<"gridAdmin" | "regulator", Signer>>;
  /** Streets with the same weather seed have the same sun and wind. */
  readonly weatherSeed: number;
  readonly streetSeed: number;
};

/** A genesis with the signers of its gateways. */
export type FoundedStreet = { readonly genesis: Genesis; readonly gateways: readonly Signer[] };

/** Returns a new secret key. */
export function randomSecret(): Uint8Array {
  return Uint8Array.from(randomBytes(SECRET_BYTES));
}

/** Returns a policy with prices by time of day. It lasts for a year from the interval that contains `fromMs`. */
export function simulatedPolicy(
  { timeZone, currency }: Pick<RegionSettings, "timeZone" | "currency">,
  fromMs: number,
  intervalMs: number = QUARTER_HOUR_MS,
): PolicyTemplate {
  const from = intervalIndex(Math.floor(fromMs / intervalMs));
  const to = intervalIndex(from + Math.ceil(POLICY_MS / intervalMs));
  const week = Array.from({ length: 7 }, (_, day) =>
    TARIFF.map(({ hour, trade, supplierSells, supplierBuys }) => ({
      minute: day * MINUTES_PER_DAY + hour * 60,
      trade: pricePerKwh(trade),
      supplierSells: pricePerKwh(supplierSells),
      supplierBuys: pricePerKwh(supplierBuys),
    })),
  ).flat();
  const offsets = utcOffsets(new LocalTime(timeZone), { from, to }, intervalMs);
  return {
    version: 1,
    from,
    to,
    pricing: "schedule",
    prices: [],
    floor: pricePerKwh(70_000n),
    cap: pricePerKwh(260_000n),
    fee: pricePerKwh(2_000n),
    feedInLimit: null,
    creditLimit: microCoins(500_000_000n),
    creditLimits: [],
    connectionRatings: [],
    supplierFuel: "grid-mix",
    // biome-ignore format: one target
    mixTarget: [["solar", 450], ["wind", 150], ["hydro", 50], ["grid-mix", 350]],
    carbon: { grams: [["grid-mix", 380]], rate: pricePerKwh(0n) },
    tariff: { currency, supplierPaidBy: "street", timeZone, offsets, week, mix: [], dated: null },
  };
}

/** Creates the gateways of a street, and has the authorities sign its policy and genesis. */
export async function foundStreet(plan: StreetPlan): Promise<FoundedStreet> {
  const { gridAdmin, regulator } = plan.authorities;
  const gateways = Array.from({ length: plan.gateways }, () => randomNonceSigner(randomSecret()));
  const policy = { ...plan.policy, microgridId: plan.name };
  const body: GenesisBody = {
    microgridId: plan.name,
    gridAdminKey: gridAdmin.publicKey,
    regulatorKey: regulator.publicKey,
    seed: randomSecret(),
    intervalMs: plan.intervalMs,
    timeLapse: 1,
    firstInterval: policy.from,
    mode: plan.mode,
    termMax: 96,
    members: await Promise.all(
      gateways.map((gateway, place) => enrol(plan, gateway, `gateway-${place + 1}`)),
    ),
    contracts: CONTRACTS,
    policies: [await signPolicy(regulator, policy)],
  };
  return { genesis: { body, signature: await gridAdmin.sign(genesisSignBytes(body)) }, gateways };
}

async function enrol(
  { name: microgridId, assets, gateways }: StreetPlan,
  gateway: Signer,
  name: string,
): Promise<Enrolment> {
  const body: EnrolmentBody = {
    microgridId,
    name,
    publicKey: gateway.publicKey,
    peerId: name,
    recordsKey: randomSecret(),
    addresses: [],
    meters: [
      { serial: `${name}-1`, role: "generation", fuel: "solar" },
      { serial: `${name}-2`, role: "consumption", fuel: null },
    ],
    connectionRatingW: Math.ceil(assets.households / gateways) * HOUSEHOLD_RATING_W,
    area: "street",
  };
  return { body, signature: await gateway.sign(enrolmentSignBytes(body)) };
}
