/** Submits roster changes, policies, payments and bids during a run, as members, the GridAdmin or an impostor. */

import { MAX_WAITING_PER_SIGNER } from "../../../agent/core/ledger/state/transaction.ts";
import { settledSeconds } from "../../../agent/core/records/register.ts";
import { simTransaction, wantedContent } from "./censorship.ts";
import { type Draw, drawFor } from "./draw.ts";
import type { Gateway } from "./gateway.ts";
import { drawnPayment } from "./money/drawnPayment.ts";
import { drawnRecordsAct } from "./rules/drawnRecordsAct.ts";
import type { Scenario } from "./scenario.ts";
import { drawnBid } from "./simBids.ts";
import { drawnDeployment } from "./simPolicy.ts";
import { SimRoster } from "./simRoster.ts";
import { SimSuspension } from "./simSuspension.ts";
import type { SimStreet } from "./street.ts";
import { submitAsAdmin } from "./submitAsAdmin.ts";

/** The share of streets with a policy in which payments are recorded. */
const PAYING_SHARE = 0.3;

/** The share of streets with version changes that also have transactions about records. */
const RECORDING_SHARE = 0.15;

/** The dependencies for submitting transactions. */
export type SimWishesModules = {
  readonly scenario: Scenario;
  readonly street: SimStreet;
  readonly gateways: readonly Gateway[];
  readonly memberOf: (gateway: Gateway) => number;
  /** The random stream for members' transactions in mode "censor". */
  readonly draw: Draw;
  readonly after: (delayMs: number, run: () => void) => void;
  readonly word: (gateway: Gateway, word: string) => void;
};

/** Submits the transactions of one run. */
export class SimWishes {
  readonly #modules: SimWishesModules;

  constructor(modules: SimWishesModules) {
    this.#modules = modules;
  }

  start(): void {
    const { seed, mode, intervalMs, roster: plan, suspension } = this.#modules.scenario;
    if (plan !== null)
      new SimRoster({ ...this.#modules, plan, draw: drawFor(seed, "roster wishes") }).start();
    if (suspension !== null) new SimSuspension({ ...this.#modules, plan: suspension, intervalMs }).start();
    if (mode === "censor") this.#submit();
    const records = drawFor(seed, "records");
    if (this.#modules.scenario.rules !== null && records.chance(RECORDING_SHARE)) this.#record(records);
    if (!this.#hasDeployments) return;
    this.#deploy(drawFor(seed, "deployments"));
    this.#bid(drawFor(seed, "bids"));
    const payments = drawFor(seed, "payments");
    if (payments.chance(PAYING_SHARE)) this.#pay(payments);
  }

  /** Streets with a policy receive more on an unreliable network, but not in the modes that track transactions. */
  get #hasDeployments(): boolean {
    const { scenario, street } = this.#modules;
    const isRough = scenario.mode === "safety" || scenario.mode === "liveness";
    return isRough && street.context.genesis.policies.length > 0;
  }

  /** Periodically submits a policy transaction as the GridAdmin or an impostor. */
  #deploy(draw: Draw): void {
    const { scenario, street, gateways, after } = this.#modules;
    const gateway = draw.one(gateways);
    if (gateway.isAdmitted) {
      const { content, isOwn } = drawnDeployment(street, draw, gateway.life.ledger.state);
      if (isOwn) gateway.submit((sequence) => simTransaction(gateway, sequence, content));
      else submitAsAdmin(street, gateway, () => content);
    }
    after(draw.within(0.5, 2) * scenario.intervalMs, () => this.#deploy(draw));
  }

  /** Periodically records a payment as the GridAdmin, or tries to as a member. */
  #pay(draw: Draw): void {
    const { scenario, street, gateways, after } = this.#modules;
    const gateway = draw.one(gateways);
    if (gateway.isAdmitted) {
      const content = drawnPayment(street, draw, gateway.life.ledger.state.payments);
      if (draw.chance(0.1)) gateway.submit((sequence) => simTransaction(gateway, sequence, content));
      else submitAsAdmin(street, gateway, () => content);
    }
    after(draw.within(0.2, 1) * scenario.intervalMs, () => this.#pay(draw));
  }

  /** Periodically submits the GridAdmin's terms for records, or a member's transaction under them. */
  #record(draw: Draw): void {
    const { scenario, street, gateways, after } = this.#modules;
    const gateway = draw.one(gateways);
    if (gateway.isAdmitted) {
      const now = settledSeconds(gateway.context.genesis, gateway.life.ledger.state);
      const content = {
        kind: "records",
        act: drawnRecordsAct(
          draw,
          street.members.map(({ id }) => id),
          now,
        ),
      } as const;
      if (content.act.kind === "terms") submitAsAdmin(street, gateway, () => content);
      else gateway.submit((sequence) => simTransaction(gateway, sequence, content));
    }
    after(draw.within(0.2, 1) * scenario.intervalMs, () => this.#record(draw));
  }

  /** Periodically submits a member's bid. */
  #bid(draw: Draw): void {
    const { scenario, gateways, after } = this.#modules;
    const gateway = draw.one(gateways);
    if (gateway.isAdmitted) {
      const bid = drawnBid(draw, gateway.life.ledger.state.nextInterval);
      gateway.submit((sequence) => simTransaction(gateway, sequence, { kind: "bid", bid }));
    }
    after(draw.within(0.1, 0.8) * scenario.intervalMs, () => this.#bid(draw));
  }

  /**
   * Periodically submits members' transactions in mode "censor". A flooding member fills its quota of pending
   * transactions.
   */
  #submit(): void {
    const { scenario, gateways, memberOf, draw, after } = this.#modules;
    for (const gateway of gateways) {
      const lies = scenario.liars.find(({ member }) => member === memberOf(gateway))?.lies;
      const wanted = lies?.includes("flood") ? MAX_WAITING_PER_SIGNER : draw.integer(0, 1);
      for (let count = 0; count < wanted && gateway.isUp; count += 1) {
        const content = wantedContent(draw, gateway.life.ledger.state.orders);
        gateway.submit((sequence) => simTransaction(gateway, sequence, content));
      }
    }
    after(draw.within(0.1, 0.9) * scenario.intervalMs, () => this.#submit());
  }
}
