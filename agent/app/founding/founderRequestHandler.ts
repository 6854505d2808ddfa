/**
 * Handles requests from a founding gateway that wants to add this gateway to a street. Only a client that has
 * proved that it knows the setup code learns more than the name of the home, or can change anything.
 */

import { readFile } from "node:fs/promises";
import { Turns } from "../../base/turns.ts";
import { ownClaimCode } from "../../config/stored/claimCodeFile.ts";
import { forgetOfferedTerms, keepOfferedTerms } from "../../config/stored/recordConsentFiles.ts";
import { equalBytes } from "../../core/bytes.ts";
import { decode, encode } from "../../core/codec.ts";
import { SCALAR_RANDOM_BYTES } from "../../core/membership/cpace.ts";
import { cborEnrolment } from "../../core/membership/enrolment.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import {
  afterWrongCode,
  beginRun,
  keysOf,
  lockoutSeconds,
  MAX_FOUNDER_BYTES,
  NO_LOCKOUT,
  type NoteKind,
  openNote,
  type PairingKeys,
  type PairingLockout,
  readFounder,
  readHello,
  readNote,
  writeNote,
} from "../../core/membership/pairing.ts";
import { recordOfferDecoder } from "../../core/membership/recordOffer.ts";
import { SHORT_CODE_BYTES } from "../../core/membership/shortCode.ts";
import { createDurably } from "../../files/durableFile.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import { makeGatewayOwn } from "../access/makeGatewayOwn.ts";
import { keepOwnFounder, readHomes, readOwnFounder } from "./foundingFiles.ts";
import { isLocalAddress } from "./localAddress.ts";
import { genesisPath, householdOf, isInStreet, type OwnGateway } from "./ownGateway.ts";
import { renewEnrolment } from "./renewEnrolment.ts";
import { nameResponse } from "./waitingName.ts";
import {
  encodeRefusal,
  MAX_CARRIED_GENESIS_BYTES,
  REFUSED_STATUS,
  STREET_PATH,
  type StreetRefusal,
} from "./wire.ts";

/** The response that the web server sends, as `application/cbor`. */
export type StreetResponse = { readonly status: number; readonly body: Uint8Array };

/** The dependencies of {@link FounderRequestHandler}. */
export type FounderRequestOptions = {
  readonly gateway: OwnGateway;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
  /** Decides which hosts get a response. By default, only hosts on the LAN do. */
  readonly mayReach?: (host: string) => boolean;
};

/** A pairing run that is waiting for the proof of the setup code. */
type Run = { readonly keys: PairingKeys; readonly untilMs: number };

/**
 * The maximum number of concurrent pairing runs. Each run costs this gateway CPU time and gives an attacker
 * one guess.
 */
const MAX_RUNS = 8;
const RUN_MS = 30_000;
const MAX_OFFER_BYTES = 64;
const NOTHING = new Uint8Array();

/** The reason for refusing a request. It is thrown and caught only within this file. */
class Refused {
  readonly refusal: StreetRefusal;
  readonly seconds: number;

  constructor(refusal: StreetRefusal, seconds = 0) {
    this.refusal = refusal;
    this.seconds = seconds;
  }
}

/**
 * Handles the requests of founding gateways. Open pairing runs and the lockout state are kept in memory, and
 * everything else is on disk.
 */
export class FounderRequestHandler {
  readonly #options: FounderRequestOptions;
  readonly #runs = new Map<string, Run>();
  #lockout: PairingLockout = NO_LOCKOUT;
  /** Serialises the requests, because they all read and write the same files. */
  readonly #turns = new Turns();

  constructor(options: FounderRequestOptions) {
    this.#options = options;
  }

  /**
   * Handles one HTTP request. Invalid input results in an error status, never in an exception.
   *
   * @param path the URL path without the query string
   * @param body at most `MAX_STREET_REQUEST_BYTES` long
   * @param remote the client's IP address
   */
  handle(method: string, path: string, body: Uint8Array, remote: string): Promise<StreetResponse> {
    return this.#turns.take(() => this.#answer(method, path, body, remote));
  }

