/** Runs one gateway as people do: installed, on an SD card, with MQTT, notifications, the surplus signal and a phone. */

import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { frameRing } from "../../../agent/adapters/rings/frameRing.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { MOSQUITTO } from "../../support/network/mosquitto.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { TIME_ZONE } from "../agedLedger/processes.ts";
import type { CommandOfUnit, Unit } from "./installedPackage.ts";
import { type Card, withCard, writeBack } from "./loopCard.ts";
import { onSmallMachine } from "./smallMachine.ts";
import { assertRunning, START_LIMIT_MS, started, withChildren } from "./watchedProcesses.ts";

/** The gateway has a network of its own, so every port is free. */
const PORTS = { page: 8080, mqtt: 1883, notify: 8090 } as const;
/** Raspberry Pi OS mounts its root file system with this option alone. */
const MOUNT_OPTIONS = "noatime";
/** By default, Linux looks every 5 s for pages that have been dirty for 30 s. */
const WRITE_BACK = { expireCentiseconds: 3_000, everyMs: 35_000 } as const;
const FEATURES = `mqtt: { url: "mqtt://127.0.0.1:${PORTS.mqtt}" }
notify: { url: "http://127.0.0.1:${PORTS.notify}/edso", format: ntfy }
`;
const DEVICES = join(import.meta.dirname, "homeDevices.mjs");

/** A stopped gateway whose meters are answering. */
export type Household = {
  /** Its data directory, with the configuration file. */
  readonly directory: string;
  readonly intervalMs: number;
  /** False for a release whose web UI has only plain HTTP. */
  readonly hasHttps: boolean;
  /** The name of the flexible device. On a site it is named after its flat. */
  readonly device: string;
  /** Wraps a command so that it runs in the gateway's network. */
  readonly inside: (command: readonly string[]) => readonly [string, ...string[]];
};

export type HomeGateway = {
  readonly agent: EdsoProcess;
  readonly page: EdsoProcess;
  readonly card: Card;
  /** False if this machine's kernel keeps dirty pages for longer than a Pi's, so that write-back is imitated. */
  readonly hasOwnWriteBack: boolean;
  /** Returns how many events the phone and how many messages the broker has received. Throws if a process has ended. */
  readonly received: () => readonly number[];
};

export async function withHomeGateway<Result>(
  household: Household,
  commandOf: CommandOfUnit,
  use: (gateway: HomeGateway) => Promise<Result>,
): Promise<Result> {
  const owner = new OwnerFiles(household.directory, randomBytes);
  await owner.choose({ isOpen: true });
  const key = await owner.newKey("devices", "change");
  await appendFile(join(household.directory, CONFIG_FILE_NAME), FEATURES);
  // A gateway creates this file after its first hour. The count would take that write for one of every hour.
  await frameRing(join(household.directory, "frames")).keepRecords([Buffer.from("\n")]);
  const expires = Number(readFileSync("/proc/sys/vm/dirty_expire_centisecs", "latin1"));
  const hasOwnWriteBack = expires === WRITE_BACK.expireCentiseconds;
  return withCard(household.directory, MOUNT_OPTIONS, (card) =>
    withTemporaryDirectory((runtime) =>
      withChildren(async (children) => {
        const start = (unit: Unit, ...flags: readonly string[]) => {
          const service = new EdsoProcess(["--config", join(card.data, CONFIG_FILE_NAME), ...flags], {
            command: household.inside(onSmallMachine(["env", ...commandOf(unit)])),
            env: { PATH: process.env.PATH, TZ: TIME_ZONE, RUNTIME_DIRECTORY: runtime },
          });
          children.push(service.child);
          return service;
        };
        const imitate = () => writeBack(card.data, "-mmin", "-2").then(() => writeBack(card.device));
        const imitating = hasOwnWriteBack ? undefined : setInterval(imitate, WRITE_BACK.everyMs);
        try {
          return await use({ card, hasOwnWriteBack, ...(await startAll(household, key, start, children)) });
        } finally {
          clearInterval(imitating);
        }
      }),
    ),
  );
}

async function startAll(
  { inside, intervalMs, device, hasHttps }: Household,
  key: string,
  start: (unit: Unit, ...flags: readonly string[]) => EdsoProcess,
  children: ChildProcess[],
): Promise<Pick<HomeGateway, "agent" | "page" | "received">> {
  const broker = ["sh", "-c", `exec stdbuf -oL ${MOSQUITTO} -v -p ${PORTS.mqtt} 2>&1`];
  const agent = start("edso");
  const page = start("edso-page", "--port", `${PORTS.page}`);
  const messages = await started(inside(broker), "Received PUBLISH", children);
  await page.logged("page.listening", 1, START_LIMIT_MS);
  const plan = {
    origin: `${hasHttps ? "https" : "http"}://127.0.0.1:${PORTS.page}`,
    key,
    intervalMs,
    notifyPort: PORTS.notify,
    device,
  };
  // The phone accepts the gateway's own certificate, as its user does at the browser's warning.
  const phone = ["env", "NODE_TLS_REJECT_UNAUTHORIZED=0", process.execPath, "--no-warnings"];
  const events = await started(inside([...phone, DEVICES, JSON.stringify(plan)]), "event", children);
  const received = () => {
    assertRunning(children);
    return [events.count(), messages.count()];
  };
  return { agent, page, received };
}
