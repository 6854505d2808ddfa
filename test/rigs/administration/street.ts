/** A street of real agents whose gateways can be switched off, separated and recovered. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import type { ChangeStore } from "../../../agent/ports/changeStore.ts";
import type { RegionAccess } from "../../../agent/ports/region.ts";
import { PageStore } from "../../../agent/web/pageStore.ts";
import type { StoreDisk } from "../../support/fakes/memoryStore.ts";
import { MemoryTreasuries } from "../../support/fakes/memoryTreasuries.ts";
import { rememberedVerify } from "../../support/ledger/rememberedVerify.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { MemoryStreet, type StreetGateway } from "../../support/streets/memoryStreet.ts";
import { adoptGenesis, blocksFile, reportsOf } from "../../support/streets/recovery.ts";
import { AdminGateway } from "./gateway.ts";
import { enrolmentNamed, identityNamed, writeHome } from "./homes.ts";
import { SITE_INTERVAL_MS } from "./labels.ts";
import { MemoryCallers } from "./unknownCallers.ts";

export const KINDS = ["street", "site", "region", "snapshot", "treasurer", "delegation", "restore"] as const;

export type StreetPlan = {
  readonly kind: (typeof KINDS)[number];
  readonly founders: number;
  readonly administrators: number;
  /** The number of further homes whose users run commands, but have no admin key. */
  readonly members?: number;
  readonly protocolVersion: number;
  readonly hasMemberVoting: boolean;
  readonly mayUpgrade: boolean;
};

/** Each home that may join as a voter needs a running agent, and agents take most of the time of a run. */
const NEWCOMERS = 2;
/** The clock crosses a real interval in this many leaps, because the agents' periodic checks would take most of a run. */
const LEAPS = { site: 30, treasurer: 6 };
/** Bills cover whole days, so their streets have real intervals. An hour is the longest that the wizard offers. */
const INTERVALS_MS = { site: SITE_INTERVAL_MS, treasurer: 3_600_000 };
const SHORTEST_LEAP_MS = 30_000;
const SITE_PRICES = { timeZone: "UTC", standingCharge: "0.48" };
const verify = rememberedVerify(nodeVerifier().verify);

/** Owns the agents and the servers of one street. */
export class Street {
  readonly memory: MemoryStreet;
  readonly root: string;
  readonly admins: readonly [AdminGateway, ...AdminGateway[]];
  /** The gateways that were started and are not lost. */
  readonly installed: Set<string>;
  readonly running = new Set<string>();
  /** The gateways that have not been admitted or invited yet. */
  readonly newcomers: string[];
  /** Set this before the start to connect every gateway to a region. */
  region: RegionAccess | undefined;
  readonly #treasuries: MemoryTreasuries = new MemoryTreasuries(() => this.memory);
  readonly #callers = new MemoryCallers();
  readonly #kind: StreetPlan["kind"];
  /** The names on the one side of a partition. */
  #separated: readonly string[] = [];
  #files = 0;

  constructor(root: string, plan: StreetPlan, wrapChanges = (store: ChangeStore) => store) {
    const names = Array.from({ length: plan.founders + NEWCOMERS }, (_, index) => `dep${index + 1}`);
    const isSite = plan.kind === "site";
    this.#kind = plan.kind;
    this.#treasuries.deliversBills = plan.kind === "treasurer";
    this.root = root;
    this.installed = new Set(names.slice(0, plan.founders));
    this.newcomers = names.slice(plan.founders);
    this.memory = new MemoryStreet({
      gateways: names.length,
      newcomers: this.newcomers,
      enrolment: (name) => enrolmentNamed(name, isSite),
      ...(hasRealIntervals(plan.kind) && { intervalMs: INTERVALS_MS[plan.kind] }),
      wrapTransport: (name, transport) => this.#callers.wrap(name, transport),
      moreModules: (name) => {
        // MemoryStreet also asks while it is constructed, for runs that are never started.
        const admin = this.admins?.find((one) => one.name === name);
        return {
          treasury: this.#treasuries.of(name, identityNamed(name).peerId),
          unknownCallers: this.#callers.of(name),
          ...(this.region && { region: this.region }),
          ...(admin && this.region && { uploadNoticeStore: admin.uploadNotices }),
          ...(admin && { changeStore: wrapChanges(admin.openChanges()) }),
        };
      },
      mode: "grid-tied",
      rules: plan.protocolVersion,
      // Otherwise, the first payment or price change would upgrade the street.
      ...(!plan.mayUpgrade && { release: () => ({ newestProtocolVersion: plan.protocolVersion }) }),
      amendGenesis: ({ microgridId, intervalMs, firstInterval: earliest }) => ({
        regulatorKey: identityNamed("grid-admin").publicKey,
        policies: [
          signPolicy(
            euroPolicy(isSite ? SITE_PRICES : plan.kind === "treasurer" ? { timeZone: "UTC" } : {}, {
              microgridId,
              intervalMs,
              earliest,
              isSite,
            }),
            "grid-admin",
          ),
        ],
        ...(plan.hasMemberVoting && { constitution: { share: [1, 2], period: 12 } }),
      }),
    });
    const adminAt = (name: string) =>
      new AdminGateway(this.memory, root, name, names.indexOf(name) < plan.administrators);
    this.admins = [
      adminAt("dep1"),
      ...names.slice(1, plan.administrators + (plan.members ?? 0)).map(adminAt),
    ];
    for (const { name, directory } of this.admins) this.#treasuries.directories.set(name, directory);
  }

