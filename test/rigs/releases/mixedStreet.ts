/**
 * Runs a stored street in which each gateway can have a different program, and the commands that its users would type.
 */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Level } from "level";
import type { DsoView } from "../../../agent/api/governance.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { type Block, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { askSocket } from "../../released/askSocket.ts";
import {
  type StoredGateway,
  startGateways,
  stopAgent,
  stopGateways,
  withClockOf,
} from "../../released/storedGateway.ts";
import { type StoredStreet, unpackStreet } from "../../released/storedStreet.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { IdleClock } from "../../support/processes/idleClock.ts";
import type { OwnNetwork } from "../../support/processes/ownNetwork.ts";

/** The time limit for one step. Twenty intervals take 100 s. */
const PATIENCE_MS = 240_000;

/** This gateway runs the current program from the first step to the last. */
export const WITNESS = "dep1";

/** The running gateways of a stored street. */
export class MixedStreet {
  readonly #stored: StoredStreet;
  readonly #today: string;
  readonly #gateways: Map<string, StoredGateway>;
  readonly #env: NodeJS.ProcessEnv;

  /** With the gateways' clock, a command's time limits follow it too. */
  constructor(stored: StoredStreet, today: string, gateways: readonly StoredGateway[], clock?: IdleClock) {
    this.#env = { ...process.env, ...clock?.env };
    this.#stored = stored;
    this.#today = today;
    this.#gateways = new Map(gateways.map((gateway) => [gateway.name, gateway]));
  }

