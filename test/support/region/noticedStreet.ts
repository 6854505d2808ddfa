/** A street in memory whose gateways exchange upload notices. Only dep1 generates, and only dep3 has `region.url`. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import type { RequestChannel, RequestHandler } from "../../../agent/ports/transport.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { agentClient } from "../commands/agentClient.ts";
import { type CliRun, edso, writeConfig } from "../commands/cliWorld.ts";
import { wrappedTransport } from "../fakes/wrappedTransport.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { MemoryStreet } from "../streets/memoryStreet.ts";
import { StandInRegion } from "./standInRegion.ts";

export const HOST = "region.test";
/** The street feeds in 500 Wh in each interval. */
// biome-ignore format: a table
const ENERGIES = { dep1: [1_200, 200], dep2: [0, 200], dep3: [0, 100], dep4: [0, 100], dep5: [0, 100] } as const;

export class NoticedStreet {
  readonly street: MemoryStreet;
  readonly region = new StandInRegion(() => this.street);
  /** The stored files, by gateway and kind, as in "dep1 choices". */
  readonly disks = new Map<string, Uint8Array>();
  readonly senders = new Set(["dep3"]);
  /** The gateways that refuse the protocol, as an older release does. */
  readonly deaf = new Set<string>();
  readonly counts = { requests: 0, writes: 0 };
  isDiskFull = false;
  readonly #handlers = new Map<string, RequestHandler>();

  constructor(rules: number) {
    const file = (key: string) => ({
      load: async () => this.disks.get(key) ?? null,
      keep: async (bytes: Uint8Array) => {
        if (this.isDiskFull) throw new Error("ENOSPC");
        this.counts.writes += 1;
        this.disks.set(key, bytes);
      },
    });
    this.street = new MemoryStreet({
      gateways: 5,
      mode: "grid-tied",
      rules,
      policiesFrom: (first) => [signPolicy(testPolicy(first))],
      moreModules: (name) => ({
        region: this.region.accessOf(name, this.senders.has(name)),
        uploadNoticeStore: { notices: file(`${name} notices`), choices: file(`${name} choices`) },
      }),
      wrapTransport: (name, transport) =>
        wrappedTransport(transport, { uploadNoticeChannel: this.#channel(name) }),
    });
  }

  pass(intervals: number): Promise<void> {
    return this.street.pass(intervals, ENERGIES);
  }

  async uploads(name: string) {
    return (await this.street.gateway(name).agent.status()).uploads;
  }

  async restart(name: string): Promise<void> {
    await this.street.gateway(name).stop();
    await this.street.restart(name);
  }

  /** Serves a gateway's API on a socket, and runs commands against it. */
  withCommands(
    name: string,
    use: (run: (line: string) => Promise<CliRun>, directory: string) => Promise<void>,
  ): Promise<void> {
    return withTemporaryDirectory(async (directory) => {
      await writeConfig(directory);
      await writeFile(join(directory, "genesis.cbor"), encodeGenesis(this.street.genesis));
      const { agent: view, log: logger } = this.street.gateway(name);
      const lender = { lend: async () => null };
      const server = new ApiServer({ socketPath: join(directory, "agent.sock") }, { view, logger, lender });
      await server.start();
      const run = (line: string) =>
        edso(line.split(" "), {
          env: { EDSO_CONFIG: join(directory, "edso.yaml") },
          agentClient,
        });
      await use(run, directory).finally(() => server.stop());
    });
  }

  #channel(name: string): RequestChannel {
    return {
      serve: (handler) => void this.#handlers.set(name, handler),
      ask: async (to, bytes) => {
        this.counts.requests += 1;
        const isOpen = this.street.hub.isOpen(name, to) && !this.deaf.has(name) && !this.deaf.has(to);
        const answer = isOpen ? await this.#handlers.get(to)?.({ peerId: name, bytes }) : null;
        if (!answer) throw new Error("refused");
        return answer;
      },
    };
  }
}

/** Runs a test with a started street of the given protocol version. */
export async function withNoticedStreet(
  rules: number,
  use: (world: NoticedStreet) => Promise<void>,
): Promise<void> {
  const world = new NoticedStreet(rules);
  await world.street.start();
  await world.pass(6);
  await use(world).finally(() => world.street.stop());
}
