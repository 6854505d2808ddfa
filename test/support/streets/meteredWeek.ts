/**
 * Simulates six homes in the week in which Vienna's clocks go forward, with perfect meters or with faults from the
 * field.
 */
import { compilePolicy } from "../../../agent/app/prices/compilePolicy.ts";
import { policyFileSchema } from "../../../agent/config/policy/policySchema.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { signPolicy } from "../ledger/testPolicy.ts";
import { type Flows, MeteredStreet } from "./meteredStreet.ts";

export const HOMES = {
  solar: ["generation", "consumption"],
  small: ["generation", "consumption"],
  hybrid: ["generation", "grid"],
  phases: ["grid"],
  wind: ["generation", "consumption"],
  flat: ["consumption"],
} as const;

const DAY = 96;
/** The Wh generated in the quarter-hour at noon. */
const PEAK_WH: Readonly<Record<string, number>> = { solar: 1_200, small: 500, hybrid: 1_500, phases: 800 };
/** For each day, the home whose gateway is off and the hour at which that begins. Its meters keep counting. */
const OUTAGES = [
  ["solar", 12],
  ["hybrid", 9],
  ["phases", 13],
  ["small", 5],
  ["flat", 18],
  ["wind", 2],
  ["solar", 16],
] as const;
const NIGHT = { trade: 0.13, supplierSells: 0.22, supplierBuys: 0.07 };

const POLICIES = compilePolicy(
  policyFileSchema.parse({
    microgrid: "test-street",
    version: 1,
    timeZone: "Europe/Vienna",
    from: "2027-03-25",
    to: "2027-04-02",
    tariff: [
      { from: "00:00", ...NIGHT },
      { from: "06:00", trade: 0.18, supplierSells: 0.3, supplierBuys: 0.08 },
      { from: "21:00", ...NIGHT },
    ],
    floor: 0.05,
    cap: 0.4,
    creditLimit: 1_000,
    fee: 0.003,
    carbonRate: 0,
  }),
);

/** Runs the week and one more quiet hour, in which all late energy is settled. Returns the street. */
export async function week(hasFaults: boolean): Promise<MeteredStreet> {
  const policies = POLICIES.map((policy) => signPolicy(policy));
  const street = await new MeteredStreet(HOMES, {
    firstInterval: POLICIES[0]!.from,
    policies,
    contracts: contractsOf(NEWEST_PROTOCOL_VERSION),
  }).start();
  const random = seededRandom(15);
  // One of the seven days has 23 hours.
  for (let at = 0; at < 7 * DAY - 4; at += 1) {
    const sun = sunAt(at + 0.5) * (0.6 + 0.4 * random());
    await harm(street, at, hasFaults);
    await street.pass(
      1,
      Object.fromEntries(Object.keys(HOMES).map((name) => [name, flowsOf(name, at, sun, random)])),
    );
  }
  await harm(street, 0, false);
  await street.pass(4);
  return street;
}

/** Returns the sun's strength. It shines from shortly after 06:00 to shortly after 18:00. */
function sunAt(quarter: number): number {
  return Math.max(0, Math.sin((((quarter % DAY) - 24.3) / 48.4) * Math.PI)) ** 1.5;
}

function flowsOf(name: string, at: number, sun: number, random: () => number): Flows {
  const isEvening = at % DAY >= 68 && at % DAY < 88;
  const used = Math.round(50 + 60 * random() + (isEvening ? 120 : 0) + (random() < 0.08 ? 400 : 0));
  const made = Math.round(name === "wind" ? 150 + 400 * random() : (PEAK_WH[name] ?? 0) * sun);
  const net = (load: number) => [Math.max(0, load - made), Math.max(0, made - load)] as const;
  if (name === "flat") return [used];
  if (name === "hybrid") return [made, net(used)];
  if (name !== "phases") return [made, used];
  const onItsPhase = Math.round(used / 3);
  return [[net(onItsPhase)[0] + used - onItsPhase, net(onItsPhase)[1]]];
}

async function harm(street: MeteredStreet, at: number, hasFaults: boolean): Promise<void> {
  const quarter = at % DAY;
  for (const name of ["solar", "small", "hybrid"]) {
    const isDipping = hasFaults && at > DAY && [8, 40].includes(quarter);
    Object.assign(street.meter(name), {
      isSilent: hasFaults && sunAt(at + 1) === 0,
      powerW: -Math.round(sunAt(at + 1) * PEAK_WH[name]!),
      shows: isDipping ? (shown: number) => (name === "small" ? 0 : shown - 2_000) : Number,
    });
  }
  const [name, hour] = OUTAGES[Math.floor(at / DAY)]!;
  if (hasFaults && quarter === 4 * hour) street.switchOff(name);
  if (hasFaults && quarter === 4 * hour + 4) street.switchOn(name);
  if (hasFaults && at === 2 * DAY + 44) await street.swap("flat", 0);
}
