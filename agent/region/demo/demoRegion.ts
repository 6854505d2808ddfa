/** Runs the demo's streets. Everything that they and the three parties do goes through the service's own functions. */
import { setImmediate } from "node:timers/promises";
import { randomNonceSigner } from "../../adapters/signer/randomNonceSigner.ts";
import { wh } from "../../core/units.ts";
import type { Signer } from "../../ports/signer.ts";
import { receiveUpload } from "../ingest/receiveUpload.ts";
import type { Login, Region, Role } from "../region.ts";
import { SimulatedStreet } from "../simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS, randomSecret, simulatedPolicy } from "../simulation/streetGenesis.ts";
import { localSteering } from "../steering/localSteering.ts";
import { type Plan, submitPlan } from "../steering/signing/plan.ts";
import type { Session } from "../steering/signing/session.ts";
import { addStreet } from "../streets/addStreet.ts";
import { DEMO_AREAS, DEMO_STREETS, type DemoStreet, type Trait } from "./demoStreets.ts";

/** Four voters tolerate one fault, and more would only slow the start. */
const GATEWAYS = 4;
const WEATHER_SEED = 7;
/** A street with a feed-in limit may feed in this share of its generators' power. */
const FEED_IN_SHARE = 0.4;
/** The blocks that a street keeps after an upload, so that a demo that runs for weeks does not grow. */
const KEPT_BLOCKS = 96;

/** The signer of each role. */
export type Parties = Readonly<Record<Role, Signer>>;

/** A party, and the plan that it signs. */
export type Signing = readonly [party: Role, planOf: (session: Session) => Promise<Plan>];

/** Returns the demo's login of a role. It sees all areas. */
export function demoLogin(role: Role): Login {
  return { name: role, role, areas: null };
}

export class DemoRegion {
  readonly #region: Region;
  readonly #parties: Parties;
  readonly #stopping: AbortSignal;
  readonly #running = new Map<DemoStreet, SimulatedStreet>();

  /** Once `stopping` is aborted, the next upload throws its reason. */
  constructor(region: Region, parties: Parties, stopping: AbortSignal) {
    this.#region = region;
    this.#parties = parties;
    this.#stopping = stopping;
  }

  /** Founds the streets that `isChosen` accepts at the region's time, and adds them to it. */
  async found(isChosen: (street: DemoStreet) => boolean): Promise<void> {
    const region = this.#region;
    const usual = simulatedPolicy(region.settings, region.now());
    for (const [streetSeed, street] of DEMO_STREETS.entries()) {
      if (!isChosen(street)) continue;
      const { name, area, assets, trait } = street;
      const limit = wh(BigInt(Math.round(((assets.solarW + assets.windW) * FEED_IN_SHARE) / 4)));
      const gridAdmin =
        trait === "own-admin" ? randomNonceSigner(randomSecret()) : this.#parties["grid-admin"];
      const simulated = await SimulatedStreet.found(
        {
          name,
          assets,
          streetSeed,
          weatherSeed: WEATHER_SEED,
          gateways: GATEWAYS,
          intervalMs: QUARTER_HOUR_MS,
          mode: trait === "islanded" ? "islanded" : "grid-tied",
          policy: trait === "feed-in-limit" ? { ...usual, feedInLimit: limit } : usual,
          authorities: { gridAdmin, regulator: this.#parties.regulator },
        },
        region.verify,
      );
      await addStreet(region, { genesis: simulated.genesisFile, area });
      if (trait !== "never-uploads") this.#running.set(street, simulated);
    }
  }

  /** Has the running streets of some areas settle up to the region's time, upload, and fetch what waits for them. */
  async upload(areas: readonly string[] = DEMO_AREAS): Promise<void> {
    for (const [{ area }, street] of this.#running) {
      if (!areas.includes(area)) continue;
      await this.#upload(street);
      street.keepNewest(KEPT_BLOCKS);
    }
  }

  /** Stops the streets with a trait after a last upload. */
  async stop(trait: Trait): Promise<void> {
    for (const [street, simulated] of this.#running) {
      if (street.trait !== trait) continue;
      await this.#upload(simulated);
      this.#running.delete(street);
    }
  }

  /** Has the streets with a trait upload two different chains for the time since their last upload. */
  async fork(trait: Trait): Promise<void> {
    for (const [street, simulated] of this.#running) {
      if (street.trait !== trait) continue;
      const other = simulated.fork();
      await this.#upload(simulated);
      await this.#upload(other);
    }
  }

  /** Has parties sign plans for some areas together with the GridAdmin, and has the streets fetch them. */
  async deploy(areas: readonly string[], ...signings: readonly Signing[]): Promise<void> {
    await this.upload(areas);
    for (const signing of signings) await this.#sign(areas, signing);
    await this.upload(areas);
  }

  async #sign(areas: readonly string[], [party, planOf]: Signing): Promise<void> {
    const { settings, verify, now } = this.#region;
    const session: Session = {
      settings,
      verify,
      nowMs: now(),
      selection: { areas, streets: [] },
      regulatorKeys: [],
      service: localSteering(this.#region, demoLogin(party)),
      signers: [this.#parties[party]],
      admins: [this.#parties["grid-admin"]],
    };
    await submitPlan(session, await planOf(session));
  }

  async #upload(street: SimulatedStreet): Promise<void> {
    this.#stopping.throwIfAborted();
    street.settleUntil(this.#region.now());
    await street.sync((bytes) => receiveUpload(this.#region, bytes));
    // PGlite never waits for I/O, so requests and signals get no turn unless the demo gives them one.
    await setImmediate();
  }
}
