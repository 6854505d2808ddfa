/** A household under test: a card, a guest that starts from it, and the meters on its line. */
import { setTimeout as pause } from "node:timers/promises";
import type { BootFiles } from "./bootFiles.ts";
import type { Card } from "./card.ts";
import { Guest } from "./guest.ts";
import { type Held, heldIn } from "./ledgerReadings.ts";
import { leadToGuest, type MeterLine, type Meters } from "./meterLine.ts";
import { portOf } from "./network.ts";
import type { Disk } from "./qemuArguments.ts";
import { Shell, type SshKey } from "./shell.ts";

/** What it is made of. */
export type HomeParts = {
  readonly name: string;
  /** Its place on the bridge, from 0. */
  readonly number: number;
  readonly card: Card;
  readonly boot: BootFiles;
  readonly key: SshKey;
  readonly meters: () => Promise<Meters>;
  readonly monitorSocket: string;
};

/** Who may log in on a gateway. */
const USER = "installer";
/** Emulated boards are slow, and slower beside others. */
const BOOT_LIMIT_MS = 600_000;
const ASK_EVERY_MS = 1_000;

/** Owns guest and line; the card outlives both. */
export class Home {
  readonly parts: HomeParts;
  readonly address: string;
  readonly shell: Shell;
  #guest: Guest | null = null;
  #line: MeterLine | null = null;

  /** @param parts of the household */
  constructor(parts: HomeParts) {
    this.parts = parts;
    this.address = portOf(parts.number).address;
    this.shell = new Shell(this.address, USER, parts.key);
  }

  /** The guest. @throws Error while the power is off */
  get guest(): Guest {
    if (this.#guest === null) throw new Error(`${this.parts.name} is switched off`);
    return this.#guest;
  }

  /** Switches it on. @param more changes of the kernel's command line or the disk */
  async start(more: { readonly append?: string; readonly disk?: Disk } = {}): Promise<Guest> {
    const { boot, card, meters, monitorSocket, number } = this.parts;
    this.#line ??= await leadToGuest(await meters());
    const append = [boot.append, more.append ?? ""].join(" ").trim();
    const disk = more.disk ?? { kind: "file", path: card.path };
    const port = portOf(number);
    const linePort = this.#line.port;
    const machine = { boot: { ...boot, append }, disk, port, linePort, monitorSocket };
    this.#guest = new Guest(machine, `${card.path}.console`);
    // A qemu that cannot start says why here, and is not waited for.
    await this.#guest.console.says(/Linux/, BOOT_LIMIT_MS);
    return this.#guest;
  }

  /** Waits until it lets the key in. */
  opens(): Promise<void> {
    return this.shell.opens(BOOT_LIMIT_MS);
  }

  /** Waits until its page answers. */
  async showsPage(): Promise<void> {
    const signal = AbortSignal.timeout(BOOT_LIMIT_MS);
    while (!signal.aborted) {
      const answer = await fetch(`http://${this.address}/`, { signal }).catch(() => null);
      if (answer?.ok === true) return;
      await pause(ASK_EVERY_MS);
    }
    throw new Error(`the page of ${this.parts.name} does not answer`);
  }

  /** @param words of an `edso` command @returns what it printed */
  edso(words: string): Promise<string> {
    return this.shell.run(`sudo -u edso edso ${words}`);
  }

  /** @returns all that its ledger holds, read with the agent stopped: a busy emulated one answers too late */
  async held(): Promise<Held> {
    await this.shell.run("sudo systemctl stop edso");
    return heldIn(await this.edso("ledger export"));
  }

  /** Switches it off in order. */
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

  /** Ends everything; the card stays as it is. */
  async end(): Promise<void> {
    await this.cut();
    await this.#line?.stop();
    this.#line = null;
  }
}
