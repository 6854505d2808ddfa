/** Simulates owners who update and roll back their gateways, and a GridAdmin who changes protocol versions and keys. */
import { protocolVersionInForce } from "../../../../agent/core/ledger/state/protocolVersion.ts";
import { holderOf, successionsOf } from "../../../../agent/core/ledger/state/successions.ts";
import { GRID_ADMIN, type TransactionContent } from "../../../../agent/core/ledger/state/transaction.ts";
import { policySignBytes } from "../../../../agent/core/membership/policy.ts";
import {
  type Authority,
  type SuccessionStep,
  successionSignBytes,
} from "../../../../agent/core/membership/successionStatement.ts";
import { height, microCoins } from "../../../../agent/core/units.ts";
import { type Draw, drawFor } from "../draw.ts";
import type { Gateway } from "../gateway.ts";
import { drawnPolicy, withThirdTerms } from "../simPolicy.ts";
import { keyOf } from "../street.ts";
import { submitAsAdmin } from "../submitAsAdmin.ts";
import type { World } from "../world.ts";
import { releaseForBlock } from "./expectedRelease.ts";
import { NEWEST, type RulesPlan } from "./rulesPlan.ts";

/** The list is short, so that some successors are named twice. The last key belongs to a member. */
const HEIRS = ["heir 1", "heir 2", "heir 3", "heir 4", "heir 5", "dep1"];
const WRONG_KEY_SHARE = 0.15;

/** Performs the updates, version changes and key changes of one run. */
export class SimRules {
  readonly #world: World;
  readonly #plan: RulesPlan;
  readonly #draw: Draw;
  #retreating: readonly number[];
  #isIdle = false;

  /** Create it before the run begins. */
  constructor(world: World, plan: RulesPlan) {
    this.#world = world;
    this.#plan = plan;
    this.#draw = drawFor(world.scenario.seed, "rules wishes");
    this.#retreating = plan.retreating;
  }

