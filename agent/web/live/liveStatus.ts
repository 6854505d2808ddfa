/**
 * Gets the agent's status once for all clients, and keeps the last one in case the agent stops responding. A single
 * request asks the agent. While an event stream is open, the agent sends its changes by itself.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { LocalApi } from "../../api/endpoints.ts";
import type { DayPricesView, HomeView, NowView, PowerView } from "../../api/household/now.ts";
import type { StatusView } from "../../api/status.ts";
import type { LedgerHead } from "../../app/statements/ownLedger.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { codeOf } from "../pageError.ts";
import { finding, healthOf } from "./health.ts";
import { powerOf } from "./power.ts";
import { hasFlats, type Money, termsOf } from "./terms.ts";

/** How long a status is reused before the agent is polled again. */
const FRESH_MS = 500;
/** How often the agent is polled for an event stream while it sends no changes. */
const POLL_MS = 1_000;

export type LiveStatusModules = {
  readonly agent: Pick<LocalApi, "status" | "policies" | "tariff" | "accounts">;
  /** Yields each new status, and null while it is unchanged. It ends or throws when the agent stops doing so. */
  followStatus(signal: AbortSignal): AsyncIterable<StatusView | null>;
  readonly nowMs: () => number;
  /**
   * Loads the street's ledger context.
   *
   * @throws AgentError if there is no genesis, or no configuration that names one
   */
  street(): Promise<LedgerContext>;
};

/** The agent's last response. `atMs` is a `performance.now()` time. */
type AgentSnapshot = { readonly status: StatusView; readonly money: Money; readonly atMs: number };

/** Caches the agent's status and builds the dashboard's live view from it. */
export class LiveStatus {
  readonly #modules: LiveStatusModules;
  #context: LedgerContext | null = null;
  #heard: AgentSnapshot | null = null;
  #power: (Omit<PowerView, "isCurrent"> & { readonly atMs: number }) | null = null;
  #failure: unknown = null;
  #asking: Promise<void> = Promise.resolve();
  #freshUntilMs = 0;
  readonly #followers = new Set<() => void>();
  #following: { readonly stopping: AbortController; readonly begun: Promise<void> } | null = null;
  /** True while the agent sends its changes, so that the last status is current however old it is. */
  #isConfirmed = false;

  constructor(modules: LiveStatusModules) {
    this.#modules = modules;
  }

  async now(): Promise<NowView> {
    await this.#refresh();
    return this.#view();
  }

