/** Founds a street in memory. The neighbours have setup codes, and there are no network, files or keys. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { FoundingError } from "../../../agent/app/founding/foundingError.ts";
import { readOwnEnrolment } from "../../../agent/config/stored/ownEnrolment.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { readShortCode } from "../../../agent/core/membership/shortCode.ts";
import type { Founding, FoundingState, Neighbour } from "../../../agent/ports/founding.ts";
import { testMember } from "../market/marketCases.ts";

/** A neighbour and the setup code that its web UI shows. */
export type FakeHome = Neighbour & { readonly code: string };

export class FakeFounding implements Founding {
  /** A test may set this state. A new gateway changes to waiting as soon as its household is set up. */
  place: FoundingState = { kind: "new" };
  homes: readonly FakeHome[] = [];
  /** The interval with which the street was created, if its terms named one. */
  intervalSeconds: number | undefined;
  readonly #dataDirectory: string;

  constructor(dataDirectory: string) {
    this.#dataDirectory = dataDirectory;
  }

  /** Puts the gateway into a street, as the sheet of a first password requires. */
  join(): void {
    const own = { name: "haus1", member: testMember(1), code: "3RWD-8HTN" };
    this.place = { kind: "member", ...own, microgridId: "street", members: [] };
  }

  async own(): Promise<FoundingState> {
    const isMade = this.place.kind === "new" && existsSync(join(this.#dataDirectory, "edso.yaml"));
    const enrolled = isMade ? await readOwnEnrolment(this.#dataDirectory) : null;
    if (enrolled !== null) {
      const { name } = enrolled.body;
      this.place = { kind: "waiting", name, member: enrolledMember(enrolled.body), code: "K7QM-2X9F" };
    }
    return this.place;
  }

  async neighbours(): Promise<readonly Neighbour[]> {
    return this.homes.map(({ code: _, ...neighbour }) => neighbour);
  }

  async confirm(name: string, typed: string, _microgridId: string): Promise<Neighbour> {
    const home = this.homes.find((each) => each.name === name);
    if (home === undefined)
      throw new FoundingError("FOUNDING_NOT_FOUND", `there is no ${name}`, "wait for it");
    const code = readShortCode(typed);
    if (code === null)
      throw new FoundingError("FOUNDING_CODE_MALFORMED", `${typed} is no code`, "type it again");
    if (code !== readShortCode(home.code))
      throw new FoundingError("FOUNDING_CODE_WRONG", "it is another one", "look at its page");
    return this.#change(home, { isConfirmed: true });
  }

  async createStreet(
    ...[terms, passphrase, keep]: Parameters<Founding["createStreet"]>
  ): ReturnType<Founding["createStreet"]> {
    const { place } = this;
    if (place.kind !== "waiting")
      throw new FoundingError("FOUNDING_IN_STREET", "it is not waiting", "look at it");
    const confirmed = this.homes.filter(({ isConfirmed }) => isConfirmed);
    if (confirmed.length === 0 && terms.mayBeAlone !== true)
      throw new FoundingError("FOUNDING_ALONE", "nobody is confirmed", "confirm one");
    const members = [place.name, ...confirmed.map(({ name }) => name)];
    this.intervalSeconds = terms.intervalSeconds;
    const sealedAdminKey = new TextEncoder().encode(`sealed with ${passphrase}`);
    await keep?.(sealedAdminKey);
    const { name, member } = place;
    this.place = { kind: "member", name, member, microgridId: terms.microgridId, members, code: "3RWD-8HTN" };
    for (const home of confirmed) this.#change(home, { hasGenesis: true });
    return { microgridId: terms.microgridId, members, sealedAdminKey };
  }

  async admit(name: string, code: string): Promise<Neighbour> {
    return this.confirm(name, code, "");
  }

  async forget(): Promise<void> {
    const { place } = this;
    if (place.kind === "confirmed")
      this.place = { kind: "waiting", name: place.name, member: place.member, code: place.code };
    for (const home of this.homes) this.#change(home, { isConfirmed: false });
  }

  #change(home: FakeHome, part: Partial<Neighbour>): Neighbour {
    const changed = { ...home, ...part };
    this.homes = this.homes.map((each) => (each.member === home.member ? changed : each));
    const { code: _, ...neighbour } = changed;
    return neighbour;
  }
}

/** Returns a neighbour with that setup code, which has been found but not yet confirmed. */
export function fakeHome(name: string, code: string): FakeHome {
  return { name, member: `meter1${name}` as MemberId, isConfirmed: false, hasGenesis: null, code };
}
