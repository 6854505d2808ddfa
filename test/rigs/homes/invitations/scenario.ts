/** Performs the installer's actions in each home, and reports the result and duration of each. */

import { deepEqual, equal, ok } from "node:assert/strict";
import { existsSync } from "node:fs";
import { readdir, rm, writeFile } from "node:fs/promises";
import { submitJoinRequest } from "../../../../agent/app/founding/invitations/joinRequest.ts";
import { invitationOf } from "../../../../agent/app/founding/invitations/joinStreet.ts";
import { showInvitation } from "../../../../agent/core/membership/invitationCode.ts";
import { liveClock } from "../../../support/liveClock.ts";
import type { Ended, Site } from "./site.ts";
import { takeOver } from "./takeOver.ts";

export const WAYS = ["door", "relay"] as const;
export type Way = (typeof WAYS)[number];

const INTERVAL_SECONDS = "5";
const JOINING = [2, 3, 4];
const REFUSED_HOME = 5;

/** The run of one street. It stops at the first failed check. */
export class InvitationRun {
  readonly #site: Site;
  readonly #way: Way;
  readonly #key: readonly string[];
  readonly #codes = new Map<number, string>();
  readonly #checks: boolean[] = [];

  constructor(site: Site, way: Way) {
    this.#site = site;
    this.#way = way;
    this.#key = ["--admin-key", site.path("key"), "--passphrase-file", site.path("passphrase")];
  }

  /** Runs the steps, or only those up to the first join, and returns whether each check passed. */
  async run(isFirstOnly: boolean): Promise<readonly boolean[]> {
    const site = this.#site;
    try {
      await this.#begin();
      await this.#invite(1, 2);
      if (!isFirstOnly) await this.#invite(1, REFUSED_HOME, "--valid", "1s");
      await this.#join(2);
      if (isFirstOnly) return this.#checks;
      await this.#step("2 homes vote, and a block lacks no reading", () => this.#settles([1, 2]));
      // With a relay, any member can invite, including one that the genesis does not name.
      const inviter = this.#way === "relay" ? 2 : 1;
      await this.#step("a successor takes over as GridAdmin", () => takeOver(site, inviter));
      await this.#invite(1, 3);
      await this.#invite(inviter, 4);
      await rm(site.path("key"));
      await this.#join(3);
      await this.#joinAsCard(4);
      await this.#step("4 homes vote, and a block lacks no reading", () => this.#settles([1, ...JOINING]));
      await this.#refusals();
      await this.#withoutFounder();
    } catch (error) {
      console.error(error);
      this.#checks.push(false);
    }
    return this.#checks;
  }

  async #begin(): Promise<void> {
    const site = this.#site;
    const flags = this.#way === "door" ? ["--open-port"] : [];
    const terms = ["--street", "lindenweg", "--mode", "grid-tied", "--interval-seconds", INTERVAL_SECONDS];
    await writeFile(site.path("passphrase"), "kettle orbit velvet sandal\n", { mode: 0o600 });
    await this.#action(["home1: init", ...flags].join(" "), () => site.setUp(1, ...flags));
    await this.#action("home1: street create --alone", () =>
      site.edso(1, "street", "create", "--alone", ...terms, ...this.#key),
    );
    if (this.#way === "relay") await this.#step("relay: started, and named in home1", () => site.addRelay());
    await this.#start(1);
  }

