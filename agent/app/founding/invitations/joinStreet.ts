/**
 * Joins a street with an invitation. The genesis is written last, so an interrupted attempt can simply be
 * repeated.
 */

import { isRelayAddress } from "../../../config/settings/multiaddress.ts";
import { keepOfferedTerms } from "../../../config/stored/recordConsentFiles.ts";
import { equalBytes } from "../../../core/bytes.ts";
import type { LedgerContext } from "../../../core/ledger/state/context.ts";
import { enrolledMember } from "../../../core/membership/enrolment.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { epochsOf, openGenesisFile } from "../../../core/membership/genesisFile.ts";
import {
  AUTOMATIC_ROUTE,
  type Invitation,
  invitationKeys,
  inviterMark,
  readInvitation,
} from "../../../core/membership/invitationCode.ts";
import { isExpired, isPassOf } from "../../../core/membership/pass.ts";
import { type ConsentNeed, isConsentNeeded, recordOfferLines } from "../../../core/membership/recordOffer.ts";
import {
  encodeJoinRequest,
  type JoinAnswer,
  PASS_REQUEST,
  readJoinAnswer,
  readTermsAnswer,
  TERMS_REQUEST,
} from "../../../core/wire/joinRequest.ts";
import { createDurably, replaceDurably } from "../../../files/durableFile.ts";
import type { AddressStore } from "../../../ports/addressStore.ts";
import type { Clock } from "../../../ports/clock.ts";
import type { DialInviter, InviterConnection, Joined } from "../../../ports/invitations.ts";
import { makeGatewayOwn } from "../../access/makeGatewayOwn.ts";
import { forgetHome, readHomes } from "../foundingFiles.ts";
import { genesisPath, type OwnGateway } from "../ownGateway.ts";
import { inStreet, memberHousehold, waitingHousehold } from "../preconditions.ts";
import { renewEnrolment } from "../renewEnrolment.ts";
import { InvitationError, momentOf } from "./invitationError.ts";
import { keepInviter } from "./invitationFiles.ts";
import { validateRoutes } from "./invitationRoutes.ts";
import { awaitsAdmission, keepVisit, readVisit } from "./ownAdmissionFiles.ts";
import { keepOwnPass } from "./ownPass.ts";

/** The dependencies of {@link joinStreet}. */
export type JoinOptions = {
  readonly gateway: OwnGateway;
  readonly clock: Pick<Clock, "nowMs" | "after">;
  readonly callInviter: DialInviter;
  readonly addressStore: AddressStore;
  /**
   * Adds relays to this gateway's configuration.
   *
   * @throws FileError `CLI_FILE_UNWRITABLE`
   */
  readonly addRelays: (relays: readonly string[]) => Promise<void>;
  /** Returns true if automatic connections are on. */
  readonly isAutomatic: () => boolean;
  /**
   * Turns on automatic connections in this gateway's configuration.
   *
   * @throws FileError `CLI_FILE_UNWRITABLE`
   */
  readonly turnOnAutomatic: () => Promise<void>;
};

/**
 * The delay before a second attempt. It gives the inviting gateway and the relay time to learn of an
 * invitation that was just created.
 */
const SECOND_TRY_MS = 3_000;

/**
 * Parses an invitation code that a user has entered.
 *
 * @throws InvitationError `INVITATION_MISTYPED`, `INVITATION_NEWER`
 */
export function invitationOf(typed: string): Invitation {
  const read = readInvitation(typed);
  if (read.kind !== "accept") throw new InvitationError(read.code);
  return read.value;
}

/**
 * Contacts the inviting gateway, obtains this gateway's admission and stores the genesis. A gateway that has
 * not become a member may join the same street again with another invitation.
 *
 * @param named addresses to use instead of those in the invitation code
 * @param needsConsent whether the household must first accept the street's terms for records
 * @param isAutomatic true if the household has agreed to turn on automatic connections
 * @throws InvitationError, FoundingError `FOUNDING_IN_STREET`, `FOUNDING_NO_HOUSEHOLD`
 */
