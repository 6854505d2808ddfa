/** Who reads whose records, and over which line: a gateway's socket, or from a computer that has keys and a genesis. */
import { join } from "node:path";
import type { Command } from "commander";
import { readGenesisFile } from "../../config/genesisFile.ts";
import { CALL_FORM, isCallAddress, isRelayAddress, RELAY_FORM } from "../../config/multiaddress.ts";
import {
  gridAdminIdOf,
  isMemberId,
  type MemberId,
  memberIdOf,
  shortName,
} from "../../core/membership/address.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { gatewaysOf, type Roster } from "../../core/membership/roster.ts";
import { readerOf } from "../../core/records/reader.ts";
import { type AccessRequest, REASON } from "../../core/records/request.ts";
import type { Street } from "../../core/records/slip.ts";
import { LATEST_SECONDS } from "../../core/records/span.ts";
import type { DeskLine, ReaderTools } from "../../ports/records.ts";
import type { Identity } from "../../ports/signer.ts";
import { KEYS_DIRECTORY } from "../backup/contents.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError, usageError } from "../failures/cliError.ts";
import { type AskFlags, agentOf, asking, type GatewayFlags, placesOf } from "../options/gatewayOption.ts";
import { collect } from "../options/values.ts";
import { type DayFlags, spanOption, withDays } from "./days.ts";

/** The gateway may have to ask several holders in turn. */
const DESK_MS = 120_000;

/** Options that {@link withReading} adds. */
export type ReadingFlags = AskFlags &
  DayFlags & {
    readonly keys?: string;
    readonly genesis?: string;
    readonly reason?: string;
    readonly via?: readonly string[];
    readonly relay?: readonly string[];
  };

/** A reader, ready to ask. */
export type Reading = {
  readonly tools: ReaderTools;
  readonly street: Street;
  readonly identity: Identity;
  readonly secret: Uint8Array;
  readonly asked: Omit<AccessRequest, "atSeconds" | "nonce">;
  /** @returns a line that its caller ends */
  readonly call: () => Promise<DeskLine>;
};

export function withReading(command: Command, description: string): Command {
  return withDays(asking(command, description))
    .argument("[owner]", "address, or on a gateway the name (default: this household, and then all its days)")
    .option("--reason <text>", "what they are wanted for; the owner is told")
    .option("--keys <dir>", "the reader's keys (default: the gateway's)")
    .option(
      "--genesis <file>",
      "on a computer without a gateway: the street's, whose gateways are then called",
    )
    .option("--via <multiaddr>", "with --genesis: where one of them is today; may be repeated", collect)
    .option("--relay <multiaddr>", "with --genesis: the street's relay; may be repeated", collect);
}

/** @throws CliError `CLI_USAGE`, `MEMBER_UNKNOWN`; whatever reading keys and genesis throws */
export async function readingOf(
  named: string | undefined,
  flags: ReadingFlags & { readonly car?: string },
  dependencies: CliDependencies,
): Promise<Reading> {
  refuseSlips(flags);
  const { verify } = dependencies;
  const mayBeAll = (named === undefined || flags.car !== undefined) && (flags.from ?? flags.to) === undefined;
  const span = mayBeAll ? { from: 0, to: LATEST_SECONDS } : spanOption(flags);
  const tools = await dependencies.readerTools();
  const keys = keysOption(flags, dependencies);
  const identity = await dependencies.loadIdentity(keys);
  const { genesis, roster } = await readGenesisFile(
    flags.genesis ?? placesOf(flags, dependencies).genesisFile,
    verify,
  );
  const owner =
    named === undefined
      ? memberIdOf(identity.publicKey)
      : await ownerOf(shortName(named, genesis), flags, dependencies);
  const address = {
    owner,
    microgridId: genesis.microgridId,
    gridAdminId: gridAdminIdOf(genesis.gridAdminKey),
  };
  const chainId = chainIdOf(genesis);
  return {
    tools,
    street: { chainId, verify },
    identity,
    secret: await tools.recordsSecret(keys),
    asked: { ...address, reader: readerOf(identity), span, reason: flags.reason ?? "" },
    call: async () =>
      flags.genesis === undefined
        ? ownDesk(flags, dependencies)
        : tools.call(chainId, waysTo(roster, owner, flags)),
  };
}

export function keysOption(
  flags: GatewayFlags & { readonly keys?: string },
  dependencies: CliDependencies,
): string {
  return flags.keys ?? join(placesOf(flags, dependencies).dataDirectory, KEYS_DIRECTORY);
}

export function ownDesk(flags: AskFlags, dependencies: CliDependencies): DeskLine {
  const agent = dependencies.agentClient(flags.socket ?? placesOf(flags, dependencies).api.socket, {
    timeoutMs: DESK_MS,
  });
  return { ask: agent.askDesk, takeOther: () => false, end: async () => {} };
}

function refuseSlips({ reason = "", genesis, via = [], relay = [] }: ReadingFlags): void {
  if (!REASON.test(reason))
    throw usageError(
      "--reason is too long, or has a control character",
      "give one line of 200 characters at most",
    );
  if (genesis === undefined && via.length + relay.length > 0)
    throw usageError("--via and --relay need --genesis", "give the street's genesis.cbor");
  if (!via.every(isCallAddress)) throw usageError("--via is no address", `give ${CALL_FORM}`);
  if (!relay.every(isRelayAddress)) throw usageError("--relay is no relay's address", `give ${RELAY_FORM}`);
}

async function ownerOf(named: string, flags: ReadingFlags, dependencies: CliDependencies): Promise<MemberId> {
  if (isMemberId(named)) return named;
  const members = flags.genesis === undefined ? (await agentOf(flags, dependencies).charter()).members : [];
  const found = members.find(({ name }) => name === named)?.address ?? "";
  if (isMemberId(found)) return found;
  throw new CliError("MEMBER_UNKNOWN", {
    why: `${named} is no address, and no name that is known here`,
    fix: "ask the owner for the address that `edso access list` prints",
  });
}

/** What was given, else where the gateways enrolled; the owner's first. */
function waysTo(roster: Roster, owner: MemberId, { via = [], relay = [] }: ReadingFlags): readonly string[] {
  const gateways = gatewaysOf(roster).toSorted(
    (one, other) => Number(other.id === owner) - Number(one.id === owner),
  );
  const given = [
    ...via,
    ...relay.flatMap((one) => gateways.map(({ peerId }) => `${one}/p2p-circuit/p2p/${peerId}`)),
  ];
  if (given.length > 0) return given;
  return gateways.flatMap(({ addresses, peerId }) =>
    addresses.map((one) => `${one.replace(/\/p2p\/\w+$/, "")}/p2p/${peerId}`),
  );
}