  async start(): Promise<void> {
    for (const { name, directory, hasAdminKey } of this.admins) {
      await writeHome(this.root, name, this.#kind === "site");
      // Until the street has a treasurer, only an administrator's web UI opens its accounts.
      if (hasAdminKey) await (await PageStore.open(directory)).noteKeyFile("admin");
    }
    await this.#installGenesis(encodeGenesis(this.memory.genesis));
    await this.repair();
    await this.pass(3);
  }

  async pass(intervals: number): Promise<void> {
    const { clock, genesis } = this.memory;
    const endMs = clock.nowMs() + Math.round(intervals * genesis.body.intervalMs);
    if (this.#kind === "restore" && intervals > 0) this.#callNeighbours();
    const leapMs = hasRealIntervals(this.#kind) ? genesis.body.intervalMs / LEAPS[this.#kind] : Infinity;
    while (endMs - clock.nowMs() > 2 * SHORTEST_LEAP_MS && leapMs < Infinity) {
      await clock.advance(500);
      clock.leapTo(Math.min(clock.nowMs() + leapMs, endMs - SHORTEST_LEAP_MS + 500));
    }
    await clock.advance(endMs - clock.nowMs());
  }

  async switchOn(names: Iterable<string>): Promise<void> {
    for (const name of [...names].filter((one) => !this.running.has(one))) {
      const agent = await this.memory.restart(name);
      await this.admins.find((admin) => admin.name === name)?.start(agent);
      this.installed.add(name);
      this.running.add(name);
    }
  }

  async cutPower(names: Iterable<string>): Promise<void> {
    await this.pass(0);
    const cut = [...names].filter((name) => this.running.delete(name));
    for (const name of cut) {
      this.memory.cutPower(name);
      this.#treasuries.cutPower(identityNamed(name).peerId);
    }
    for (const admin of this.admins) if (cut.includes(admin.name)) await admin.stop();
  }

  /** Cuts the links between the named gateways and all others. */
  separate(names: readonly string[]): void {
    this.#separated = names;
    const others = this.memory.gateways.map(({ name }) => name).filter((name) => !names.includes(name));
    this.memory.hub.partition(
      ...[names, others].map((side) => side.map((name) => identityNamed(name).peerId)),
    );
  }

  /** Restores all links and starts all installed gateways. */
  repair(): Promise<void> {
    this.#separated = [];
    this.memory.hub.heal();
    return this.switchOn(this.installed);
  }

  /** Stops all gateways, and continues in a new epoch without the lost voters. */
  async recover(broken: readonly string[]): Promise<void> {
    await this.switchOn(this.installed);
    const voters = await this.voters();
    const lost = voters.filter((name) => broken.includes(name) && name !== this.#newest()?.name);
    await this.beginEpoch(voters, lost);
    await this.repair();
  }

  /** Returns the voters of the next block. The gateway with the longest chain must be running. */
  async voters(): Promise<readonly string[]> {
    // The street info already shows pending roster changes, but the candidates are the voters of the next block.
    return (await this.#newest()?.agent.governance.dso())?.candidates.map(({ name }) => name) ?? [];
  }

  /** Like {@link recover}, but starts no gateway. */
  async beginEpoch(voters: readonly string[], lost: readonly string[]): Promise<void> {
    await this.cutPower(this.installed);
    const blocks = await this.write(blocksFile(this.wholeChain()));
    for (const name of lost) this.installed.delete(name);
    const reports = await reportsOf(
      this.memory,
      voters.filter((name) => this.installed.has(name)),
    );
    const [admin] = this.admins;
    const out = this.newPath();
    const words = [
      `admin recover --genesis ${genesisPath(admin.directory)} --blocks ${blocks} --out ${out} --admin-keys ${admin.directory}/admin --force`,
      ...lost.map((name) => `--lost ${name}`),
      ...(await Promise.all(Object.values(reports).map((report) => this.write(report)))),
    ];
    const { exit, error } = await admin.edso(words.join(" "), null);
    if (exit !== 0) throw new Error(`the recovery failed: ${error}`);
    await this.#installGenesis(Uint8Array.from(await readFile(out)));
  }

  longestChain(): StoreDisk {
    return [...this.installed]
      .map((name) => this.memory.gateway(name).storeDisk)
      .reduce((longest, disk) => (disk.blocks.length > longest.blocks.length ? disk : longest));
  }

  /** Returns the longest chain. If that begins at a snapshot, other gateways supply the older blocks. */
  wholeChain(): StoreDisk {
    const longest = this.longestChain();
    const others = this.memory.gateways.map(({ storeDisk }) => storeDisk.blocks);
    return {
      ...longest,
      blocks: Object.assign([], ...others, longest.blocks).slice(0, longest.blocks.length),
    };
  }

  newPath(): string {
    return join(this.root, `file-${++this.#files}`);
  }

  /** Writes a new file and returns its path. */
  async write(content: string | Uint8Array): Promise<string> {
    const path = this.newPath();
    await writeFile(path, content);
    return path;
  }

  #newest(): StreetGateway | undefined {
    return this.memory.gateways.find(({ storeDisk }) => storeDisk === this.longestChain());
  }

  #callNeighbours(): void {
    for (const from of this.running)
      for (const to of this.running)
        if (this.#separated.includes(from) === this.#separated.includes(to)) this.#callers.call(from, to);
  }

  async #installGenesis(encoded: Uint8Array): Promise<void> {
    adoptGenesis(this.memory, encoded, verify);
    for (const { directory } of this.admins) await writeFile(genesisPath(directory), encoded);
  }
}

function hasRealIntervals(kind: StreetPlan["kind"]): kind is keyof typeof INTERVALS_MS {
  return kind in INTERVALS_MS;
}
