/** Seven gateways in containers, and the ways in which the rig breaks them. oak-1 is the one that the rig asks. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import * as assert from "uvu/assert";
import type { StatusView } from "../../../agent/api/status.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { eastronSdm630 } from "../../../drivers/definitions/eastronSdm630.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { eventually } from "../../support/base/until.ts";
import { type LineOverTcp, startLineOverTcp } from "../../support/devices/lineOverTcp.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { lowerProtocolVersion } from "../../support/streets/olderGenesis.ts";
import { addressOf, FILES, type Network, OAK_HOMES, RIG_ADDRESS } from "../regionSystemd/network.ts";
import type { Container } from "./container.ts";

const AS_EDSO = "cd /var/lib/edso && runuser -u edso -- edso";
const DATA = "/var/lib/edso";
const OLD_VERSION = NEWEST_PROTOCOL_VERSION - 1;
const WAIT = { limitMs: 900_000, everyMs: 10_000 };
const TERMS =
  "--street oak-road --mode grid-tied --interval-seconds 20 --currency EUR --supplier-sells 0.32 --supplier-buys 0.08";

/** Owns the containers and the simulated meters. */
export class SevenHomes {
  readonly #network: Network;
  readonly #meters = new Map<string, { readonly line: SimulatedLine; readonly server: LineOverTcp }>();

  constructor(network: Network) {
    this.#network = network;
  }

  home(name: string): Container {
    const container = this.#network.computers.get(name);
    if (container === undefined) throw new Error(`there is no ${name}`);
    return container;
  }

  /** Founds the street by files, with the protocol version that oak-6 supports. */
  async found(): Promise<void> {
    for (const name of OAK_HOMES) await this.#network.add(name, FILES.smallSystem, [FILES.gateway]);
    await Promise.all(OAK_HOMES.map((name, at) => this.#install(name, 21_050_001 + at)));
    const founder = this.home("oak-1");
    for (const name of OAK_HOMES)
      copyFileSync(this.home(name).path("root/enrolment.cbor"), founder.path(`srv/${name}.cbor`));
    await founder.sh(
      `cd /srv && edso admin genesis oak-?.cbor --out genesis.cbor --admin-keys admin ${TERMS}`,
    );
    await lowerProtocolVersion(founder.path("srv/genesis.cbor"), founder.path("srv/admin"), OLD_VERSION);
    const start = async (name: string) => {
      copyFileSync(founder.path("srv/genesis.cbor"), this.home(name).path("root/genesis.cbor"));
      await this.home(name).sh(
        `install --owner edso --mode 600 /root/genesis.cbor ${DATA}; systemctl start edso`,
      );
    };
    await Promise.all(OAK_HOMES.map(start));
  }

  /** Waits until the status of oak-1 meets a condition. */
  async until(what: string, holds: (status: StatusView) => boolean): Promise<void> {
    const status = () => this.home("oak-1").sh("edso status --json");
    await eventually(what, async () => holds(JSON.parse(await status())), WAIT);
  }

  /** Returns what a command prints on oak-1, in a terminal of 80 columns. */
  async screen(command: string): Promise<string> {
    const script = `script --quiet --return --command 'stty cols 80 rows 24; edso ${command}' /dev/null </dev/null`;
    const printed = stripVTControlCharacters(await this.home("oak-1").sh(script));
    return `oak-1$ sudo edso ${command}\n${printed.replaceAll("\r", "")}\n`;
  }

  async upgrade(): Promise<void> {
    await this.home("oak-1").sh(`edso admin upgrade --data ${DATA} --admin-keys /srv/admin --yes`);
    await this.until("the upgrade is scheduled", ({ rules }) => rules?.coming != null);
  }

  silenceMeter(name: string): void {
    this.#meters.get(name)?.server.swallow(true);
  }

  async fillDisk(name: string): Promise<void> {
    await this.home(name).sh(
      `fallocate --length $(($(df --output=avail -m ${DATA} | tail -n 1) - 30))M ${DATA}/video`,
    );
  }

  async putClockAhead(name: string, aheadMs: number): Promise<void> {
    const home = this.home(name);
    writeFileSync(
      home.path("etc/ahead.cjs"),
      `const { now } = Date;\nDate.now = () => now() + ${aheadMs};\n`,
    );
    mkdirSync(home.path("etc/systemd/system/edso.service.d"));
    const unit = "[Service]\nEnvironment=NODE_OPTIONS=--require=/etc/ahead.cjs\n";
    writeFileSync(home.path("etc/systemd/system/edso.service.d/ahead.conf"), unit);
    await home.sh("systemctl daemon-reload && systemctl restart edso");
  }

  async stop(): Promise<void> {
    await this.#network.stop();
    for (const { line, server } of this.#meters.values()) await server.stop().then(() => line.stop());
  }

  /** Each data directory is a small file system of its own, so that one of them can be filled. */
  async #install(name: string, serial: number): Promise<void> {
    const home = this.home(name);
    await home.sh(`mkdir ${DATA} && mount -t tmpfs -o size=400M,mode=700 none ${DATA}
      dpkg --unpack /root/${FILES.gateway}`);
    if (name === "oak-6") lowerNewestVersion(home);
    const address = `/ip4/${addressOf(name)}/tcp/4001`;
    const meter = `--line ${await this.#startMeter(name, serial)} --meter consumption:eastron-sdm630:1:${serial}`;
    await home.sh(`dpkg --configure edso && chown edso: ${DATA}
      ${AS_EDSO} init --name ${name} --street oak-road --data ${DATA} ${meter} --listen ${address} --address ${address}
      cp enrolment.cbor /root`);
  }

  async #startMeter(name: string, serial: number): Promise<string> {
    const initial = { importWh: 7_000_000n, exportWh: 0n };
    const line = await startSimulatedLine({
      settings: SETTINGS,
      thinkTimeMs: 0,
      hasWireTime: false,
      nowMs: systemNowMs,
      startedAtMs: systemNowMs(),
      startMinute: 0,
      timeLapse: 1,
      meters: [{ definition: eastronSdm630, unitId: 1, serial, curve: constantCurve(1_000), initial }],
    });
    const server = await startLineOverTcp(line.path, RIG_ADDRESS);
    this.#meters.set(name, { line, server });
    return server.path;
  }
}

function lowerNewestVersion(home: Container): void {
  const path = home.path("usr/lib/edso/edso.js.parts");
  const parts = readFileSync(path, "latin1").split(`NEWEST_PROTOCOL_VERSION=${NEWEST_PROTOCOL_VERSION}`);
  assert.is(parts.length, 2, "the newest protocol version must be defined once");
  writeFileSync(path, parts.join(`NEWEST_PROTOCOL_VERSION=${OLD_VERSION}`), "latin1");
}
