/**
 * The server side of the setup wizard. Each action checks the gateway's current state first, so requests can
 * arrive in any order and from several devices.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { AppError } from "../app/failures/appError.ts";
import { Turns } from "../base/turns.ts";
import { CONFIG_FILE_NAME } from "../config/settings/configPath.ts";
import {
  keepOwnDisplayName,
  keepStreetName,
  readDisplayNames,
  readOwnDisplayName,
  readStreetName,
} from "../config/stored/displayNameFiles.ts";
import type { NewGateway } from "../config/stored/newGateway.ts";
import { keepRecordConsent } from "../config/stored/recordConsentFiles.ts";
import { fromHex, toHex } from "../core/bytes.ts";
import type { DisplayNames } from "../core/membership/displayName.ts";
import { INVITATION_DAYS } from "../core/membership/invitationCode.ts";
import { suggestedHome } from "../core/membership/label.ts";
import type { RecordConsent } from "../core/membership/recordOffer.ts";
import { encryptPassphrase, PASSPHRASE_SECRET_BYTES } from "../core/membership/sealedPassphrase.ts";
import type { NewStreet } from "../ports/founding.ts";
import type { Secrets } from "./access/secrets.ts";
import { chosenRecordTerms } from "./chosenRecordTerms.ts";
import { makeHousehold, wantedHousehold } from "./household.ts";
import { typedMeterKey } from "./meterKeys.ts";
import { MeterScanner } from "./meterScanner.ts";
import { PageError } from "./pageError.ts";
import type { PageModules } from "./pageModules.ts";
import type { PageState, SealedInvitation, Sweep } from "./pageState.ts";
import type { PageStore } from "./pageStore.ts";
import { planFirstPrices, previewFirstPrices } from "./prices/planPrices.ts";
import type { PricePreview } from "./prices/priceViews.ts";
import type {
  CreateStreetRequest,
  DetailsRequest,
  HouseholdRequest,
  InviteRequest,
  TermsRequest,
} from "./requestSchemas.ts";

const VALID_SECONDS = INVITATION_DAYS.usual * 86_400;

/**
 * Runs the setup actions. It holds only the meter scan and its result in memory; all other state is stored on the gateway.
 */
export class SetupActions {
  readonly #modules: PageModules;
  readonly #memory: PageStore;
  readonly #bench: MeterScanner;
  readonly #secrets: Secrets;
  /** Runs state-changing actions one at a time. */
  readonly #turns = new Turns();
  /** Phones ask for the state every second, and planning prices is too slow for that on a small board. */
  readonly #previews = new WeakMap<TermsRequest, PricePreview | null>();
  /** The household that this process has saved last, so that a new name needs no new scan. */
  #saved: NewGateway | null = null;

  constructor(modules: PageModules, memory: PageStore, secrets: Secrets) {
    this.#secrets = secrets;
    this.#modules = modules;
    this.#memory = memory;
    this.#bench = new MeterScanner(modules.bench, modules.logger);
  }

  async state(): Promise<PageState> {
    const { founding, hostname, bench, agentState, household, clock, openPort } = this.#modules;
    const place = await founding.own();
    const isMember = place.kind === "member";
    const streetId = isMember ? place.microgridId : this.#memory.terms?.microgridId;
    return {
      hostname,
      place,
      clock: { nowMs: clock.nowMs(), isSet: await clock.isSet() },
      displayNames: this.#displayNames(place),
      streetName: streetId === undefined ? null : readStreetName(this.#modules.dataDirectory, streetId),
      mayOpenPort: place.kind === "waiting" && openPort.get(),
      ports: isMember ? [] : await bench.ports(),
      scan: this.#bench.scan,
      meters: isMember || this.#bench.scan.kind === "idle" ? [] : this.#bench.watch(),
      devices:
        !isMember && (place.kind === "new" || this.#bench.scan.kind !== "idle") ? this.#bench.devices() : [],
      terms: this.#memory.terms,
      firstPrices: isMember ? null : this.#previewOf(this.#memory.terms),
      neighbours: place.kind === "new" ? [] : await founding.neighbours(),
      hasUnsavedKey: isMember && (await this.#memory.sealedKey()) !== null,
      agent: isMember ? await agentState() : null,
      ownerCode: isMember ? await household.files.firstCode().catch(() => null) : null,
      wordKey: this.#secrets.publicKey,
    };
  }

  /**
   * Starts a scan for meters.
   *
   * @param port a port that is not listed, such as the address of a network meter; all serial ports are
   *   scanned without it
   */
  search(sweep: Sweep, port: string | undefined): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("new", "waiting");
      if (port === undefined) this.#bench.search(await this.#modules.bench.ports(), sweep);
      else this.#bench.searchAt(port, sweep);
    });
  }