  /** Keeps {@link latest} current, and calls back after each change. Returns the function that ends this. */
  follow(onChange: () => void): () => void {
    this.#followers.add(onChange);
    if (this.#following === null) {
      const stopping = new AbortController();
      const begun = this.#refresh();
      this.#following = { stopping, begun };
      void begun.then(() => this.#follow(stopping.signal));
    }

    return () => {
      this.#followers.delete(onChange);
      if (this.#followers.size > 0) return;
      this.#following?.stopping.abort();
      this.#following = null;
    };
  }

  /** Returns the view for a follower without asking the agent, and whether the ledger had flats at that block. */
  async latest(): Promise<{ readonly now: NowView; readonly hasFlats: boolean }> {
    await this.#following?.begun;
    return { now: this.#view(), hasFlats: this.#heard === null || hasFlats(this.#heard.money) };
  }

  #view(): NowView {
    const heard = this.#heard;
    const genesis = this.#context?.genesis;
    const silence = () => finding("agent", "bad", [codeOf(this.#failure)], heard?.status.now);
    const home = heard && homeOf(heard, this.#isConfirmed ? 0 : secondsSince(heard.atMs));
    const displayName = heard?.status.streetName;
    return {
      schema: "edso.household-now/1",
      nowMs:
        heard === null
          ? this.#modules.nowMs()
          : Math.round(Date.parse(heard.status.now) + performance.now() - heard.atMs),
      street: genesis === undefined ? null : { ...streetOf(genesis), ...(displayName && { displayName }) },
      home,
      power: this.#agedPower(),
      health: heard === null || this.#failure !== null ? [silence()] : healthOf(heard.status),
    };
  }

  /**
   * Returns the last known prices of today and tomorrow.
   *
   * @throws AgentError if the agent has never responded
   */
  async prices(): Promise<DayPricesView> {
    await this.#refresh();
    if (this.#heard === null) throw this.#failure;
    const { currency, steps, publishedUntil, credit } = this.#heard.money.tariff;
    return {
      schema: "edso.household-prices/1",
      currency,
      steps,
      ...(publishedUntil !== undefined && { publishedUntil }),
      ...(credit !== undefined && { credit }),
    };
  }

  /**
   * Returns the last known ledger context and head, or with `isFresh` those of a new request.
   *
   * @throws AgentError if the agent has never responded, or has not responded to the new request
   */
  async standing(isFresh: boolean): Promise<{ readonly context: LedgerContext; readonly head: LedgerHead }> {
    if (isFresh) {
      await this.#asking;
      this.#freshUntilMs = 0;
    }
    await this.#refresh();
    if (this.#heard === null || this.#context === null || (isFresh && this.#failure !== null))
      throw this.#failure;

    const { name, ledger } = this.#heard.status;
    return { context: this.#context, head: { name, ...ledger, blockHash: ledger.head } };
  }

  #agedPower(): PowerView | null {
    if (this.#power === null) return null;
    const { atMs, ageSeconds, ...watts } = this.#power;
    const isCurrent = this.#failure === null && atMs === this.#heard?.atMs;
    return { ...watts, ageSeconds: ageSeconds + secondsSince(atMs), isCurrent };
  }

  #refresh(): Promise<void> {
    if (performance.now() < this.#freshUntilMs) return this.#asking;
    this.#freshUntilMs = Number.POSITIVE_INFINITY;
    const end = (failure: unknown) => {
      this.#failure = failure;
      this.#freshUntilMs = performance.now() + FRESH_MS;
    };
    this.#asking = this.#ask().then(() => end(null), end);
    return this.#asking;
  }

  async #follow(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      // Why the stream has ended does not matter, because the next request finds out whether the agent has failed.
      if (this.#failure === null) await this.#takeChanges(signal).catch(() => {});
      this.#isConfirmed = false;
      if (signal.aborted) return;

      await this.#refresh();
      this.#announce();
      await sleep(POLL_MS, null, { signal }).catch(() => {});
    }
  }

  async #takeChanges(signal: AbortSignal): Promise<void> {
    for await (const status of this.#modules.followStatus(signal)) {
      if (status !== null) await this.#take(status);
      this.#failure = null;
      this.#isConfirmed = true;
      if (status !== null) this.#announce();
    }
  }

  #announce(): void {
    for (const onChange of this.#followers) onChange();
  }

  async #ask(): Promise<void> {
    const { agent, street } = this.#modules;
    this.#context ??= await street();
    await this.#take(await agent.status());
  }

  async #take(status: StatusView): Promise<void> {
    const { agent, street } = this.#modules;
    const atMs = performance.now();
    const before = this.#heard;
    // An agent that was offline may have restarted with a new genesis after a recovery.
    if (this.#failure !== null || (before !== null && before.status.epoch.chainId !== status.epoch.chainId))
      this.#context = await street();
    const isSame = before?.status.ledger.head === status.ledger.head;
    const money = isSame
      ? before.money
      : { policies: await agent.policies(), tariff: await agent.tariff(), accounts: await agent.accounts() };

    // A newer status may have arrived meanwhile by the other way.
    if (atMs < (this.#heard?.atMs ?? 0)) return;
    this.#heard = { status, money, atMs };
    const power = powerOf(status.meters);
    if (power !== null) this.#power = { ...power, atMs };
  }
}

function streetOf({ microgridId, mode, intervalMs, firstInterval, timeLapse }: LedgerContext["genesis"]) {
  return { id: microgridId, mode, intervalMs, firstInterval, timeLapse };
}

/** Returns true after a start from a snapshot, until the agent has fetched the days that it keeps. */
function lacksPast({ ledger, room }: AgentSnapshot["status"]): boolean {
  if (room?.beginsBeforeAdmission) return false;
  return ledger.base > 0 && room?.statementsBytes === 0 && room.heldDays < room.keptDays;
}

function homeOf({ status, money }: AgentSnapshot, ageSeconds: number): HomeView {
  const { name, version, ledger, voters, room: freeSpace, curtailment } = status;
  return {
    name,
    version,
    ageSeconds,
    height: ledger.height,
    keepsRecords: status.keepsRecords === true,
    lastInterval: ledger.lastInterval,
    ...(lacksPast(status) && { heldDays: freeSpace?.heldDays ?? 0 }),
    ...(freeSpace?.gaps && { gaps: freeSpace.gaps }),
    ...agreementOf(status),
    voters: { total: voters.total, connected: voters.connected },
    counters: status.meters.map(({ role, importWh, exportWh }) => ({
      role,
      wh: (role === "generation" ? exportWh : importWh) ?? null,
    })),
    freeBytes: freeSpace?.freeBytes ?? null,
    ...(status.displayNames && { displayNames: status.displayNames }),
    ...(status.admission && { admission: status.admission }),
    ...(status.ownVote && { ownVote: status.ownVote }),
    orders: curtailment.orders,
    surplus: status.surplus,
    ...(status.boostRelay && { boostRelay: status.boostRelay }),
    ...(status.uploads && { uploads: status.uploads }),
    ...termsOf(status, money),
  };
}

/** Returns who has computed the newest block, who has confirmed it, and who is online. */
function agreementOf({ office, ledger, neighbours, homes, confirmedBy }: StatusView) {
  const isDsoReplacement = office?.mandate.kind === "recall";
  const isJustElected = isDsoReplacement && office.sinceHeight === ledger.height;
  const releases = new Map(homes.map(({ name, release }) => [name, release]));
  return {
    dso: office?.dsoName ?? null,
    neighbours: neighbours.map(({ name, state }) => {
      const release = releases.get(name);
      return { name, isOnline: state !== "away", ...(release && { release }) };
    }),
    confirmedBy,
    ...(isDsoReplacement && { isDsoReplacement }),
    ...(isJustElected && { recallVotes: office.mandate.signedBy.length }),
  };
}

function secondsSince(atMs: number): number {
  return Math.floor((performance.now() - atMs) / 1_000);
}