  async #answer(method: string, path: string, body: Uint8Array, remote: string): Promise<StreetResponse> {
    const { mayReach = isLocalAddress, logger } = this.#options;
    const question = method === "POST" && path.startsWith(STREET_PATH) ? path.slice(STREET_PATH.length) : "";
    try {
      if (!mayReach(remote)) throw new Refused("STRANGER");
      switch (question) {
        case "name":
          return answer(await this.#name(body));
        case "hello":
          return answer(await this.#hello(body));
        case "code":
          return answer(await this.#code(body));
        case "renew":
          return answer(await this.#renew(body));
        case "terms":
          return answer(await this.#terms(body));
        case "genesis":
          return answer(await this.#genesis(body));
        default:
          return { status: 404, body: NOTHING };
      }
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      const { refusal, seconds } = error;
      logger.info("founding.refused", { question, refusal, remote });
      return { status: REFUSED_STATUS, body: encodeRefusal(refusal, seconds) };
    }
  }

  /** Gives the home's name for the founder's list, for as long as this gateway announces that it waits. */
  async #name(body: Uint8Array): Promise<Uint8Array> {
    const { gateway } = this.#options;
    const hello = accepted(readHello(body));
    const household = await householdOf(gateway);
    if (household === null) throw new Refused("NO_HOUSEHOLD");
    if (isInStreet(gateway)) throw new Refused("IN_STREET");

    const response = nameResponse(household.enrolment.body.name, hello, gateway);
    if (response === null) throw new Refused("MALFORMED");
    return response;
  }

  /**
   * Starts a pairing run. The response is a curve point that reveals nothing about the setup code to a client
   * that does not know it.
   */
  async #hello(body: Uint8Array): Promise<Uint8Array> {
    const { gateway } = this.#options;
    const { sessionId, share: heard } = accepted(readHello(body));
    await this.#waiting();
    const nowMs = this.#checkLockout();
    for (const [id, { untilMs }] of this.#runs) if (untilMs <= nowMs) this.#runs.delete(id);
    if (this.#runs.size >= MAX_RUNS) throw new Refused("BUSY", RUN_MS / 1000);
    const code = await ownClaimCode(gateway.dataDirectory, () => gateway.drawBytes(SHORT_CODE_BYTES));
    const { scalar, share } = beginRun(code, sessionId, gateway.drawBytes(SCALAR_RANDOM_BYTES));
    const keys = keysOf({ sessionId, scalar, heard, founder: heard, neighbour: share });
    if (keys === null) throw new Refused("MALFORMED");
    this.#runs.set(idOf(sessionId), { keys, untilMs: nowMs + RUN_MS });
    return share;
  }

  /**
   * Checks the proof of the setup code. Each run allows one guess, and ends whether or not the guess is
   * correct.
   */
  async #code(body: Uint8Array): Promise<Uint8Array> {
    const { gateway, logger } = this.#options;
    const note = accepted(readNote(body, MAX_FOUNDER_BYTES));
    const household = await this.#waiting();
    const nowMs = this.#checkLockout();
    const run = this.#runs.get(idOf(note.id));
    this.#runs.delete(idOf(note.id));
    if (run === undefined || run.untilMs <= nowMs) throw new Refused("MALFORMED");
    const proof = openNote(note, "code known", run.keys.proof);
    if (proof.kind !== "accept") {
      this.#lockout = afterWrongCode(this.#lockout, nowMs);
      throw new Refused("CODE_WRONG", lockoutSeconds(this.#lockout, nowMs));
    }
    this.#lockout = NO_LOCKOUT;
    const founder = accepted(readFounder(proof.value));
    const { microgridId, name } = founder;
    const enrolled = await renewEnrolment(gateway, household, microgridId);
    await forgetOfferedTerms(gateway.dataDirectory);
    await keepOwnFounder(gateway.dataDirectory, { ...founder, key: run.keys.notes });
    logger.info("founding.confirmed", { founder: name, microgridId });
    return writeNote("enrolled", run.keys.notes, note.id, encode(cborEnrolment(enrolled)), gateway.drawBytes);
  }

  /** Signs the enrolment again just before the genesis is signed, because the addresses may have changed. */
  async #renew(body: Uint8Array): Promise<Uint8Array> {
    const household = await this.#waiting();
    const { founder, reply } = await this.#fromFounder(body, "renew", 0);
    const enrolled = await renewEnrolment(this.#options.gateway, household, founder.microgridId);
    return reply("renewed", encode(cborEnrolment(enrolled)));
  }

  /** Stores the street's terms for records, and responds whether the household has accepted them. */
  async #terms(body: Uint8Array): Promise<Uint8Array> {
    await this.#waiting();
    const { content, reply } = await this.#fromFounder(body, "terms", MAX_OFFER_BYTES);
    const offer = accepted(decode(content, recordOfferDecoder, MAX_OFFER_BYTES));
    const isAccepted = await keepOfferedTerms(this.#options.gateway.dataDirectory, offer);
    return reply("terms seen", encode(isAccepted));
  }

  /**
   * Stores the genesis. The same genesis is accepted again, in case the founder did not receive the first
   * response.
   */
  async #genesis(body: Uint8Array): Promise<Uint8Array> {
    const { gateway, logger } = this.#options;
    const { dataDirectory, verify } = gateway;
    const { content, founder, reply } = await this.#fromFounder(body, "genesis", MAX_CARRIED_GENESIS_BYTES);
    const kept = reply("genesis kept", NOTHING);
    const path = genesisPath(dataDirectory);
    const before = await readFile(path).catch(() => null);
    if (before !== null) {
      if (equalBytes(before, content)) return kept;
      throw new Refused("IN_STREET");
    }
    const opened = openGenesisFile(content, verify);
    if (opened.kind !== "accept" || opened.value.genesis.body.microgridId !== founder.microgridId)
      throw new Refused("GENESIS_REFUSED");
    // Never overwrite a genesis that this gateway has obtained in the meantime.
    if (!(await createDurably(path, content))) throw new Refused("IN_STREET");
    await makeGatewayOwn(dataDirectory);
    logger.info("founding.joined", { founder: founder.name, microgridId: founder.microgridId });
    return kept;
  }

  /** Opens a note from the founder that has confirmed this gateway. `reply` writes the response to it. */
  async #fromFounder(body: Uint8Array, kind: NoteKind, maxBytes: number) {
    const { dataDirectory, drawBytes } = this.#options.gateway;
    const note = accepted(readNote(body, maxBytes));
    const founder = await readOwnFounder(dataDirectory);
    const opened = founder && openNote(note, kind, founder.key);
    if (founder === null || opened?.kind !== "accept") throw new Refused("NOT_YOURS");

    const reply = (replyKind: NoteKind, content: Uint8Array) =>
      writeNote(replyKind, founder.key, note.id, content, drawBytes);
    return { founder, content: opened.value, reply };
  }

  /** Returns this gateway's household, or refuses the request if the gateway is not free to join a street. */
  async #waiting() {
    const { gateway } = this.#options;
    const household = await householdOf(gateway);
    if (household === null) throw new Refused("NO_HOUSEHOLD");
    if (isInStreet(gateway)) throw new Refused("IN_STREET");
    if ((await readHomes(gateway.dataDirectory)).length > 0) throw new Refused("FOUNDS_ITSELF");
    return household;
  }

  /** Refuses the request during a lockout. Otherwise returns the current monotonic time. */
  #checkLockout(): number {
    const nowMs = this.#options.clock.monotonicMs();
    const seconds = lockoutSeconds(this.#lockout, nowMs);
    if (seconds > 0) throw new Refused("DOOR_CLOSED", seconds);
    return nowMs;
  }
}

function answer(body: Uint8Array): StreetResponse {
  return { status: 200, body };
}

function accepted<T>(verdict: { kind: "accept"; value: T } | { kind: "ignore" | "reject" }): T {
  if (verdict.kind === "accept") return verdict.value;
  throw new Refused("MALFORMED");
}

function idOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}