export async function joinStreet(
  options: JoinOptions,
  typed: string,
  named: readonly string[] = [],
  needsConsent: ConsentNeed = false,
  isAutomatic = false,
): Promise<Joined> {
  const { gateway } = options;
  const { dataDirectory } = gateway;
  const invitation = invitationOf(typed);
  validateRoutes(named);
  const { transport: secretKey, half } = invitationKeys(invitation);
  const { household, street } = await joiningHousehold(gateway, secretKey);

  // Nothing is sent to the public network without the household's agreement, now or while it waits for its admission.
  const offered = named.length > 0 ? named : invitation.routes;
  const routes = offered.filter((route) => route !== AUTOMATIC_ROUTE || isAutomatic || options.isAutomatic());
  if (routes.length === 0) throw new InvitationError("INVITATION_AUTOMATIC");

  const request = encodeJoinRequest({ enrolment: household.enrolment, half: null });
  const visit = await reach(options, invitation, routes, request);
  try {
    const { papers, body } = validatePapers(visit, gateway, street);
    if (isConsentNeeded(needsConsent, body.contracts)) await requireConsent(visit, dataDirectory);
    const { inviter, address, through } = visit;
    const enrolment = await renewEnrolment(gateway, household, body.microgridId);
    // Write these before the admission, so that a disk error cannot leave the street waiting for a voter that
    // never starts.
    await options.addRelays(papers.relays);
    if (isAutomatic) await options.turnOnAutomatic();
    if (papers.addresses.length > 0) await options.addressStore.keep(papers.addresses);
    await keepInviter(dataDirectory, { peerId: inviter, addresses: through === "door" ? [address] : [] });
    const answer = await visit.ask(encodeJoinRequest({ enrolment, half }));
    if (answer === null) throw new InvitationError("INVITATION_UNREACHABLE", address);
    if (answerIn(answer).kind !== "admitted") throw unusable("the response is not an admission");
    const holder = { ...gateway, peerId: enrolment.body.peerId, genesis: body };
    await keepOwnPass(holder, await visit.ask(PASS_REQUEST));
    await keepVisit(dataDirectory, { secretKey, inviter, routes });
    if (street === null) await enterStreet(gateway, papers.genesis);
    return { name: enrolment.body.name, microgridId: body.microgridId, through };
  } finally {
    await visit.end();
  }
}

/**
 * Replaces the genesis file of an accepted home with its inviter's, if a recovery has added an epoch to that.
 *
 * @returns true if the file was replaced
 * @throws InvitationError
 */
export async function fetchNewerGenesis(gateway: OwnGateway, visit: InviterConnection): Promise<boolean> {
  const { street, household } = await memberHousehold(gateway);
  const answer = await visit.ask(encodeJoinRequest({ enrolment: household.enrolment, half: null }));
  if (answer === null) return false;
  const { papers, epochs } = validatePapers({ ...visit, answer }, gateway, street);
  const isNewer =
    epochs.length > street.epochs.length &&
    street.epochs.every(({ chainId }, at) => epochs[at]?.chainId === chainId);
  if (isNewer) await replaceDurably(genesisPath(gateway.dataDirectory), papers.genesis);
  return isNewer;
}

/** Returns the household that uses the invitation with this key, and its street if it is joining that again. */
async function joiningHousehold(gateway: OwnGateway, secretKey: Uint8Array) {
  if (!(await awaitsAdmission(gateway.dataDirectory)))
    return { household: await waitingHousehold(gateway), street: null };
  const used = await readVisit(gateway.dataDirectory);
  if (used !== null && equalBytes(used.secretKey, secretKey)) throw inStreet();
  return memberHousehold(gateway);
}

