/** A street in memory whose gateways can take part in a requested recovery, each with its own genesis file. */

import { TransportError } from "../../../agent/adapters/transport/transportError.ts";
import { planStep, type RecoveryStep } from "../../../agent/app/recovery/planStep.ts";
import { encode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { encodeReport } from "../../../agent/core/ledger/chain/recoveryReport.ts";
import { chainContext } from "../../../agent/core/ledger/state/context.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { openGenesisFile } from "../../../agent/core/membership/genesisFile.ts";
import { encodeDocumentList, encodePiece, readQuery } from "../../../agent/core/wire/recoveryQuery.ts";
import type { RecoveryHost, RecoveryNotes } from "../../../agent/ports/recovery.ts";
import type { RequestChannel, RequestHandler } from "../../../agent/ports/transport.ts";
import { wrappedTransport } from "../fakes/wrappedTransport.ts";
import { verifyOnce } from "../ledger/fixtureSignatures.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { MemoryStreet, signerOf } from "./memoryStreet.ts";
import { renounceGateway } from "./recovery.ts";

const ENERGIES = { dep1: [500, 200], dep2: [0, 400] } as const;
const NO_NOTES: RecoveryNotes = { request: null, confirmed: null, report: null, recovered: null };

export class RecoveringStreet {
  readonly street: MemoryStreet;
  readonly genesisFiles = new Map<string, Uint8Array>();
  /** The gateways that refuse the protocol, as an older release does. */
  readonly deaf = new Set<string>();
  /** The gateways that cannot replace their genesis file. */
  readonly readOnly = new Set<string>();
  readonly off = new Set<string>();
  /** Replaces a gateway's responses. */
  readonly liars = new Map<string, RequestHandler>();
  /** The directories in which the web UI records what the GridAdmin signs. */
  readonly records: string[] = [];
  queries = 0;
  readonly #notes = new Map<string, RecoveryNotes>();
  readonly #handlers = new Map<string, RequestHandler>();
  /** The gateways that have ended their runs, with the coordinator for which each is to renounce. */
  readonly #ended = new Map<string, string | null>();

  constructor(gateways: number) {
    this.street = new MemoryStreet({
      gateways,
      policiesFrom: (first) => [signPolicy(testPolicy(first))],
      moreModules: (name) => ({ recoveryHost: this.#host(name) }),
      wrapTransport: (name, transport) =>
        wrappedTransport(transport, { recoveryChannel: this.#channel(name) }),
    });
    for (const { name } of this.street.gateways)
      this.genesisFiles.set(name, encodeGenesis(this.street.genesis));
  }

  /** Lets intervals pass. After each, the gateways that have ended their runs start again. */
  async pass(intervals: number): Promise<void> {
    for (let passed = 0; passed < intervals; passed++) {
      await this.street.pass(1, ENERGIES);
      for (const [name, coordinator] of [...this.#ended]) {
        this.switchOff(name);
        if (coordinator !== null) await this.#renounce(name, coordinator);
        await this.switchOn(name);
      }
    }
  }

  switchOff(...names: readonly string[]): void {
    for (const name of names) {
      this.street.cutPower(name);
      this.off.add(name);
      this.#ended.delete(name);
    }
  }

  async switchOn(...names: readonly string[]): Promise<void> {
    for (const name of names) {
      this.street.context = this.#own(name).context;
      await this.street.restart(name);
      this.off.delete(name);
    }
  }

  /** Makes a gateway offer these documents in place of its own. */
  offer(name: string, ...documents: readonly Uint8Array[]): void {
    this.liars.set(name, async ({ bytes }) => {
      const query = readQuery(bytes).value;
      if (query.kind === "list") return encodeDocumentList(documents.map(hashOf));
      return encodePiece(
        documents.find((one) => hashOf(one) === query.document),
        query.offset,
      );
    });
  }

  recovery(name: string) {
    return this.street.gateway(name).agent.recovery!;
  }

  stages(...names: readonly string[]) {
    return names.map((name) => this.recovery(name).progress().stage);
  }

  /** Returns the gateways whose journals say that they have renounced their epoch. */
  renounced(): readonly string[] {
    return this.street.gateways.filter(({ voteDisk }) => voteDisk.isRenounced).map(({ name }) => name);
  }

  epochOf(name: string): number {
    return this.#own(name).file.recoveries.length;
  }

  /** Plans one of the GridAdmin's steps on a gateway. */
  plan(name: string, step: RecoveryStep) {
    const { status, block, history } = this.street.gateway(name).agent;
    const recovery = this.recovery(name);
    const agent = {
      ...history,
      status,
      block,
      recovery: async () => recovery.progress(),
      recoveryReports: async () => encode(recovery.reports()),
      submitRecovery: (document) => recovery.submit(document),
    };
    return planStep({ ...this.#own(name), agent, records: { directories: this.records } } as never, step);
  }

  /** Signs a step, and returns its review with the agent's verdict. */
  async sign(name: string, step: RecoveryStep, key = "grid-admin") {
    const { review, commit } = await this.plan(name, step);
    return { ...review, verdict: await commit(signerOf(key) as never) };
  }

  /** Confirms what each gateway currently shows, and returns the results. */
  async confirm(...names: readonly string[]): Promise<readonly string[]> {
    const verdicts = names.map((name) => this.recovery(name).confirm(this.recovery(name).progress().id!));
    return (await Promise.all(verdicts)).map((verdict) => (verdict.kind === "accept" ? "ok" : verdict.code));
  }

  #own(name: string) {
    const read = openGenesisFile(this.genesisFiles.get(name)!, verifyOnce);
    if (read.kind !== "accept") throw new Error(read.code);
    return { file: read.value, context: chainContext(read.value, verifyOnce) };
  }

  #notesKey(name: string): string {
    return `${name} ${this.genesisFiles.has(name) ? this.epochOf(name) : 0}`;
  }

  async #renounce(name: string, coordinator): Promise<void> {
    this.street.context = this.#own(name).context;
    const { signed } = await renounceGateway(this.street, name);
    const key = this.#notesKey(name);
    this.#notes.set(key, {
      ...this.#notes.get(key)!,
      report: { coordinator, encoded: encodeReport(signed) },
    });
  }

  #host(name: string): RecoveryHost {
    const key = this.#notesKey(name);
    return {
      notes: () => this.#notes.get(key) ?? NO_NOTES,
      keep: async (notes) => void this.#notes.set(key, notes),
      genesis: async () => this.genesisFiles.get(name)!,
      install: async (file) => void this.genesisFiles.set(name, file),
      isAble: () => !this.readOnly.has(name),
      mayRestart: () => true,
      restart: () => void this.#ended.set(name, null),
      renounce: (coordinator) => void this.#ended.set(name, coordinator),
    };
  }

  #channel(name: string): RequestChannel {
    return {
      serve: (handler) => void this.#handlers.set(name, handler),
      ask: async (to, bytes) => {
        if (this.off.has(name) || this.off.has(to) || !this.street.hub.isOpen(name, to))
          throw new TransportError("TRANSPORT_NOT_CONNECTED");

        this.queries += 1;
        const handler = this.liars.get(to) ?? this.#handlers.get(to);
        const answer =
          this.deaf.has(name) || this.deaf.has(to) ? null : await handler?.({ peerId: name, bytes });
        if (!answer) throw new TransportError("TRANSPORT_UNANSWERED");
        return answer;
      },
    };
  }
}

/** Runs a test with a street that has settled a few blocks, and has then lost these gateways. */
export async function withStandstill(
  gateways: number,
  gone: readonly string[],
  use: (world: RecoveringStreet) => Promise<void>,
): Promise<void> {
  const world = new RecoveringStreet(gateways);
  await world.street.start();
  await world.pass(4);
  world.switchOff(...gone);
  await world.pass(6);

  await use(world);
  for (const { name, faults, log } of world.street.gateways) {
    if (faults.length > 0) throw faults[0];
    if (JSON.stringify(log).includes("recovery.failed")) throw new Error(`the recovery failed on ${name}`);
  }
}
