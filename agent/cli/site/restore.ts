/** `edso site restore`: a successor's ledger from an export, every block recomputed. Cut short, it goes on where it was. */

import { Command } from "commander";
import { readGenesisFile } from "../../config/genesisFile.ts";
import { snapshotNeeds } from "../../core/ledger/blocks/blockNeeds.ts";
import { trailEntry } from "../../core/ledger/chain/trailEntry.ts";
import { encodeState } from "../../core/ledger/state/state.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError } from "../failures/cliError.ts";
import { type ExportedEntry, exportedChain } from "../ledger/exportedChain.ts";
import { type GatewayFlags, placesOf, withGateway } from "../options/gatewayOption.ts";
import { rethrowAsRunning } from "./stoppedGateway.ts";

export function siteRestoreCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("restore"))
    .description("fill the ledger of a successor; the agent must be stopped")
    .argument("<blocks>", "as `edso ledger export --format cbor` wrote them")
    .action((path: string, flags: GatewayFlags) => restore(path, flags, dependencies));
}

async function restore(path: string, flags: GatewayFlags, dependencies: CliDependencies): Promise<void> {
  const { dataDirectory, genesisFile } = placesOf(flags, dependencies);
  const context = await readGenesisFile(genesisFile, dependencies.verify);
  const store = await dependencies.openStore(dataDirectory).catch(rethrowAsRunning);
  try {
    const found = await store.head();
    for await (const step of exportedChain(context, path, "RECOVERY_BLOCKS_DAMAGED")) {
      const { height, head } = step.state;
      if (height > (found?.height ?? 0)) await keep(store, step);
      else if (height === found?.height && head !== found.blockHash)
        throw new CliError("RECOVERY_BLOCKS_DAMAGED", {
          height,
          why: `this gateway has another block ${height} than ${path}`,
        });
    }
    if (found === null) await store.markSound();
    const reached = (await store.head())?.height ?? 0;
    dependencies.terminal.out(
      `the ledger stands at height ${reached}\nnext: edso site import, with the list of the meters\n`,
    );
  } finally {
    await store.close();
  }
}

async function keep(store: LedgerStore, { state, block, stored, changes }: ExportedEntry): Promise<void> {
  await store.requireRules(snapshotNeeds(stored.block, state));
  if (block === null) await store.adopt(stored, encodeState(state), changes);
  else await store.commit(stored, encodeState(state), trailEntry(stored.block, stored.certificate, state));
}
