/** `edso relay`: passes on what gateways of known streets send each other, where no home can be called from outside. */
import { Command } from "commander";
import { readGenesisFile } from "../../config/genesisFile.ts";
import { readInputFile } from "../../config/inputFile.ts";
import { decode } from "../../core/codec.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  signedTransaction,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { isPassPeerId } from "../../core/membership/pass.ts";
import type { Relay, RelayedStreet } from "../../ports/relay.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError, usageError } from "../failures/cliError.ts";
import { collect, wholeNumber } from "../options/values.ts";
import { watchParent } from "../terminal/parentWatch.ts";

type Flags = {
  readonly data: string;
  readonly listen: string;
  readonly admitted?: readonly string[];
  readonly revoked?: readonly string[];
  readonly megabytesADay: string;
  readonly json?: boolean;
};

const MEGABYTE = 1_000_000;
const MAX_MEGABYTES = 1_000_000;

export function relayCommand(dependencies: CliDependencies): Command {
  return new Command("relay")
    .description("pass on what gateways of these streets send each other, where none can be called")
    .argument("<genesis...>", "genesis.cbor of each street")
    .requiredOption(
      "--data <dir>",
      "where the relay keeps its key and who was invited; made at the first start",
    )
    .option("--listen <multiaddr>", "address to listen on", "/ip4/0.0.0.0/tcp/4001")
    .option("--admitted <file>", "admission that the GridAdmin signed later; repeat for each", collect)
    .option("--revoked <peer-id>", "gateway that is no longer served; repeat for each", collect)
    .option("--megabytes-a-day <MB>", "most that the members of one street get in a day", "2000")
    .option("--json", "print addresses and streets as JSON")
    .action((genesisFiles: readonly string[], flags: Flags) => serve(genesisFiles, flags, dependencies));
}

async function serve(
  genesisFiles: readonly string[],
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal, env, verify } = dependencies;
  const streets = await readStreets(genesisFiles, flags.admitted ?? [], verify);
  const { revoked = [] } = flags;
  const wrong = revoked.find((peerId) => !isPassPeerId(peerId));
  if (wrong !== undefined)
    throw usageError(
      `--revoked is ${JSON.stringify(wrong.slice(0, 80))}`,
      "give a PeerId: 12D3KooW and 44 more characters",
    );
  const megabytes = wholeNumber("--megabytes-a-day", flags.megabytesADay, 1, MAX_MEGABYTES);
  const stopping = new AbortController();
  const stopListening = terminal.onSignal(() => stopping.abort());
  watchParent(env, () => stopping.abort());
  const plan = {
    dataDirectory: flags.data,
    listen: [flags.listen],
    streets,
    revoked,
    bytesADay: megabytes * MEGABYTE,
  };
  const relay = await dependencies.startRelay(plan);
  tell(relay, flags.json === true, dependencies);
  await new Promise<void>((resolve) => {
    if (stopping.signal.aborted) resolve();
    else stopping.signal.addEventListener("abort", () => resolve(), { once: true });
  });
  stopListening();
  await relay.stop();
}

async function readStreets(
  genesisFiles: readonly string[],
  admissionFiles: readonly string[],
  verify: CliDependencies["verify"],
): Promise<readonly RelayedStreet[]> {
  const contexts = await Promise.all(genesisFiles.map((path) => readGenesisFile(path, verify)));
  const later = await Promise.all(admissionFiles.map((path) => readAdmission(path, contexts, verify)));
  return contexts.map(({ roster: { microgridId, chainId, members }, genesis: { gridAdminKey } }) => {
    const admitted = later.filter((one) => one.chainId === chainId);
    // A relay tells its streets apart by name, and many towns have a Lindenweg.
    const hasNamesake = contexts.some(
      ({ roster }) => roster.microgridId === microgridId && roster.chainId !== chainId,
    );
    return {
      name: hasNamesake ? `${microgridId} ${chainId}` : microgridId,
      chainId,
      gridAdminKey,
      members: [...new Set([...members, ...admitted].map(({ peerId }) => peerId))],
    };
  });
}

/** Whoever came after the genesis shows the GridAdmin's signature, as the ledger wants it. */
async function readAdmission(
  path: string,
  contexts: readonly LedgerContext[],
  verify: CliDependencies["verify"],
): Promise<{ readonly chainId: string; readonly peerId: string }> {
  const read = decode(
    await readInputFile(path, MAX_TRANSACTION_BYTES),
    signedTransaction,
    MAX_TRANSACTION_BYTES,
  );
  if (read.kind !== "accept") throw new CliError("ENROLMENT_REFUSED", { why: `${path}: ${read.code}` });
  const { transaction, signature } = read.value;
  const { content, signer } = transaction;
  const change = content.kind === "roster" ? content.change : null;
  const context = contexts.find(
    ({ genesis, roster: { chainId, epoch } }) =>
      signer === GRID_ADMIN &&
      verify(genesis.gridAdminKey, transactionSignBytes(transaction, chainId, epoch), signature),
  );
  if (context === undefined || (change?.kind !== "admit" && change?.kind !== "rekey"))
    throw new CliError("ENROLMENT_REFUSED", {
      why: `${path}: no admission by the GridAdmin of one of these streets`,
    });
  return { chainId: context.roster.chainId, peerId: change.enrolment.body.peerId };
}

function tell(relay: Relay, isJson: boolean, { terminal }: CliDependencies): void {
  const addresses = relay.addresses();
  const streets = relay.use().map(({ name, members }) => ({ name, members }));
  if (isJson) return terminal.out(`${JSON.stringify({ schema: "edso.relay/1", addresses, streets })}\n`);
  const served = streets.map(({ name, members }) => `${name} (${members} members)`).join(", ");
  terminal.out(
    [
      `relay for ${served}`,
      "put the address that the gateways can reach into edso.yaml of each, and restart it:",
      "relays:",
      ...addresses.map((address) => `  - ${address}`),
      "",
    ].join("\n"),
  );
}