async function enterStreet({ dataDirectory }: OwnGateway, genesis: Uint8Array): Promise<void> {
  // Forget any neighbours that this gateway confirmed for a street of its own, so that they are not sent this
  // street's genesis.
  for (const home of await readHomes(dataDirectory))
    await forgetHome(dataDirectory, enrolledMember(home.enrolment.body));
  if (!(await createDurably(genesisPath(dataDirectory), genesis))) throw inStreet();
  await makeGatewayOwn(dataDirectory);
}

/**
 * Connects to the inviting gateway by the first route that works. The inviter's clock decides whether the
 * invitation has expired. This gateway's clock is used only to explain a failure to connect.
 */
async function reach(
  { callInviter, clock }: JoinOptions,
  invitation: Invitation,
  ways: readonly string[],
  request: Uint8Array,
): Promise<InviterConnection> {
  const isInviter = (peerId: string) => equalBytes(inviterMark(peerId), invitation.mark);
  const plan = { secretKey: invitationKeys(invitation).transport, isInviter, request };
  let isUnknown = false;
  for (const way of ways) {
    let called = await callInviter({ ...plan, address: way });
    if (called === "turned-away") {
      await new Promise<void>((later) => clock.after(SECOND_TRY_MS, later));
      called = await callInviter({ ...plan, address: way });
    }
    if (typeof called !== "string") return called;
    isUnknown ||= called === "turned-away";
  }
  if (isExpired(invitation, clock.nowMs()))
    throw new InvitationError("INVITATION_EXPIRED", momentOf(invitation.untilSeconds));
  if (!isUnknown && ways.includes(AUTOMATIC_ROUTE)) throw new InvitationError("INVITATION_NOT_FOUND");
  throw new InvitationError(isUnknown ? "INVITATION_UNKNOWN" : "INVITATION_UNREACHABLE", ways.join(", "));
}

/** Asks for the street's current terms for records. */
async function requireConsent(visit: InviterConnection, dataDirectory: string): Promise<void> {
  const read = readTermsAnswer((await visit.ask(TERMS_REQUEST)) ?? new Uint8Array());
  // A lost response must not count as having no terms.
  if (read.kind !== "accept") throw new InvitationError("INVITATION_UNREACHABLE", visit.address);

  const offer = read.value;
  if (offer !== null && !(await keepOfferedTerms(dataDirectory, offer)))
    throw new InvitationError("INVITATION_TERMS", recordOfferLines(offer).join(" "));
}

/** Verifies the inviter's files. `own` is the street whose genesis this gateway already has, if any. */
function validatePapers(visit: InviterConnection, { verify }: OwnGateway, own: LedgerContext | null) {
  const answer = answerIn(visit.answer);
  if (answer.kind !== "papers") throw unusable("the response contains no genesis");
  const { papers } = answer;
  const opened = openGenesisFile(papers.genesis, verify);
  if (opened.kind !== "accept") throw unusable(`the genesis in the response was rejected: ${opened.code}`);
  const { body } = opened.value.genesis;
  const issuer = { chainId: chainIdOf(body), gridAdminKey: body.gridAdminKey };
  if (own !== null && chainIdOf(own.genesis) !== issuer.chainId) throw inStreet();
  if (!isPassOf(papers.pass, issuer, verify) || papers.pass.inviter !== visit.inviter)
    throw unusable("the invitation is not signed by the GridAdmin of that street");
  if (!papers.relays.every(isRelayAddress)) throw unusable("the response contains an invalid relay address");
  return { papers, body, epochs: epochsOf(opened.value) };
}

function answerIn(encoded: Uint8Array): JoinAnswer {
  const read = readJoinAnswer(encoded);
  if (read.kind !== "accept") throw unusable(`the response cannot be decoded: ${read.code}`);
  if (read.value.kind === "refused") throw new InvitationError(read.value.code, read.value.detail);
  return read.value;
}

function unusable(why: string): InvitationError {
  return new InvitationError("INVITATION_ANSWER", why);
}
