/**
 * Simulates a site from one seed, with silent meters, swaps, power cuts, moves, payments and a lost gateway, and then
 * checks its accounts.
 */

import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { contractsOf } from "../../../agent/core/membership/contracts.ts";
import {
  type ListedMeteringPoint,
  type MeteringPointKind,
  meteringPointIdOf,
} from "../../../agent/core/membership/meteringPoints.ts";
import {
  METER_DIFFERENCE_RULES,
  type MeterDifferenceRule,
  type Policy,
} from "../../../agent/core/membership/policy.ts";
import { intervalAt, laterInterval } from "../../../agent/core/metering/interval.ts";
import type { AccountStep } from "../../../agent/core/site/accountSteps.ts";
import { height, type IntervalIndex, microCoins, pricePerKwh } from "../../../agent/core/units.ts";
import { testPolicy } from "../../support/ledger/testPolicy.ts";
import { type Draw, drawFor } from "../sim/draw.ts";
import { DisconnectionChecks, STRICT_TERMS } from "./disconnectionChecks.ts";
import { MemorySite, type Place, QUARTER_MS, roleOf, signedByRegulator } from "./memorySite.ts";
import { RATING_W, SiteAccounts, TARIFF, type Truth } from "./siteAccounts.ts";

/** The number of intervals with incidents, and the number of calm intervals before and after them. */
const INTERVALS = { eventful: 24, calm: 4 } as const;

/** The result of one seed. */
export type SiteResult = { readonly faults: readonly string[]; readonly events: readonly string[] };

/** Runs one seed. The number of flats is random unless `flats` is given. */
export async function runSite(seed: number, flats?: number): Promise<SiteResult> {
  const life = new SiteLife(drawFor(seed, "site"), flats);
  const faults = await life.live().catch((error: Error) => [`thrown: ${error.stack}`]);
  return { faults: [...life.faults, ...faults], events: life.events };
}

class SiteLife {
  readonly faults: string[] = [];
  readonly events: string[] = [];
  readonly #draw: Draw;
  readonly #site: MemorySite;
  readonly #truth: Truth;
  readonly #accounts: SiteAccounts;
  readonly #cuts: DisconnectionChecks;
  readonly #isIsland: boolean;
  readonly #rules: number;
  readonly #gap: MeterDifferenceRule;
  /** The points whose last boundary was read by the agent that is still running. */
  #sampled = new Set<Place>();
  #isListed = false;
  #tenants = 0;

