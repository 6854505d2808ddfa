/**
 * Runs commands against a street in memory. The API of dep1 is on a socket, and readers connect over the street's
 * links.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import { readCar, writeCar } from "../../../agent/adapters/records/carFile.ts";
import { PACKING } from "../../../agent/adapters/records/packing.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import type { ReaderConnection } from "../../../agent/ports/records.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { identityNamed, type RecordsStreet, recordsSecretOf } from "../streets/recordsStreet.ts";
import { agentClient } from "./agentClient.ts";
import { type CliRun, edso, writeConfig } from "./cliWorld.ts";

/** Runs a command line. `--keys NAME` selects the named test key, and `--genesis` needs no file. */
export type RunLine = (line: string) => Promise<CliRun>;

/** Runs a test with the commands, which use the street's clock. */
export function withCommands(
  records: RecordsStreet,
  use: (run: RunLine, directory: string) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const { street } = records;
    const genesis = join(directory, "genesis.cbor");
    await writeConfig(directory);
    await writeFile(genesis, encodeGenesis(street.genesis));
    const { agent: view, log: logger } = street.gateway("dep1");
    const server = new ApiServer(
      { socketPath: join(directory, "agent.sock") },
      { view, logger, lender: { lend: async () => null } },
    );
    await server.start();
    const nameOf = (keys: string) => (keys.startsWith(directory) ? "dep1" : keys);
    const run: RunLine = (line) =>
      edso(line.replace("--genesis", `$& ${genesis}`).split(" "), {
        env: { EDSO_CONFIG: join(directory, "edso.yaml") },
        agentClient,
        nowMs: () => street.clock.nowMs(),
        createKeys: async () => {},
        loadIdentity: async (keys) => identityNamed(nameOf(keys)),
        readerTools: async () => ({
          packing: PACKING,
          readCar,
          writeCar,
          recordsSecret: async (keys) => recordsSecretOf(nameOf(keys)),
          connect: async (_, ways) => lineAlong(records, ways),
        }),
      });
    try {
      await use(run, directory);
    } finally {
      await server.stop();
    }
  });
}

function lineAlong(records: RecordsStreet, ways: readonly string[]): ReaderConnection {
  const names = ways.map((way) => way.split("/").at(-1)!);
  return {
    ask: async (question) => (await records.carry("a reader", names[0]!, question))!,
    tryNextGateway: () => names.shift() !== undefined && names.length > 0,
    end: async () => {},
  };
}
