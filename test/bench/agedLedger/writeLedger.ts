/** Sets up a street with 15-minute intervals that began long ago, and writes the ledger of its first gateway. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import { saveDirectory } from "../../../agent/config/stored/directoryFiles.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { gatewayConfig, layOutStreet } from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET } from "../../../agent/demo/street/street.ts";
import { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { DEPENDENCIES } from "../../rigs/chaos/simulatedMeters.ts";
import { memoryOutbox } from "../../support/fakes/memoryOutbox.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import { commitNext, INTERVALS_A_DAY, jointPolicy, loadStreetKeys, type Variation } from "./streetBlocks.ts";

export const GATEWAY = "dep1";
export const INTERVAL_MS = 900_000;
/** The newest protocol version that b4f8edfa reads, so that both programs can be measured on one ledger. */
const PROTOCOL_VERSION = 4;
const silent = () => {};

export async function layOutAged(
  street: string,
  members: number,
  days: number,
  protocolVersion = PROTOCOL_VERSION,
): Promise<void> {
  const startTakesMs = -(days * INTERVALS_A_DAY + 1) * INTERVAL_MS;
  const first = intervalIndex(Math.floor((Date.now() + startTakesMs) / INTERVAL_MS) + 1);
  const options = {
    gateways: members,
    intervalSeconds: INTERVAL_MS / 1000,
    seed: "42",
    mode: "grid-tied",
    plan: DEFAULT_STREET,
    dataDir: street,
    protocolVersion,
    ...(protocolVersion >= SINCE.communities && { policy: jointPolicy(first) }),
  } as const;
  const [place] = (await layOutStreet(options, DEPENDENCIES, startTakesMs)).places;
  const config = {
    ...gatewayConfig(place!, join(street, "line")),
    listen: ["/ip4/127.0.0.1/tcp/0"],
    page: { port: 0 },
  };
  await writeFile(join(place!.directory, CONFIG_FILE_NAME), renderConfig(config));
  // The agent does this at its first start. Commands need it to know the households' names.
  await saveDirectory(place!.directory, (await streetAt(place!.directory)).genesis.directory!);
}

/**
 * Commits blocks up to an interval, prunes as the agent does, and stops cleanly.
 * @param beforeStop This is called while the files are as a power cut would leave them.
 */
export async function writeUntil(
  street: string,
  until: number,
  tell: (line: string) => void,
  beforeStop: () => Promise<void> = async () => {},
  variation: Variation = {},
): Promise<void> {
  const directory = join(street, GATEWAY);
  const context = await streetAt(directory);
  const keys = await loadStreetKeys(street, context);
  const enrolled = memberNamed(context, GATEWAY);
  const statements = statementFiles(join(directory, "statements"));
  const store = await openStore(join(directory, "ledger"));
  try {
    const logger = { debug: silent, info: silent, warn: silent, error: silent };
    const ledger = new LedgerService({ context, store, self: enrolled.id, logger, outbox: memoryOutbox() });
    await ledger.start();
    while (ledger.state.nextInterval < until) {
      await commitNext(ledger, keys, variation);
      const { state } = ledger;
      if (state.height % INTERVALS_A_DAY === 0)
        await pruneOldest({ context, store, statements, enrolled }, state);
      if (state.height % (30 * INTERVALS_A_DAY) === 0) tell(`${state.height} blocks are written`);
    }
    await beforeStop();
    await store.markVerified();
  } finally {
    await store.close();
  }
}