  async #invite(at: number, home: number, ...flags: readonly string[]): Promise<void> {
    const args = ["street", "invite", `home${home}`, ...flags];
    const files = ["--out", this.#site.path(`${home}.txt`), ...this.#key];
    const { code = "" } = await this.#action(`home${at}: ${args.join(" ")}`, () =>
      this.#site.edso(at, ...args, ...files),
    );
    this.#codes.set(home, code);
  }

  async #join(home: number): Promise<void> {
    const site = this.#site;
    const code = this.#codes.get(home) ?? "";
    const given = home === 3 ? ["--file", site.path("3.txt")] : code.toLowerCase().split("-");
    const how = home === 3 ? "--file FILE" : `CODE (${given.join("").length} characters)`;
    await this.#action(`home${home}: init`, () => site.setUp(home));
    const { through } = await this.#action(`home${home}: street join ${how}`, () =>
      site.edso(home, "street", "join", ...given),
    );
    equal(through, this.#way);
    await this.#start(home);
  }

  /** The rig acts as the setup wizard, which stores the code, and as systemd, which then runs the command. */
  async #joinAsCard(home: number): Promise<void> {
    const site = this.#site;
    await this.#action(`home${home}: init`, () => site.setUp(home));
    await Promise.all([
      submitJoinRequest(site.path(home), this.#codes.get(home) ?? "", [], liveClock),
      this.#action(`home${home}: street join --from-page`, async () => {
        await site.until(async () => existsSync(site.path(home, "founding", "join-asked")));
        return site.edso(home, "street", "join", "--from-page");
      }),
    ]);
    await this.#start(home);
  }

  async #refusals(): Promise<void> {
    const site = this.#site;
    await site.setUp(REFUSED_HOME);
    const expired = this.#codes.get(REFUSED_HOME) ?? "";
    const said = invitationOf(expired);
    const prolonged = showInvitation({ ...said, untilSeconds: said.untilSeconds + 86_400 });
    await this.#refused("used twice", this.#codes.get(2) ?? "", "INVITATION_USED", 77);
    await this.#refused("expired", expired, "INVITATION_EXPIRED", 77);
    await this.#refused("altered to hold a day longer", prolonged, "INVITATION_UNKNOWN", 77);
    await this.#refused("mistyped", `Z${expired.slice(1)}`, "INVITATION_MISTYPED", 64);
    await this.#step("no gateway has a half of the GridAdmin's key left", async () => {
      const files = await readdir(site.path(), { recursive: true });
      ok(files.some((name) => name.endsWith(".admitted")));
      deepEqual(
        files.filter((name) => name.endsWith(".half")),
        [],
      );
    });
  }

  async #withoutFounder(): Promise<void> {
    const site = this.#site;
    await site.process(1).stop();
    await this.#refused("inviter off", this.#codes.get(3) ?? "", "INVITATION_UNREACHABLE", 69);
    if (this.#way === "door") {
      site.process(1).start();
      return this.#step("home1 is back: 4 homes agree", () => this.#settles([1, ...JOINING]));
    }
    await site.process("internet").stop();
    site.process("internet").start();
    await this.#step("relay restarted, home1 still off: the 3 invited homes agree", () =>
      this.#settles(JOINING, 1),
    );
  }

  /** Waits for a new block that all these homes have, with readings of all but `missing`. */
  async #settles(homes: readonly number[], missing = 0): Promise<void> {
    const site = this.#site;
    const statuses = () => Promise.all(homes.map((home) => site.status(home)));
    await site.until(async () =>
      (await statuses()).every((status) => status?.voters.total === homes.length + missing),
    );
    const before = Math.max(...(await statuses()).map((status) => status?.ledger.height ?? 0));
    await site.until(async () => {
      const logs = await Promise.all(homes.map((home) => site.log(home)));
      const blocks = logs[0]?.match(/^.*"block\.committed".*\n/gm)?.map((line) => JSON.parse(line)) ?? [];
      return blocks.some(
        (block) =>
          block.height > before && block.missing === missing && logs.every((log) => log.includes(block.head)),
      );
    });
  }

  #start(home: number): Promise<void> {
    this.#site.process(home).start();
    return this.#step(`home${home}: start`, () =>
      this.#site.until(async () => (await this.#site.status(home)) !== null),
    );
  }

  #refused(what: string, invitation: string, code: string, exitCode: number): Promise<void> {
    return this.#step(`${what}: ${code}, exit ${exitCode}`, async () => {
      const { exit, told } = await this.#site.edso(REFUSED_HOME, "street", "join", invitation);
      deepEqual([told.code, exit], [code, exitCode]);
      ok(!existsSync(this.#site.path(REFUSED_HOME, "genesis.cbor")));
    });
  }

  #action(what: string, command: () => Promise<Ended>): Promise<Ended["told"]> {
    return this.#step(what, async () => {
      const { exit, told } = await command();
      equal(exit, 0, JSON.stringify(told));
      return told;
    });
  }

  async #step<Result>(what: string, act: () => Promise<Result>): Promise<Result> {
    const startedMs = performance.now();
    const result = await act().catch((cause: unknown) => {
      throw new Error(what, { cause });
    });
    console.log(`${((performance.now() - startedMs) / 1000).toFixed(1).padStart(7)} s  ${what}`);
    this.#checks.push(true);
    return result;
  }
}
