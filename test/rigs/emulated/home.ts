/** A household under test, with an SD card, a guest that boots from it, and the meters on its bus. */
import { setTimeout as pause } from "node:timers/promises";
import type { BootFiles } from "./bootFiles.ts";
import type { Card } from "./card.ts";
import { Guest } from "./guest.ts";
import { type Held, heldIn } from "./ledgerReadings.ts";
import { leadToGuest, type MeterLine, type Meters } from "./meterLine.ts";
import { portOf } from "./network.ts";
import { Shell, type SshKey } from "./shell.ts";

export type HomeParts = {
  readonly name: string;
  /** The index of its port on the bridge, from 0. */
  readonly number: number;
  readonly card: Card;
  readonly boot: BootFiles;
  readonly key: SshKey;
  readonly meters: () => Promise<Meters>;
  readonly monitorSocket: string;
  readonly shellPrelude?: string;
};

/** The user who may log in to a gateway. */
const USER = "installer";
/** Emulated boards are slow, especially when several run at once. */
const BOOT_LIMIT_MS = 600_000;
const ASK_EVERY_MS = 1_000;

/** Owns the guest and the bus. The SD card outlives both. */
export class Home {
  readonly parts: HomeParts;
  readonly address: string;
  readonly shell: Shell;
  #guest: Guest | null = null;
  #line: MeterLine | null = null;

  constructor(parts: HomeParts) {
    this.parts = parts;
    this.address = portOf(parts.number).address;
    this.shell = new Shell(this.address, USER, parts.key, parts.shellPrelude);
  }

  /** The running guest. @throws Error while the power is off */
  get guest(): Guest {
    if (this.#guest === null) throw new Error(`${this.parts.name} is switched off`);
    return this.#guest;
  }

  /** Switches the guest on. `more` extends the kernel's command line. */
  async start(more: { readonly append?: string } = {}): Promise<Guest> {
    const { boot, card, meters, monitorSocket, number } = this.parts;
    this.#line ??= await leadToGuest(await meters());
    const append = [boot.append, more.append ?? ""].join(" ").trim();
    const disk = card.path;
    const port = portOf(number);
    const linePort = this.#line.port;
    const machine = { boot: { ...boot, append }, disk, port, linePort, monitorSocket };
    this.#guest = new Guest(machine, `${card.path}.console`);
    // If qemu cannot start, this fails at once with its message.
    await this.#guest.console.says(/Linux/, BOOT_LIMIT_MS);
    return this.#guest;
  }

  /** Waits until the SSH key can log in. */
  opens(): Promise<void> {
    return this.shell.opens(BOOT_LIMIT_MS);
  }

  /** Waits until the web UI answers. */
  async showsPage(): Promise<void> {
    const signal = AbortSignal.timeout(BOOT_LIMIT_MS);
    while (!signal.aborted) {
      const answer = await fetch(`http://${this.address}/`, { signal }).catch(() => null);
      if (answer?.ok === true) return;
      await pause(ASK_EVERY_MS);
    }
    throw new Error(`the page of ${this.parts.name} does not answer`);
  }

  /** Runs an `edso` command and returns its output. */
  edso(words: string): Promise<string> {
    return this.shell.run(`sudo -u edso edso ${words}`);
  }

  /** Returns the ledger's contents. It stops the agent first, because a busy emulated agent answers too late. */
  async held(): Promise<Held> {
    await this.shell.run("sudo systemctl stop edso");
    return heldIn(await this.edso("ledger export"));
  }

  /** Shuts the guest down cleanly. */
  async shutDown(): Promise<void> {
    await this.shell.hangUp();
    await this.#guest?.shutDown();
    this.#guest = null;
  }

  /** Cuts the power. */
  async cut(): Promise<void> {
    await this.#guest?.cut();
    await this.shell.hangUp();
    this.#guest = null;
  }

  /** Stops the guest and the bus, and leaves the SD card as it is. */
  async end(): Promise<void> {
    await this.cut();
    await this.#line?.stop();
    this.#line = null;
  }
}
