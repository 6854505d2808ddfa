/** The genesis, the keys and the data directories of the street or site. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hashBytes, hashOf } from "../../../../agent/core/hash.ts";
import { contractsOf } from "../../../../agent/core/membership/contracts.ts";
import type { Enrolment, EnrolmentBody } from "../../../../agent/core/membership/enrolment.ts";
import { enrolmentSignBytes } from "../../../../agent/core/membership/enrolment.ts";
import {
  encodeGenesis,
  type Genesis,
  type GenesisBody,
  genesisSignBytes,
} from "../../../../agent/core/membership/genesis.ts";
import type { ListedMeteringPoint } from "../../../../agent/core/membership/meteringPoints.ts";
import { policySignBytes } from "../../../../agent/core/membership/policy.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import type { Identity } from "../../../../agent/ports/signer.ts";
import { identityOf, writeConfig } from "../../../support/commands/cliWorld.ts";
import { euroPolicy } from "../../../support/ledger/testTariff.ts";
import { FIRST_DAY, INTERVAL_MS } from "./calendar.ts";
import { HOMES, type Plan, startOf, type Terms, termsOn } from "./plan.ts";

const NAME = "elm-street";
const RATING_W = 11_000;
export const ADMIN = "grid-admin";
export const HOME_NAMES = Array.from({ length: HOMES }, (_, home) => `home-${home + 1}`);

/** Writes a key directory. Its file holds only the name from which the keys follow, so that a seed can be repeated. */
export async function writeKeys(directory: string, name: string): Promise<void> {
  await mkdir(directory, { recursive: true });
  await writeFile(join(directory, "ledger.key"), name);
}

export async function loadIdentity(directory: string): Promise<Identity> {
  return identityOf(await readFile(join(directory, "ledger.key"), "utf8"));
}

/** Returns the prices as the options of `edso tariff set` take them. */
export function typedPrices({ supplierSells, supplierBuys, trade, fee, standing }: Terms) {
  const typed = (micro: number) => `${micro / 1e6}`;
  return {
    supplierSells: typed(supplierSells),
    supplierBuys: typed(supplierBuys),
    trade: typed(trade),
    fee: typed(fee),
    ...(standing > 0 && { standingCharge: typed(standing) }),
  };
}

export async function enrolmentOf(name: string, key: string, hasMeters = true): Promise<Enrolment> {
  const { sign, ...identity } = identityOf(key);
  const body: EnrolmentBody = {
    ...identity,
    microgridId: NAME,
    name,
    addresses: [],
    connectionRatingW: RATING_W,
    area: "street",
    meters: hasMeters ? metersOf(key) : [],
  };
  return { body, signature: await sign(enrolmentSignBytes(body)) };
}

/** A site begins two blocks early, in which its metering points become active. */
export async function genesisOf(plan: Plan, seed: number, protocolVersion: number): Promise<Genesis> {
  const admin = identityOf(ADMIN);
  const isSite = plan.kind === "site";
  const terms = termsOn(plan, FIRST_DAY);
  const earliest = intervalIndex(startOf(plan, FIRST_DAY) - (isSite ? 2 : 0));
  const planned = euroPolicy(
    { ...typedPrices(terms), currency: terms.currency, timeZone: terms.zone, supplierPaidBy: "street" },
    { microgridId: NAME, intervalMs: INTERVAL_MS, earliest, isSite },
  );
  const policy = { ...planned, keepDays: plan.keepDays };
  const body: GenesisBody = {
    microgridId: NAME,
    gridAdminKey: admin.publicKey,
    regulatorKey: admin.publicKey,
    intervalMs: INTERVAL_MS,
    timeLapse: 1,
    firstInterval: earliest,
    mode: "grid-tied",
    termMax: 96,
    seed: hashBytes(hashOf(Buffer.from(`${seed}`))),
    members: await Promise.all(
      (isSite ? ["gateway"] : HOME_NAMES).map((name) => enrolmentOf(name, name, !isSite)),
    ),
    contracts: contractsOf(protocolVersion),
    policies: [{ policy, signature: await admin.sign(policySignBytes(policy)) }],
  };
  return { body, signature: await admin.sign(genesisSignBytes(body)) };
}

export function sitePoints(): readonly ListedMeteringPoint[] {
  return [
    ...HOME_NAMES.map((name) => ({ name, kind: "flat", ratingW: RATING_W, meters: metersOf(name) }) as const),
    {
      name: "main",
      kind: "main",
      ratingW: HOMES * RATING_W,
      meters: [{ serial: "main", role: "grid", fuel: null }],
    },
  ];
}

export async function writeGateway(directory: string, name: string, genesis: Genesis): Promise<void> {
  await writeConfig(
    directory,
    `name: ${name}
dataDirectory: .
lines:
  - port: /dev/ttyUSB0
    meters:
      - { role: generation, definition: sdm120, unitId: 1, serial: "${name}-1" }
      - { role: consumption, definition: sdm120, unitId: 2, serial: "${name}-2" }
`,
  );
  await writeFile(join(directory, "genesis.cbor"), encodeGenesis(genesis));
  await writeKeys(join(directory, "keys"), name);
}

function metersOf(name: string): EnrolmentBody["meters"] {
  return [
    { serial: `${name}-1`, role: "generation", fuel: "solar" },
    { serial: `${name}-2`, role: "consumption", fuel: null },
  ];
}
