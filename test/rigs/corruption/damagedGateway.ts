/** Starts the product on a damaged data directory beside gateways that have the chain, and records what it does. */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import { type GatewayKeys, loadKeys, recordsPublicKey } from "../../../agent/adapters/signer/keyFiles.ts";
import { quarantineLedger } from "../../../agent/adapters/store/quarantine.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import type { Config } from "../../../agent/config/settings/schema.ts";
import { readOwnStreet } from "../../../agent/config/stored/directoryFiles.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { readerOf } from "../../../agent/core/membership/sealedDirectory.ts";
import { height as heightOf } from "../../../agent/core/units.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import { memberOfKey, ownMember } from "../../../agent/services/ownMember.ts";
import { type StartedAgent, startAgent } from "../../../agent/services/startAgent.ts";
import { type RunStart, superviseRuns } from "../../../agent/services/supervisor.ts";
import { METER_DEFINITIONS } from "../../../drivers/registry.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { eventLog, type LoggedEvent } from "../../support/fakes/eventLog.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { type GatewayDisk, openGatewayDisk } from "../../support/storage/gatewayDisk.ts";
import type { BuiltStreet } from "./builtStreet.ts";
import { type KeptTotals, keepTotals } from "./dailyTotals.ts";

/** The most fake time that the gateway gets, which is enough for several exchanges with its neighbours. */
const GIVEN_MS = 15_000;
/** The street has closed one day, which has one file of totals for the household and one for the accounts. */
export const TOTALS_FILES = 2;
/** The least fake time that the gateway gets, so that its neighbours can report its own votes to it. */
const LEAST_MS = 4_000;

/** The observed behaviour of the damaged gateway. */
export type Course = {
  /** The error thrown by the start, or null if the gateway started. */
  readonly refusal: unknown;
  /** The errors that stopped it later. */
  readonly faults: readonly unknown[];
  readonly config: Config | null;
  readonly heightAtStart: number;
  readonly status: StatusView | null;
  /** For each height from 1, the block or the error from reading it. */
  readonly blocks: readonly (StoredBlock | null | Error)[];
  readonly votes: readonly Uint8Array[];
  readonly nextSequence: number;
  readonly pending: ReadonlySet<number>;
  /** The height up to which the ledger counted as verified in the end. */
  readonly verified: number;
  /**
   * The number of usable files of daily totals at the end, or "wrong" if one differed from its blocks at the start or
   * the end.
   */
  readonly totals: number | "wrong";
  readonly events: readonly LoggedEvent[];
};

/** One run of the gateway, started as the composition root starts it. */
type Run = { readonly agent: StartedAgent; readonly disk: GatewayDisk; readonly totals: KeptTotals };

/** The state that all runs of one case share. */
type Place = {
  readonly street: BuiltStreet;
  readonly directory: string;
  readonly log: ReturnType<typeof eventLog>;
  readonly votes: Uint8Array[];
};

/** Runs the gateway on the damaged directory, and returns what it did. */
export async function observe(street: BuiltStreet, directory: string): Promise<Course> {
  const place: Place = { street, directory, log: eventLog(), votes: [] };
  const nothing = {
    status: null,
    blocks: [],
    nextSequence: 0,
    pending: new Set<number>(),
    heightAtStart: 0,
    verified: 0,
    totals: 0,
  };
  let config: Config | null = null;
  let run: Run | null = null;
  const faults: unknown[] = [];
  const told = () => ({ faults, config, votes: place.votes, events: place.log.events });
  try {
    config = loadConfig(
      join(directory, CONFIG_FILE_NAME),
      {},
      {
        definitions: METER_DEFINITIONS.map(({ id }) => id),
      },
    );
    const { dataDirectory } = config;
    const read = config;
    const runs = await superviseRuns({
      begin: (start) =>
        beginRun(place, read, start, (begun) => {
          run = begun;
        }),
      setAside: () => quarantineLedger(join(dataDirectory, "ledger"), street.clock.nowMs()),
      logger: place.log,
    });
    runs.done.catch((error: unknown) => faults.push(error));
    const heightAtStart = (await currentOf(run).agent.view.status()).ledger.height;
    const seen = await watch(street, () => currentOf(run));
    await runs.stop();
    return { refusal: null, heightAtStart, ...seen, ...told() };
  } catch (error) {
    return { refusal: error, ...nothing, ...told() };
  }
}

