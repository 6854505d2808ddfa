/**
 * Works out from the options who reads whose records, and how to connect. On a gateway the reader uses the
 * agent's socket. On another computer it needs keys and the genesis, and uses the network.
 */

import { join } from "node:path";
import type { Command } from "commander";
import { KEYS_DIRECTORY } from "../../app/backup/contents.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import type { ReaderContext } from "../../app/records/recordInquiry.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { DIAL_FORM, isDialAddress, isRelayAddress, RELAY_FORM } from "../../config/settings/multiaddress.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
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
import { REASON } from "../../core/records/request.ts";
import { LATEST_SECONDS, type TimeRange } from "../../core/records/timeRange.ts";
import type { ReaderConnection } from "../../ports/records.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { collect } from "../shared/options/values.ts";
import { type DayFlags, dayRangeOption, withDays } from "./days.ts";
import { pointerTo } from "./find.ts";

/** A long timeout, because the gateway may have to ask several holders in turn. */
const REQUEST_TIMEOUT_MS = 120_000;

/** The options that {@link withReaderOptions} adds. */
export type ReaderFlags = AgentFlags &
  DayFlags & {
    readonly keys?: string;
    readonly genesis?: string;
    readonly reason?: string;
    readonly light?: string;
    readonly via?: readonly string[];
    readonly relay?: readonly string[];
  };

export function withReaderOptions(command: Command, description: string): Command {
  return withConnectionOptions(withDays(withAgentOptions(command, description)))
    .argument(
      "[owner]",
      "owner's address, or its name when run on a gateway (default: this household, and all days unless --from is given)",
    )
    .option("--reason <text>", "why you need the records; the owner sees this")
    .option(
      "--light <dir>",
      "a light node's directory; give a CID from `edso records find` instead of the owner",
    );
}

/** Adds the options that select the reader's keys and the gateways to ask. */
export function withConnectionOptions(command: Command): Command {
  return command
    .option("--keys <dir>", "directory with the reader's keys (default: the gateway's keys)")
    .option("--genesis <file>", "the street's genesis file, to connect to its gateways from another computer")
    .option("--via <multiaddr>", "with --genesis: current address of a gateway; may be repeated", collect)
    .option("--relay <multiaddr>", "with --genesis: address of the street's relay; may be repeated", collect);
}

/**
 * Validates the options, and loads the reader's keys and the genesis.
 *
 * @param named the owner of the records, or undefined for the reader's own household
 * @throws AppError `CLI_USAGE`, `MEMBER_UNKNOWN`; any error from reading the keys or the genesis
 */
export async function readerContextOf(
  named: string | undefined,
  flags: ReaderFlags & { readonly car?: string },
  dependencies: CliDependencies,
): Promise<ReaderContext> {
  validateFlags(flags);
  const { verify } = dependencies;
  const days = flags.light === undefined ? daysOf(named, flags, dependencies.nowMs()) : null;
  const tools = await dependencies.readerTools();
  const keys = keysOption(flags, dependencies);
  const identity = await dependencies.loadIdentity(keys);
  const context = await readGenesisFile(flags.genesis ?? placesOf(flags, dependencies).genesisFile, verify);
  const { genesis, roster } = context;
  const { owner, span, digest } =
    days === null
      ? await pointedRecord(named, flags, context)
      : {
          owner:
            named === undefined
              ? memberIdOf(identity.publicKey)
              : await ownerOf(shortName(named, genesis), flags, dependencies),
          span: days,
          digest: null,
        };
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
    digest,
    nowMs: dependencies.nowMs,
    note: (text) => void (flags.json === true || dependencies.terminal.error(`edso: ${text}\n`)),
    connect: async () =>
      flags.genesis === undefined
        ? localConnection(flags, dependencies)
        : tools.connect(chainId, addressesToDial(roster, owner, flags)),
  };
}

export function keysOption(
  flags: GatewayFlags & { readonly keys?: string },
  dependencies: CliDependencies,
): string {
  return flags.keys ?? join(placesOf(flags, dependencies).dataDirectory, KEYS_DIRECTORY);
}

/** Returns a connection for record requests that goes through the local agent's socket. */
export function localConnection(flags: AgentFlags, dependencies: CliDependencies): ReaderConnection {
  const agent = dependencies.agentClient(flags.socket ?? placesOf(flags, dependencies).api.socket, {
    timeoutMs: REQUEST_TIMEOUT_MS,
  });
  return { ask: agent.askDesk, tryNextGateway: () => false, end: async () => {} };
}

function validateFlags({ reason = "", genesis, via = [], relay = [] }: ReaderFlags): void {
  if (!REASON.test(reason))
    throw usageError(
      "--reason is too long or contains a control character",
      "use one line of at most 200 characters",
    );
  if (genesis === undefined && via.length + relay.length > 0)
    throw usageError("--via and --relay need --genesis", "add --genesis with the street's genesis.cbor");
  if (!via.every(isDialAddress)) throw usageError("--via is not a valid address", `use ${DIAL_FORM}`);
  if (!relay.every(isRelayAddress))
    throw usageError("--relay is not a valid relay address", `use ${RELAY_FORM}`);
}

function daysOf(
  named: string | undefined,
  flags: ReaderFlags & { readonly car?: string },
  nowMs: number,
): TimeRange {
  const mayBeAll = (named === undefined || flags.car !== undefined) && (flags.from ?? flags.to) === undefined;
  return mayBeAll ? { from: 0, to: LATEST_SECONDS } : dayRangeOption(flags, nowMs);
}

function pointedRecord(
  cid: string | undefined,
  { light = "", from, to }: ReaderFlags,
  context: LedgerContext,
) {
  if (cid === undefined || (from ?? to) !== undefined)
    throw usageError(
      "--light needs a CID, which determines the owner and the days",
      "give one CID from `edso records find`, and leave out --from and --to",
    );
  return pointerTo(cid, light, context);
}

async function ownerOf(named: string, flags: ReaderFlags, dependencies: CliDependencies): Promise<MemberId> {
  if (isMemberId(named)) return named;
  const members = flags.genesis === undefined ? (await agentOf(flags, dependencies).charter()).members : [];
  const found = members.find(({ name }) => name === named)?.address ?? "";
  if (isMemberId(found)) return found;
  throw new AppError("MEMBER_UNKNOWN", {
    why: `${named} is neither a member's address nor a name known here`,
    fix: "ask the owner for the address that `edso access list` prints",
  });
}

/**
 * Returns the addresses to dial: those from `--via` and `--relay`, or else the gateways' enrolled addresses.
 * The owner's gateway comes before the others.
 */
function addressesToDial(
  roster: Roster,
  owner: MemberId,
  { via = [], relay = [] }: ReaderFlags,
): readonly string[] {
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
