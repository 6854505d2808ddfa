/** The small files of a gateway that the stored street lacks. Today's code must read what a release wrote to them. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { EnergySensors } from "../../agent/adapters/homeAssistant/energySensors.ts";
import { keepKnownNodes, loadKnownNodes } from "../../agent/adapters/transport/meeting/knownNodes.ts";
import { OwnerFiles, scopeOfHash } from "../../agent/config/stored/ownerFiles.ts";
import { recoveryNotesFile } from "../../agent/config/stored/recoveryNotesFile.ts";
import { ANNA, BEN, bytesFrom, CHAIN_ID, hashFrom } from "./formats/samples/values.ts";

const BOOTSTRAP_NODES = ["198.51.100.1:49737"];
const SENSOR = { number: 2, importWh: 1_234_567, exportWh: 7_654, atMs: 1_790_000_000_000 };

/** What the files say. */
export const SMALL_FILES = {
  nodes: [{ host: "198.51.100.7", port: 49_738 }],
  recovery: {
    request: bytesFrom(0x51, 5),
    confirmed: hashFrom(0x52),
    report: { coordinator: ANNA, encoded: bytesFrom(0x53, 6) },
    recovered: { id: hashFrom(0x54), file: bytesFrom(0x55, 7), lost: [BEN] },
  },
  sensorNumber: SENSOR.number,
  setupReadsFromMs: 1_790_000_001_000,
  keys: [
    { scope: "home", createdAtMs: undefined },
    { scope: "device", createdAtMs: 1_790_000_002_000 },
  ],
};

export async function writeSmallFiles(data: string): Promise<void> {
  await keepKnownNodes(storeOf(data, "dht-nodes.json"), BOOTSTRAP_NODES, SMALL_FILES.nodes);
  await recoveryNotesFile(data, CHAIN_ID).keep(SMALL_FILES.recovery);

  const sensors = sensorsOf(data);
  sensors.recall("meter", JSON.stringify(SENSOR));
  await sensors.keep();

  const owner = ownerOf(data);
  await owner.choose({ setupReadsFromMs: SMALL_FILES.setupReadsFromMs });
  await owner.newKey("phone", "home");
  await owner.newKey("heater", { device: "heater", createdAtMs: SMALL_FILES.keys[1]?.createdAtMs });
}

/** Returns the equivalent of {@link SMALL_FILES} that today's code reads from the files. */
export async function readSmallFiles(data: string): Promise<unknown> {
  const sensors = sensorsOf(data);
  await sensors.start();
  const { setupReadsFromMs, keys } = await ownerOf(data).choices();

  return {
    nodes: await loadKnownNodes(storeOf(data, "dht-nodes.json"), BOOTSTRAP_NODES),
    recovery: recoveryNotesFile(data, CHAIN_ID).notes(),
    sensorNumber: sensors.follow("meter", {} as never, false, {} as never)?.number,
    setupReadsFromMs,
    keys: keys.map(({ hash, createdAtMs }) => ({ scope: scopeOfHash(hash), createdAtMs })),
  };
}

function sensorsOf(data: string): EnergySensors {
  return new EnergySensors(storeOf(data, "mqtt-sensors.json"), 20_000);
}

export function ownerOf(data: string): OwnerFiles {
  return new OwnerFiles(data, (count) => bytesFrom(0x56, count));
}

export function storeOf(data: string, name: string) {
  return {
    load: () => readFile(join(data, name)),
    keep: (bytes: Uint8Array) => writeFile(join(data, name), bytes),
  };
}
