/** Prepares a street's gateway or a site on disk, with simulated meters whose registers continue those of its ledger. */
import { cp, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { parse } from "yaml";
import { openOutbox } from "../../../agent/adapters/journal/fileOutbox.ts";
import { voteJournalAtStart } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { existingStore } from "../../../agent/adapters/store/existingStore.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { BILL_FILE_NAME } from "../../../agent/config/policy/billFileName.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import type { ConfigInput } from "../../../agent/config/settings/schema.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import { type LedgerState, readState } from "../../../agent/core/ledger/state/state.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { DAY_MS, unixMs } from "../../../agent/core/units.ts";
import { demoHouse } from "../../../agent/demo/site/demoHouse.ts";
import { gatewayConfig } from "../../../agent/demo/street/setup.ts";
import { planStreet } from "../../../agent/demo/street/street.ts";
import { meterDefinition } from "../../../drivers/registry.ts";
import type { InitialEnergies } from "../../../drivers/simulator/energyCounter.ts";
import { plannedMeter } from "../../../drivers/simulator/plannedLine.ts";
import type { SimulatedMeterOptions, VirtualTime } from "../../../drivers/simulator/simulatedMeter.ts";
import { withAgedGateway } from "../../bench/agedLedger/agedGateway.ts";
import { withKeptSite } from "../../bench/agedLedger/keptSite.ts";
import { timedNode } from "../../bench/agedLedger/processes.ts";
import { GATEWAY, INTERVAL_MS } from "../../bench/agedLedger/writeLedger.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { PROGRAM } from "../../support/processes/demoProcess.ts";
import { streetAt } from "../../support/storage/streetAt.ts";

export type Scenario = {
  /** The data directory of the gateway on the small computer, and those of the other gateways. */
  readonly directory: string;
  readonly neighbours: readonly string[];
  /** The newest block. */
  readonly height: number;
  /** The meters' time, which starts at the end of the ledger. */
  readonly time: VirtualTime;
  /** How long before the end of an interval the agent starts to read its meters, with a margin. */
  readonly leadMs: number;
  /** The GridAdmin's key file in base64. A site stores its keys instead. */
  readonly sealedKey?: string;
  /** Starts the buses with `startLine`, which returns the port, and writes the configurations. */
  readonly connect: (
    startLine: (meters: readonly SimulatedMeterOptions[]) => Promise<string>,
  ) => Promise<void>;
};

export type Place = { readonly root: string; readonly passphraseFile: string; readonly days: number };

/** The relative resolution of the 32-bit floats in a meter's registers. */
const FLOAT_STEPS = 2n ** 23n;

/** The other gateways begin with the newest block and its state, as they would after fetching a snapshot. */
export async function prepareStreet(
  { root, passphraseFile, days }: Place,
  members: number,
  lateHomes: number,
): Promise<Scenario> {
  const street = join(root, "street");
  // Before protocol version 6, the payments of the bank file would need more blocks than the rig waits for.
  await withAgedGateway(
    { days, members, lateHomes, protocolVersion: NEWEST_PROTOCOL_VERSION },
    console.error,
    ({ stopped }) => cp(dirname(stopped), street, { recursive: true }),
  );
  const directory = join(street, GATEWAY);
  const keyFile = join(root, "admin.key");
  const context = await streetAt(directory);
  const head = await headOf(directory);
  const households = planStreet(members, "42");
  const neighbours = households.filter(({ name }) => name !== GATEWAY).map(({ name }) => join(street, name));
  for (const neighbour of neighbours) {
    const store = await openStore(join(neighbour, "ledger"));
    await store.adopt(head.block, head.encodedState, []);
    await store.markVerified();
    await store.close();
  }
  // A gateway does not vote if it has a ledger and its journals show no earlier run.
  for (const each of [directory, ...neighbours]) {
    await (await voteJournalAtStart(join(each, "votes.journal"))).close();
    await (await openOutbox(join(each, "outbox.journal"))).close();
  }
  await writeFile(join(directory, BILL_FILE_NAME), "issuer: The street's treasurer\ncurrency: EUR\n");
  const sealed = ["--out", keyFile, "--passphrase-file", passphraseFile];
  await timedNode(PROGRAM, "admin", "seal", join(street, "grid-admin", "keys"), ...sealed);
  const time = timeAfter(head.state);
  const connect: Scenario["connect"] = async (startLine) => {
    for (const household of households) {
      const { id, addresses } = memberNamed(context, household.name);
      const own = join(street, household.name);
      const port = await startLine(
        household.meters.map((meter, index) => ({
          ...plannedMeter(meter, time),
          initial: registersOf(head.state, id, index, meter.role),
        })),
      );
      const place = { household, directory: own, socketPath: join(own, "agent.sock"), port: 0 };
      const { profile: _, ...withDefaultProfile } = gatewayConfig(place, port);
      const config = own === directory ? withDefaultProfile : gatewayConfig(place, port);
      await writeFile(join(own, CONFIG_FILE_NAME), renderConfig({ ...config, listen: [...addresses] }));
    }
  };
  const sealedKey = await readFile(keyFile, "base64");
  return { directory, neighbours, height: head.state.height, time, leadMs: 3_000, sealedKey, connect };
}

export async function prepareSite({ root, days }: Place, flats: number): Promise<Scenario> {
  const directory = join(root, "site");
  await withKeptSite({ flats, days }, { oldestProgram: PROGRAM, tell: console.error }, (kept) =>
    cp(kept, directory, { recursive: true }),
  );
  const { state } = await headOf(directory);
  const time = timeAfter(state);
  const curves = new Map(demoHouse(flats, time.startedAtMs).map(({ name, curve }) => [name, curve]));
  const connect: Scenario["connect"] = async (startLine) => {
    const file = join(directory, CONFIG_FILE_NAME);
    const config: ConfigInput = parse(await readFile(file, "utf8"));
    for (const line of config.lines ?? [])
      line.port = await startLine(
        (line.meters ?? []).map(({ point = "", role, definition, unitId, serial }) => ({
          definition: meterDefinition(definition),
          unitId: Number(unitId),
          serial: Number(serial),
          curve: curves.get(point)!,
          initial: registersOf(state, meteringPointIdOf(point), 0, role),
        })),
      );
    await writeFile(file, renderConfig(config));
  };
  return { directory, neighbours: [], height: state.height, time, leadMs: 11_000, connect };
}

async function headOf(directory: string) {
  const store = await existingStore(join(directory, "ledger"));
  try {
    const head = (await store.head())!;
    const state = readState(head.state);
    if (state.kind !== "accept") throw new Error(`${directory} has no head: ${state.code}`);
    return { block: (await store.block(head.height))!, encodedState: head.state, state: state.value };
  } finally {
    await store.close();
  }
}

function timeAfter({ nextInterval }: LedgerState): VirtualTime {
  const startedAtMs = unixMs(nextInterval * INTERVAL_MS);
  return { startedAtMs, startMinute: (startedAtMs % DAY_MS) / 60_000, timeLapse: 1 };
}

/** Returns a meter's last registers, raised slightly so that rounding them to floats does not lower them. */
function registersOf(state: LedgerState, member: MemberId, meter: number, role: string): InitialEnergies {
  const { edge, gaps } = state.members.get(member)!.coverage;
  const shown = (edge ?? gaps.at(-1)?.before)?.registers[meter] ?? [];
  const [first = 0n, second = 0n] = shown.map((wh) => wh + wh / FLOAT_STEPS + 1n);
  return role === "generation" ? { importWh: 0n, exportWh: first } : { importWh: first, exportWh: second };
}