  /** Tries the keys of a meter that the scan has found. They are stored when the household is saved. */
  tryMeterKey(id: string, keys: string): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("new", "waiting");
      this.#bench.tryKey(id, typedMeterKey(keys));
    });
  }

  /** Tries the password or token of a device on the network. It is stored when the household is saved. */
  logInToDevice(id: string, secret: string): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("new", "waiting");
      this.#bench.logIn(id, secret);
    });
  }

  stopSearch(): Promise<void> {
    return this.#bench.stop();
  }

  /**
   * Saves the household. It can be replaced until it joins a street, in case the installer mixed up the
   * meters.
   */
  make(asked: HouseholdRequest): Promise<void> {
    return this.#turns.take(async () => {
      const { kind } = await this.#expect("new", "waiting");
      const wanted = wantedHousehold(asked, this.#bench);
      await makeHousehold(wanted, this.#modules, kind === "new" ? "finish" : "replace");
      this.#saved = wanted;
      if (asked.displayName !== undefined) await this.#keepDisplayName(asked.displayName);
      // The meters stay listed after a failure, so that the installer can read the error and correct it.
      await this.#bench.forget();
      this.#modules.logger.info("page.household.made", { meters: asked.meters.length });
    });
  }

  /**
   * Gives a waiting home another member name, such as that of its invitation. A display name that only repeated the
   * host name is dropped.
   *
   * @throws PageError `PAGE_METERS_CHANGED` if the household must be saved again instead, as after a restart
   */
  rename(name: string): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("waiting");
      if (this.#saved === null) throw new PageError("PAGE_METERS_CHANGED");

      const { dataDirectory, hostname, openPort } = this.#modules;
      const typed = readOwnDisplayName(dataDirectory) || this.#saved.name;
      await makeHousehold({ ...this.#saved, name, openPort: openPort.get() }, this.#modules, "replace");
      await this.#keepDisplayName(typed === suggestedHome(hostname) || typed === name ? "" : typed);
    });
  }

  /** Saves the display name and the installer's contact details of a home in a street. */
  describe({ displayName, contact }: DetailsRequest): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("member");
      await this.#keepDisplayName(displayName);
      await this.#memory.keepContact(contact);
    });
  }

  /** Changes whether the gateway may open a port. The agent reads the setting when it first starts. */
  allowPort(isAllowed: boolean): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("waiting");
      await this.#modules.openPort.set(isAllowed);
    });
  }

  /** Stops waiting for the gateway that has added this home, so that the home can join another way. */
  leave(): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("confirmed");
      await this.#modules.founding.forget();
    });
  }

  /** Accepts the terms for records that the screen showed. A street with wider terms has to ask again. */
  acceptTerms(shown: RecordConsent): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("waiting", "confirmed");
      await keepRecordConsent(this.#modules.dataDirectory, shown);
    });
  }

  /**
   * Saves or clears the new street's settings. Homes are added for a particular street name, so changing the
   * name removes them.
   *
   * @throws PageError `PAGE_PRICES_INVALID`, `PAGE_REGULATOR_INVALID`, before anything is changed
   */
  decide(terms: TermsRequest | null, displayName?: string): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("waiting");
      if (terms !== null) chosenRecordTerms(terms);
      this.#previewOf(terms);
      const { terms: before } = this.#memory;
      if (before !== null && before.microgridId !== terms?.microgridId) await this.#modules.founding.forget();
      if (displayName !== undefined) await this.#keepDisplayName(displayName, keepStreetName);
      await this.#memory.decide(terms);
    });
  }

  confirm(name: string, code: string): Promise<void> {
    return this.#turns.take(async () => {
      const { microgridId } = await this.#terms();
      await this.#modules.founding.confirm(name, code, microgridId);
    });
  }

  /**
   * Creates the street and its admin key. Nothing is signed if another device has changed what the browser's summary
   * showed.
   *
   * @param passphrase for the new key
   */
  begin(passphrase: string, asked: CreateStreetRequest): Promise<void> {
    const { mayBeAlone = false, isAutomatic, shown } = asked;
    const spareKey = asked.spareKey === undefined ? undefined : fromHex(asked.spareKey);
    return this.#turns.take(async () => {
      const { founding } = this.#modules;
      const terms = await this.#terms();
      const homes = (await founding.neighbours()).filter((home) => home.isConfirmed).map(({ name }) => name);
      if (shown !== undefined && !isDeepStrictEqual(shown, { terms, homes }))
        throw new PageError("PAGE_NOT_NOW", { place: "changed" });

      // The agent starts as soon as the street exists, and reads the setting then.
      if (isAutomatic !== undefined) await this.#modules.setAutomatic(isAutomatic);

      const { tariff, keepDays, records: _, ...street } = terms;
      const firstPolicy =
        tariff &&
        ((planned: NewStreet) => ({
          ...planFirstPrices(tariff, planned).policy,
          ...(keepDays && { keepDays }),
        }));
      const keep = (sealed: Uint8Array) => this.#memory.keepSealedKey(sealed);
      await founding.createStreet(
        { ...street, ...chosenRecordTerms(terms), mayBeAlone, firstPolicy, spareKey, isTreasurer: true },
        passphrase,
        keep,
      );
    });
  }

  /**
   * Adds a home to the existing street.
   *
   * @param sealedKey the admin key file
   */
  admit(name: string, code: string, sealedKey: Uint8Array, passphrase: string): Promise<void> {
    return this.#turns.take(async () => {
      await this.#expect("member");
      await this.#modules.founding.admit(name, code, sealedKey, passphrase, true);
    });
  }

  /**
   * Creates an invitation. The code is returned encrypted, because an eavesdropper could combine it with this
   * gateway's SD card to recover the admin key.
   */
  invite(
    { name, addresses, phoneKey }: InviteRequest,
    sealedKey: Uint8Array,
    passphrase: string,
  ): Promise<SealedInvitation> {
    return this.#turns.take(async () => {
      await this.#expect("member");
      const order = { name, addresses, validSeconds: VALID_SECONDS };
      const { code, validUntil } = await this.#modules.invitations.invite(order, sealedKey, passphrase);
      const sealedCode = toHex(
        encryptPassphrase(code, fromHex(phoneKey), randomBytes(PASSPHRASE_SECRET_BYTES)),
      );
      return { name, validUntil, sealedCode };
    });
  }

  /**
   * Joins a street by invitation.
   *
   * @param addresses addresses to connect to instead of those in the invitation
   * @param isAutomatic true if the household has agreed to turn on automatic connections
   */
  join(code: string, addresses: readonly string[], isAutomatic: boolean): Promise<void> {
    return this.#turns.take(async () => {
      if (!(await this.#modules.agentState())?.admission) await this.#expect("waiting");
      await this.#modules.invitations.join(code, addresses, isAutomatic);
    });
  }

  sealedKey(): Promise<Uint8Array | null> {
    return this.#memory.sealedKey();
  }

  forgetSealedKey(saved: Uint8Array): Promise<void> {
    return this.#memory.forgetSealedKey(saved);
  }

  /**
   * Returns true while other gateways depend on this web server, either to discover this gateway or to
   * receive the genesis.
   */
  async isNeeded(): Promise<boolean> {
    const { founding, outstanding } = this.#modules;
    return (await founding.own()).kind !== "member" || (await outstanding()) > 0;
  }

  async close(): Promise<void> {
    await this.#bench.stop();
    await this.#turns.ended();
  }

  /**
   * Runs an action with a decrypted secret, after all earlier actions. Only one key file is therefore decrypted
   * at a time, and no two of the GridAdmin's transactions get the same sequence number.
   */
  withSecret<Result>(sealed: string, act: (secret: string) => Promise<Result>): Promise<Result> {
    return this.#turns.take(async () => act(this.#secrets.open(sealed)));
  }

  /** Runs an action after all earlier ones, for the same reasons as {@link withSecret}. */
  inTurn<Result>(act: () => Promise<Result>): Promise<Result> {
    return this.#turns.take(act);
  }

  /** @throws AppError `RESTORE_NOT_EMPTY` unless a backup may replace what this gateway has */
  async expectReplaceable(): Promise<void> {
    const { founding, recovery, dataDirectory } = this.#modules;
    const { kind } = await founding.own();
    const file = recovery.configFile();
    const isElsewhere = file !== null && resolve(file) !== resolve(dataDirectory, CONFIG_FILE_NAME);
    // A member without its enrolment file or without its genesis does not count as one above.
    const hasJoined = ["genesis.cbor", "ledger"].some((name) => existsSync(resolve(dataDirectory, name)));
    if (isElsewhere || hasJoined || kind === "member" || kind === "confirmed")
      throw new AppError("RESTORE_NOT_EMPTY", { why: "this gateway is already set up" });
  }

  /** Installs a restored gateway. The scan releases the serial ports first, because the agent starts at once. */
  replaceGateway(install: () => Promise<void>): Promise<void> {
    return this.#turns.take(async () => {
      await this.expectReplaceable();
      await this.#bench.forget();
      await this.#memory.decide(null);
      await install();
    });
  }

  #displayNames(place: PageState["place"]): DisplayNames {
    const { dataDirectory } = this.#modules;
    const own = readOwnDisplayName(dataDirectory);
    return {
      ...readDisplayNames(dataDirectory),
      ...(place.kind !== "new" && own !== null && { [place.name]: own }),
    };
  }

  async #keepDisplayName(displayName: string, keep = keepOwnDisplayName): Promise<void> {
    const { dataDirectory } = this.#modules;
    await keep(dataDirectory, displayName).catch((cause: unknown) => {
      throw new PageError("PAGE_MEMORY_UNWRITABLE", { path: dataDirectory }, cause);
    });
  }

  #previewOf(terms: TermsRequest | null): PricePreview | null {
    if (terms === null) return null;
    if (!this.#previews.has(terms))
      this.#previews.set(terms, previewFirstPrices(terms, this.#modules.clock.nowMs()));
    return this.#previews.get(terms) ?? null;
  }

  async #terms(): Promise<TermsRequest> {
    await this.#expect("waiting");
    const { terms } = this.#memory;
    if (terms === null) throw new PageError("PAGE_NOT_NOW", { place: "undecided" });
    return terms;
  }

  async #expect(...kinds: readonly PageState["place"]["kind"][]): Promise<PageState["place"]> {
    const place = await this.#modules.founding.own();
    if (kinds.includes(place.kind)) return place;
    throw new PageError("PAGE_NOT_NOW", { place: place.kind });
  }
}
