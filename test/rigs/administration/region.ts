/** Connects a street to the real regional service, at which its GridAdmin also changes prices. */

import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { readGenesisLayers } from "../../../agent/config/stored/genesisFile.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { publicGenesisFile } from "../../../agent/core/region/upload.ts";
import type { RegionLink } from "../../../agent/ports/region.ts";
import type { Database } from "../../../agent/region/database/database.ts";
import { receiveUpload } from "../../../agent/region/ingest/receiveUpload.ts";
import type { DeploymentDetail } from "../../../agent/region/steering/api.ts";
import { addStreet } from "../../../agent/region/streets/addStreet.ts";
import type { RegionRun } from "../../support/region/regionCli.ts";
import { type SteeredRegion, steeredRegion } from "../../support/region/steeredRegion.ts";
import { emptyRegion } from "../../support/region/testRegion.ts";
import { REGION_URL } from "./connection.ts";
import { INCIDENTS } from "./incidents.ts";
import { type Model, type Told, toldBy } from "./model.ts";
import { OPERATIONS, type Operation, type Setting } from "./operations.ts";
import type { Scenario } from "./scenario.ts";
import type { Street } from "./street.ts";

/** What the region's GridAdmin does. */
export type Steering = {
  readonly run: (line: string) => Promise<RegionRun>;
  /** Deploys prices that the ledger will show under `label`. */
  readonly setPrices: (options: string, label: string) => Promise<Told>;
  readonly cancel: Operation["run"];
  /** Tells the model the state that the region shows for each deployment, and returns them. */
  readonly readStates: () => Promise<readonly (DeploymentDetail["streets"][number] & { label: string })[]>;
};

const HOST = new URL(REGION_URL).host;
const SIGNED = "--admin-keys @grid-admin --yes";

/** Empties the database, and adds a street that has not started yet. The clock stands still during an upload. */
export async function joinRegion(database: Database, street: Street, model: Model): Promise<Steering> {
  const { clock, genesis } = street.memory;
  const region = { ...(await emptyRegion(database)), now: () => clock.nowMs() };
  await addStreet(region, { genesis: encodeGenesis(genesis), area: "north" });
  const path = genesisPath(street.admins[0].directory);
  const link: RegionLink = {
    url: REGION_URL,
    post: async (bytes) => ({ kind: "answered", answer: await clock.hold(receiveUpload(region, bytes)) }),
  };
  street.region = {
    publicGenesis: () => clock.hold(readGenesisLayers(path, region.verify).then(publicGenesisFile)),
    linkTo: async () => link,
    link,
  };
  return steeringOf(await steeredRegion(region, street.root), model);
}

/** A street whose own GridAdmin deploys prices in the region. */
export function regionScenario(
  { model }: Setting,
  { run, setPrices, cancel, readStates }: Steering,
): Scenario {
  const deployPrices: Operation["run"] = ({ draw }) => {
    const limit = draw.unused();
    return setPrices(`--credit-limit ${limit} ${SIGNED}`, `prices ${limit}`);
  };
  const agreeing = new Set<string>();
  const changeConsent: Operation["run"] = async ({ gateway, draw }) => {
    const { uploads } = await gateway.api.status();
    if (Boolean(uploads?.consents.length) !== agreeing.has(gateway.name))
      model.report("consent", `${gateway.name} has ${JSON.stringify(uploads?.consents)}`);
    const agrees = draw.chance(0.6);
    const told = toldBy(await gateway.edso(agrees ? `consent give ${HOST}` : "consent withdraw"));
    if (told.error === null) agreeing[agrees ? "add" : "delete"](gateway.name);
    return told;
  };
  return {
    // A deployment needs two uploads and a block, so more time passes between operations.
    operationShare: 0.4,
    incidents: INCIDENTS,
    operations: [
      // With all of a street's operations, hardly any deployment would get its sequence number.
      ...OPERATIONS.filter(({ name }) =>
        /^(issue|prices|ballot|admission)$|signing again|dismissal/.test(name),
      ).map((row) => ({ ...row, weight: 1 })),
      { name: "prices in the region", weight: 3, run: deployPrices },
      { name: "deploying again", weight: 3, run: async () => toldBy(await run(`deploy ${SIGNED}`)) },
      { name: "cancellation", weight: 1, run: cancel },
      { name: "consent", weight: 2, run: changeConsent },
    ],
    readReports: async () => void (await readStates()),
  };
}

function steeringOf(region: SteeredRegion, model: Model): Steering {
  const labels = new Map<number, string>();
  const run = (line: string) => region.run("grid-admin", `${line} --json`);
  return {
    run,
    setPrices: async (options, label) => {
      const signed = await run(`prices --area north ${options} --cancel-scheduled`);
      if (signed.exit === 0) {
        labels.set(signed.json<DeploymentDetail>().deployment.id, label);
        model.deployed.set(label, "waiting");
      }
      return toldBy(signed);
    },
    cancel: async ({ draw }) => {
      const id = draw.one([...labels.keys()].slice(-2));
      return id === undefined ? null : toldBy(await run(`cancel ${id}`));
    },
    readStates: async () => {
      const shown = [];
      for (const [id, label] of labels) {
        const { body } = await region.logins["grid-admin"].get<DeploymentDetail>(`/deployments/${id}`);
        shown.push(...body.streets.map((street) => ({ ...street, label })));
      }
      for (const { label, state } of shown) model.deployed.set(label, state);
      return shown;
    },
  };
}