  start(): void {
    const world = this.#world;
    for (const [place, release] of this.#plan.releases.entries()) world.gateways[place]!.release = release;
    for (const { atMs, place, release } of this.#plan.installs)
      world.after(atMs, () => {
        if (!this.#isIdle) this.#install(world.gateways[place]!, release);
      });
    this.#wish();
  }

  /** Stops all installations. From now on, the GridAdmin requests only the newest protocol version. */
  calm(): void {
    this.#isIdle = true;
  }

  /**
   * Updates every gateway. The GridAdmin signs a transaction at the same time, which outdated gateways receive before
   * they catch up.
   */
  updateAll(): void {
    for (const gateway of this.#world.gateways) this.#install(gateway, NEWEST);
    const { gateways, checkers } = this.#world;
    const at = gateways.find(
      (one) => one.isAdmitted && one.life.ledger.state.height >= checkers.chain.height - 1,
    );
    if (at !== undefined) this.#submit(at, () => ({ kind: "present" }));
  }

  /** A release is never installed if it cannot read a block in the gateway's ledger or in one of its own votes. */
  #install(gateway: Gateway, release: number): void {
    const { counts, checkers } = this.#world;
    const { disk, context } = gateway;
    if (release === gateway.release) return;
    const blocks = [...disk.blocks.read().records, ...(context.adopted === null ? [] : [context.adopted])];
    const isBarred = () =>
      blocks.some(({ block }) => releaseForBlock(block) > release) ||
      disk.votes.read().records.some(({ message }) => checkers.releases.releaseForVote(message) > release);
    if (release < gateway.release && isBarred()) return;
    counts[release < gateway.release ? "rollbacks" : "updates"] += 1;
    if (gateway.release < checkers.chain.rules.needed && release === NEWEST)
      counts["updates of the left behind"] += 1;
    gateway.release = release;
    this.#world.word(gateway, `runs release ${release}`);
    if (gateway.isUp) gateway.restartWith(context, this.#draw);
  }

  #wish(): void {
    const { gateways, scenario } = this.#world;
    this.#world.after(this.#draw.within(0.2, 1) * scenario.intervalMs, () => this.#wish());
    const able = gateways.filter(
      (gateway) => gateway.isAdmitted && gateway.release > 0 && gateway.life.releases.canFollow,
    );
    if (able.length === 0) return;
    const at = this.#draw.one(able);
    const { state } = at.life.ledger;
    const wanted = this.#isIdle || this.#world.nowMs >= this.#plan.newestFromMs ? NEWEST : 2;
    const isThere = protocolVersionInForce(at.context.genesis, state).edition >= wanted;
    const isAsked =
      state.rules?.coming?.edition === wanted ||
      at.life.transactionPool.since(state).some(({ signed }) => signed.transaction.content.kind === "rules");
    if (!isThere && !isAsked) this.#change(at, wanted);
    else if (this.#isIdle) return;
    else if (this.#draw.chance(0.15)) this.#change(at, this.#draw.one([1, 1, 2, NEWEST, NEWEST + 1]));
    else if (this.#draw.chance(0.2)) this.#deploy(at);
    else this.#succeed(at, this.#draw.one([GRID_ADMIN, GRID_ADMIN, "regulator"]));
  }

  #change(at: Gateway, edition: number): void {
    const from = height(Math.max(0, at.life.ledger.state.height + this.#draw.one([-3, 1, 2, 3, 4])));
    if (!this.#submit(at, () => ({ kind: "rules", edition, from })) || this.#isIdle) return;
    this.#world.word(at, `is asked for edition ${edition} from height ${from}`);
    for (const place of this.#retreating) this.#install(this.#world.gateways[place]!, 0);
    this.#retreating = [];
  }

  #deploy(at: Gateway): void {
    const { street } = this.#world;
    const { policies, nextInterval } = at.life.ledger.state;
    const version = 1 + Math.max(0, ...policies.map(({ policy }) => policy.version));
    const from = Math.max(nextInterval + 4, ...policies.map(({ policy }) => policy.to));
    const plain = drawnPolicy(this.#draw, [], version, from, from + 3);
    const policy = this.#draw.chance(0.5)
      ? { ...plain, keepDays: this.#draw.one([59, 60, 400]) }
      : withThirdTerms(plain, this.#draw);
    const signature = street.signWith(this.#holder(at, "regulator"), policySignBytes(policy));
    this.#submit(at, () => ({ kind: "policy", signed: { policy, signature } }));
  }

  /** After a takeover, the former key signs a transaction that arrives in the same block or a later one. */
  #succeed(at: Gateway, authority: Authority): void {
    const { street, scenario } = this.#world;
    const { named } = successionsOf(at.life.ledger.state)[authority];
    if (named === null || this.#draw.chance(0.15))
      return this.#step(at, authority, "name", keyOf(this.#draw.one(HEIRS)));
    this.#step(at, authority, "take-over", named.successor);
    const issue = { kind: "issue", to: this.#draw.one(street.members).id, amount: microCoins(7n) } as const;
    const intervals = this.#draw.one([0, this.#draw.within(0, 1)]);
    this.#world.after(intervals * scenario.intervalMs, () => at.isAdmitted && this.#submit(at, () => issue));
  }

  #step(at: Gateway, authority: Authority, step: SuccessionStep, successor: Uint8Array): void {
    const { street } = this.#world;
    const signer = step === "name" ? this.#holder(at, authority) : successor;
    const contentAt = (sequence: number): TransactionContent => {
      const message = successionSignBytes(
        street.context.roster.chainId,
        { authority, step },
        { successor, sequence },
      );
      return {
        kind: "succession",
        authority,
        step,
        deed: { successor, sequence, signature: street.signWith(signer, message) },
      };
    };
    this.#submit(at, contentAt, authority === GRID_ADMIN && step === "take-over" ? successor : undefined);
  }

  /** Returns the holder's key, or occasionally a wrong one: the key of the genesis or of a waiting successor. */
  #holder(at: Gateway, authority: Authority): Uint8Array {
    if (this.#draw.chance(WRONG_KEY_SHARE)) return keyOf(this.#draw.one([authority, "heir 1"]));
    return holderOf(at.context.genesis, at.life.ledger.state, authority);
  }

  #submit(at: Gateway, contentAt: (sequence: number) => TransactionContent, key?: Uint8Array): boolean {
    return submitAsAdmin(this.#world.street, at, contentAt, key);
  }
}