  constructor(draw: Draw, flats = draw.integer(1, 6)) {
    this.#draw = draw;
    this.#isIsland = draw.chance(0.2);
    // A site that begins with protocol version 3 upgrades to version 4.
    this.#rules = draw.one([3, 5]);
    const kinds: readonly MeteringPointKind[] = ["main", "plant", "common", ...Array(flats).fill("flat")];
    const all = kinds.map((kind, at): Place => {
      const name = kind === "flat" ? `flat-${at}` : kind;
      return { name, kind, serial: `${at}`, importWh: 1_000_000, exportWh: 1_000_000, isSilent: false };
    });
    this.#truth = new Map(all.map(({ name, kind }) => [meteringPointIdOf(name), { kind, flows: new Map() }]));
    this.#gap = draw.one(METER_DIFFERENCE_RULES);
    this.#accounts = new SiteAccounts(this.#truth, this.#gap);
    this.#site = new MemorySite(all.slice(this.#isIsland ? 1 : 0), {
      mode: this.#isIsland ? "islanded" : "grid-tied",
      contracts: contractsOf(this.#rules),
    });
    this.#cuts = new DisconnectionChecks(this.#site, this);
  }

  async live(): Promise<readonly string[]> {
    const site = this.#site;
    const draw = this.#draw;
    await this.#found();
    const lostAt = draw.integer(0, 2 * INTERVALS.eventful);
    for (let step = 0; step < INTERVALS.eventful; step += 1) {
      if (step === lostAt) await this.#loseGateway();
      await this.#mishaps();
      if (site.agent !== null && draw.chance(0.5)) await this.#manage();
      await this.#pass(1);
    }
    for (const place of site.places) place.isSilent = false;
    await this.#calm();
    const { ledger, view } = site.agent!;
    for (let at = 1; at <= ledger.state.height; at += 1) {
      const read = readBlock((await view.block(height(at)))!.block);
      if (read.kind !== "accept") return [`block ${at}: ${read.code}`];
      this.#accounts.enter(read.value);
    }
    this.#accounts.close(ledger.state, this.#isIsland);
    if (ledger.state.nextInterval !== this.#now) this.faults.push("the ledger stands still");
    if (site.gateways.witness.run?.ledger.state.head !== ledger.state.head)
      this.faults.push("the witness has another head");
    return [...site.faults.map(String), ...this.#accounts.faults];
  }

  get #now(): IntervalIndex {
    return intervalAt(this.#site.clock.nowMs(), QUARTER_MS);
  }

  async #found(): Promise<void> {
    const site = this.#site;
    const listed = site.places.map(listedAs);
    if (this.#isIsland) listed.push({ name: "main", kind: "main", meters: [], ratingW: RATING_W });
    const points = {
      kind: "roster",
      change: { kind: "points", gateway: site.gateways.gateway.id, listed, retired: [] },
    } as const;
    await site.start("gateway");
    await this.#pass(2);
    if (this.#rules === 3) {
      await this.#submit(points, "TRANSACTION_NEEDS_RULES");
      await this.#submit({ kind: "accounts", byCashier: false, steps: [] }, "TRANSACTION_NEEDS_RULES");
      await this.#submit({ kind: "rules", edition: 4, from: height(1) });
      await this.#pass(1);
    }
    const admit = {
      kind: "roster",
      change: { kind: "admit", enrolment: site.gateways.witness.enrolment, isVoter: false },
    } as const;
    for (const content of [
      { kind: "policy", signed: signedByRegulator(this.#policy()) } as const,
      admit,
      points,
    ]) {
      await this.#submit(content);
      await this.#pass(2);
    }
    this.#isListed = true;
    await this.#submit({
      kind: "accounts",
      byCashier: false,
      steps: this.#flats().map((flat) => this.#move(flat)),
    });
    await this.#calm();
  }

  #policy(): Policy {
    const free = { fee: pricePerKwh(0n), carbon: { grams: [], rate: pricePerKwh(0n) } };
    return testPolicy(this.#now + 3, {
      ...free,
      gap: this.#gap,
      creditLimit: microCoins(0n),
      cutOff: STRICT_TERMS,
      standingCharge: microCoins(96n * BigInt(TARIFF.standing)),
    });
  }

  async #calm(): Promise<void> {
    const site = this.#site;
    for (const name of [site.reader, "witness"] as const)
      if (site.gateways[name].run === null) await site.start(name);
    await this.#pass(INTERVALS.calm);
  }

  async #loseGateway(): Promise<void> {
    await this.#calm();
    this.events.push("lost gateways");
    this.#site.succeedBy(this.#draw.one(["witness", "successor"]));
    await this.#pass(this.#draw.integer(1, 8));
  }

  async #mishaps(): Promise<void> {
    const site = this.#site;
    const draw = this.#draw;
    for (const place of site.places) {
      if (!draw.chance(place.isSilent ? 0.4 : 0.2 / site.places.length)) continue;
      place.isSilent = !place.isSilent;
      if (place.isSilent) this.events.push(place.kind === "main" ? "silent main meters" : "silent points");
    }
    if (site.agent !== null && draw.chance(0.06)) await this.#swap(draw.one(site.places));
    for (const name of new Set([site.reader, "witness"] as const)) {
      if (site.gateways[name].run === null) {
        if (draw.chance(0.5)) await site.start(name);
      } else if (draw.chance(0.05)) {
        site.cutPower(name);
        this.events.push("power cuts");
      }
    }
  }

  async #swap(place: Place): Promise<void> {
    const role = roleOf(place);
    const shown = () => (role === "grid" ? [place.importWh, place.exportWh] : [place.importWh]);
    const old = { oldSerial: place.serial, oldEndWh: shown() };
    Object.assign(place, {
      serial: `${place.serial}n`,
      importWh: this.#draw.one([7, 9_000_000]),
      exportWh: 0,
    });
    const stated = await this.#site.agent!.view.governance.swapMeter({
      role,
      ...old,
      newSerial: place.serial,
      newStartWh: shown(),
    });
    if (stated.kind !== "accept") this.faults.push(`swap: ${stated.code}`);
    this.#sampled.delete(place);
    this.events.push("swaps");
  }

  async #manage(): Promise<void> {
    const draw = this.#draw;
    const account = accountNumbered(draw.integer(1, this.#tenants));
    const sum = {
      kind: "book",
      amount: microCoins(BigInt(draw.integer(1, 2_000_000))),
      at: this.#now,
    } as const;
    const event = draw.one(["moves", "payments", "payments", "bounced payments"]);
    const booking =
      event === "payments"
        ? ({ ...sum, reason: "payment", from: "cash", to: account } as const)
        : ({ ...sum, reason: "bounced", from: account, to: "cash" } as const);
    await this.#submit({
      kind: "accounts",
      byCashier: false,
      steps: [event === "moves" ? this.#move(draw.one(this.#flats())) : booking],
    });
    this.events.push(event);
  }

  #flats(): readonly Place[] {
    return this.#site.places.filter(({ kind }) => kind === "flat");
  }

  #move({ name }: Place): AccountStep {
    this.#tenants += 1;
    const account = accountNumbered(this.#draw.chance(0.2) ? 0 : this.#tenants);
    return {
      kind: "tenancy",
      point: meteringPointIdOf(name),
      account,
      from: laterInterval(this.#now, 2),
      register: null,
    };
  }

  async #submit(content: TransactionContent, due = "accept"): Promise<void> {
    const outcome = await this.#site.submit(content);
    this.#cuts.waiting = content;
    if (outcome !== due) this.faults.push(`${content.kind}: ${outcome}, not ${due}`);
  }

  async #pass(intervals: number): Promise<void> {
    const site = this.#site;
    for (let count = 0; count < intervals; count += 1) {
      const sampled = new Set(
        site.agent === null || !this.#isListed ? [] : site.places.filter(({ isSilent }) => !isSilent),
      );
      await this.#cuts.look();
      for (const [place, netWh] of flowsOf(site.places, this.#draw, this.#cuts)) {
        const flow = {
          inWh: Math.max(0, netWh),
          outWh: Math.max(0, -netWh),
          isReadable: sampled.has(place) && this.#sampled.has(place),
        };
        place.importWh += flow.inWh;
        place.exportWh += flow.outWh;
        this.#truth.get(meteringPointIdOf(place.name))?.flows.set(this.#now, flow);
      }
      this.#sampled = sampled;
      await site.pass();
    }
  }
}

function listedAs(place: Place): ListedMeteringPoint {
  const { name, kind, serial } = place;
  return {
    name,
    kind,
    meters: [{ serial, role: roleOf(place), fuel: kind === "plant" ? "solar" : null }],
    ratingW: RATING_W,
  };
}

/**
 * Draws the flows of an interval. The battery charges occasionally. The main meter also counts skew, losses, and
 * sometimes a load that no sub-meter sees.
 */
function flowsOf(
  places: readonly Place[],
  draw: Draw,
  cuts: DisconnectionChecks,
): ReadonlyMap<Place, number> {
  const behind = places.filter(({ kind }) => kind !== "main");
  const flows = new Map(
    behind.map((place) => [
      place,
      place.kind === "plant"
        ? draw.integer(-1_500, 300)
        : draw.one([0, draw.integer(1, 300)]) * Number(!cuts.isOff(place)),
    ]),
  );
  const gapWh = draw.chance(0.2) ? draw.integer(-900, 900) : draw.integer(-60, 60);
  const main = places.find(({ kind }) => kind === "main");
  return main === undefined
    ? flows
    : flows.set(
        main,
        [...flows.values()].reduce((all, one) => all + one, gapWh),
      );
}