  stop(): Promise<void> {
    return stopGateways([...this.#gateways.values()]);
  }

  /** Restarts a gateway with another program. Its meters keep running. */
  async install(name: string, program: string, whileStopped?: () => Promise<unknown>): Promise<void> {
    const gateway = this.#gateways.get(name)!;
    await stopAgent(gateway);
    await whileStopped?.();
    this.#gateways.set(name, { ...gateway, process: gateway.startWith(program) });
  }

  /** Restarts a gateway in a network without neighbours. {@link install} brings it back. */
  async isolate(name: string, program: string, network: OwnNetwork): Promise<void> {
    const gateway = this.#gateways.get(name)!;
    await stopAgent(gateway);
    this.#gateways.set(name, { ...gateway, process: gateway.startWith(program, network) });
  }

  /** Stops a gateway and tries to start it with a program. Returns how that ended, and the files that it changed. */
  async rollBack(name: string, program: string) {
    const gateway = this.#gateways.get(name)!;
    await stopAgent(gateway);
    const before = filesOf(gateway.directory);
    const entries = await entriesOf(gateway.directory);
    const ended = await this.edso(["start", "--config", join(gateway.directory, "edso.yaml")], program);
    const after = filesOf(gateway.directory);
    const names = new Set([...before.keys(), ...after.keys()]);
    return {
      ...ended,
      files: before.size,
      isLedgerSame: entries === (await entriesOf(gateway.directory)),
      changed: [...names].filter((file) => before.get(file) !== after.get(file)),
    };
  }

  edso(
    args: readonly string[],
    program = this.#today,
  ): Promise<{ readonly exit: number | null; readonly said: string }> {
    return new Promise((resolve) => {
      const child = execFile(
        process.execPath,
        [program, ...args],
        { timeout: PATIENCE_MS, env: this.#env },
        (_, out, error) => resolve({ exit: child.exitCode, said: out + error }),
      );
    });
  }

  data(name: string): readonly string[] {
    return ["--data", this.#stored.directoryOf(name)];
  }

  /** Returns the keys directory of an authority. From the second stage on, the GridAdmin is `grid-admin-2`. */
  keysOf(authority: string): string {
    return join(this.#stored.directoryOf(authority), "keys");
  }

  /** Signs a change of the protocol version with `edso admin protocol-version`, and submits it. */
  async nameRules(edition: number, from: number) {
    const { nextAdminSequence } = await this.ask<DsoView>(WITNESS, "dso");
    const admin = this.#stored.directoryOf("grid-admin");
    const file = join(admin, `rules-from-${from}.tx`);
    const keys = [
      "--genesis",
      join(this.#stored.directoryOf(WITNESS), "genesis.cbor"),
      "--admin-keys",
      this.keysOf("grid-admin"),
    ];
    const signed = await this.edso([
      "admin",
      "protocol-version",
      `${edition}`,
      "--from-height",
      `${from}`,
      ...keys,
      "--sequence",
      `${nextAdminSequence}`,
      "--out",
      file,
    ]);
    return signed.exit === 0 ? this.edso(["submit", file, ...this.data(WITNESS)]) : signed;
  }

  /** Polls an API route until `isWanted` accepts its answer, and returns that answer. */
  async ask<Answer>(
    name: string,
    route: string,
    isWanted: (answer: Answer) => boolean = () => true,
  ): Promise<Answer> {
    const gateway = this.#gateways.get(name)!;
    for (const untilMs = Date.now() + PATIENCE_MS; ; await sleep(250)) {
      const { status, body } = await askSocket(gateway.socket, `/api/v1/${route}`);
      if (status === 200 && isWanted(JSON.parse(body))) return JSON.parse(body);
      if (!gateway.process.isRunning || Date.now() > untilMs) throw new Error(`${name}, ${route}: ${body}`);
    }
  }

  /** Posts JSON or bytes to an API route. @throws Error when the gateway refuses them */
  async post(name: string, route: string, content: unknown): Promise<void> {
    const { status, body } = await askSocket(this.#gateways.get(name)!.socket, `/api/v1/${route}`, content);
    if (status < 200 || status >= 300) throw new Error(`${name}, ${route}: ${body}`);
  }

  status(name: string, isWanted?: (status: StatusView) => boolean): Promise<StatusView> {
    return this.ask(name, "status", isWanted);
  }

  async height(): Promise<number> {
    return (await this.status(WITNESS)).ledger.height;
  }

  /** Returns the block at a height once all named gateways have it. @throws Error when their blocks differ */
  async block(at: number, names: readonly string[] = [WITNESS]): Promise<Block> {
    const told = await Promise.all(names.map((name) => this.ask<{ block: string }>(name, `blocks/${at}`)));
    const read = readBlock(Uint8Array.from(Buffer.from(told[0]?.block ?? "", "base64")));
    if (read.kind !== "accept" || new Set(told.map(({ block }) => block)).size > 1)
      throw new Error(`split at ${at}`);
    return read.value;
  }
}

/**
 * Starts a stored street, passes it to `use`, and then stops and removes it.
 *
 * @param programOf gives the program that each gateway starts with
 * @param release names the folder of test/released that holds the street; the default is the first release
 * @param soleProducer the only home that generates; by default all homes generate the same
 */
export function withMixedStreet(
  programOf: (name: string) => string,
  today: string,
  use: (street: MixedStreet) => Promise<void>,
  release = "a8c1630",
  soleProducer?: string,
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const stored = await unpackStreet(release, directory, soleProducer);
    await withClockOf(stored, async (clock) => {
      const gateways = await startGateways(stored, stored.members, programOf, { clock });
      const street = new MixedStreet(stored, today, gateways, clock);
      await use(street).finally(() => street.stop());
    });
  });
}

function filesOf(directory: string): ReadonlyMap<string, string> {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return new Map(
    paths.map((path) => [
      path.slice(directory.length + 1),
      createHash("sha256").update(readFileSync(path)).digest("hex"),
    ]),
  );
}

/** Returns every key and value of the ledger. It reads a copy, because opening a LevelDB rewrites its files. */
function entriesOf(directory: string): Promise<string> {
  return withTemporaryDirectory(async (copy) => {
    cpSync(join(directory, "ledger"), copy, { recursive: true });
    const database = new Level(copy, { keyEncoding: "hex", valueEncoding: "hex" });
    const entries = await database.iterator().all();
    await database.close();
    return entries.join();
  });
}