function currentOf(run: Run | null): Run {
  if (run === null) throw new Error("no run has begun");
  return run;
}

async function beginRun(
  place: Place,
  config: Config,
  start: RunStart,
  onBegun: (run: Run) => void,
): Promise<() => Promise<void>> {
  const closers: (() => Promise<void>)[] = [];
  const closeAll = async () => {
    for (const close of closers.splice(0).reverse()) await close();
  };
  try {
    const keys = await loadKeys(join(config.dataDirectory, "keys"));
    const context = await readOwnStreet(config, place.street.context.voters.verify, readerOf(keys.ledger));
    ownMember(context, identityOf(keys), config.name);
    const disk = await openGatewayDisk(config.dataDirectory, closers);
    const agent = await agentOf({ ...place, keys, context, disk, start });
    closers.push(agent.stop);
    const self = memberOfKey(context, openSigner(keys.ledger).publicKey);
    const modules = { ...disk, context, self, clock: place.street.clock, logger: place.log };
    const totals = keepTotals(config.dataDirectory, agent, modules);
    closers.push(totals.stop);
    onBegun({ agent, disk, totals });
    return closeAll;
  } catch (error) {
    await closeAll();
    throw error;
  }
}

function identityOf(keys: GatewayKeys) {
  const { publicKey } = openSigner(keys.ledger);
  return { publicKey, peerId: peerIdOf(keys.transport), recordsKey: recordsPublicKey(keys.records) };
}

function agentOf(
  parts: Place & {
    readonly keys: GatewayKeys;
    readonly context: LedgerContext;
    readonly disk: GatewayDisk;
    readonly start: RunStart;
  },
): Promise<StartedAgent> {
  const { street, keys, context, disk, start, log, votes } = parts;
  const peerId = peerIdOf(keys.transport);
  const roster = context.roster.members.map((member) => member.peerId).filter((other) => other !== peerId);
  const transport = street.hub.join({ peerId, roster, onFault: start.onFault });
  return startAgent({
    version: "0.0.0",
    context,
    self: memberOfKey(context, openSigner(keys.ledger).publicKey),
    meters: [],
    clock: street.clock,
    signer: openSigner(keys.ledger),
    ...disk,
    ...start,
    transport: wrappedTransport(transport, {
      publish: (channel, bytes) => {
        if (channel === "votes") votes.push(bytes.slice());
        return transport.publish(channel, bytes);
      },
    }),
    random: seededRandom(7),
    actuators: [],
    drawNonce: () => Uint8Array.from(randomBytes(32)),
    logger: log,
  });
}

async function watch(street: BuiltStreet, current: () => Run) {
  const totalsAtStart = await current().totals.check();
  await street.pass(LEAST_MS);
  let status = await current().agent.view.status();
  const isWhole = async () =>
    status.ledger.height >= street.chain.length && (await current().totals.check()) === TOTALS_FILES;
  for (let passedMs = LEAST_MS; passedMs < GIVEN_MS && !(await isWhole()); passedMs += 1_000) {
    await street.pass(1_000);
    status = await current().agent.view.status();
  }
  const { agent, disk } = current();
  const blocks: (StoredBlock | null | Error)[] = [];
  for (let at = 1; at <= status.ledger.height; at += 1)
    blocks.push(await agent.view.block(heightOf(at)).catch((error: Error) => error));
  const pending = new Set(disk.outbox.pending().map(({ sequence }) => sequence));
  const totals = totalsAtStart === "wrong" ? totalsAtStart : await current().totals.check();
  return {
    status,
    blocks,
    nextSequence: disk.outbox.nextSequence(),
    pending,
    totals,
    verified: disk.store.verified,
  };
}
