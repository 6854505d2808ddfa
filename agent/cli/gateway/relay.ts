/**
 * `edso relay`: relays traffic between the gateways of known streets that have no publicly reachable gateway.
 */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { isPassPeerId } from "../../core/membership/pass.ts";
import type { Relay } from "../../ports/relay.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { collect, wholeNumber } from "../shared/options/values.ts";
import { watchParent } from "../shared/terminal/parentWatch.ts";
import { readStreets, type StreetFiles } from "./relayedStreets.ts";

type Flags = StreetFiles & {
  readonly data: string;
  readonly listen: string;
  readonly revoked?: readonly string[];
  readonly megabytesADay: string;
  readonly json?: boolean;
};

const MEGABYTE = 1_000_000;
const MAX_MEGABYTES = 1_000_000;

export function relayCommand(dependencies: CliDependencies): Command {
  return new Command()
    .argument("<genesis...>", "genesis.cbor of each street")
    .requiredOption(
      "--data <dir>",
      "directory for the relay's key and its list of invited gateways; created at the first start",
    )
    .option("--listen <multiaddr>", "address to listen on", "/ip4/0.0.0.0/tcp/4001")
    .option(
      "--admitted <file>",
      "admission that the GridAdmin signed after the genesis; repeat for each",
      collect,
    )
    .option(
      "--enrolled <file>",
      "enrolment of a home that was admitted by member vote; repeat for each",
      collect,
    )
    .option(
      "--street-info <file>",
      "street info, needed if the GridAdmin's successor signed an admission; repeat for each",
      collect,
    )
    .option("--revoked <peer-id>", "gateway to stop serving; repeat for each", collect)
    .option("--megabytes-a-day <MB>", "daily traffic limit for each street", "2000")
    .option("--json", "print addresses and streets as JSON")
    .action((genesisFiles: readonly string[], flags: Flags) => serve(genesisFiles, flags, dependencies));
}

async function serve(
  genesisFiles: readonly string[],
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal, env, verify } = dependencies;
  const streets = await readStreets(genesisFiles, flags, verify);
  const { revoked = [] } = flags;
  const wrong = revoked.find((peerId) => !isPassPeerId(peerId));
  if (wrong !== undefined)
    throw usageError(
      `invalid --revoked ${JSON.stringify(wrong.slice(0, 80))}`,
      "use a peer id: 12D3KooW followed by 44 characters",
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
  printRelay(relay, flags.json === true, dependencies);
  await new Promise<void>((resolve) => {
    if (stopping.signal.aborted) resolve();
    else stopping.signal.addEventListener("abort", () => resolve(), { once: true });
  });
  stopListening();
  await relay.stop();
}

function printRelay(relay: Relay, isJson: boolean, { terminal }: CliDependencies): void {
  const addresses = relay.addresses();
  const streets = relay.use().map(({ name, members }) => ({ name, members }));
  if (isJson) return terminal.out(`${JSON.stringify({ schema: "edso.relay/1", addresses, streets })}\n`);
  const served = streets.map(({ name, members }) => `${name} (${members} members)`).join(", ");
  terminal.out(
    [
      `relay for ${served}`,
      "add an address that the gateways can reach to each edso.yaml, then restart:",
      "relays:",
      ...addresses.map((address) => `  - ${address}`),
      "",
    ].join("\n"),
  );
}
