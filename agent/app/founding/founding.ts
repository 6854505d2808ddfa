/** Implements the operations that the setup wizard and the CLI use to create a street. */

import { join } from "node:path";
import { Turns } from "../../base/turns.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { forgetOfferedTerms, withdrawConsent } from "../../config/stored/recordConsentFiles.ts";
import { SEALED_KEY_FILE_NAME } from "../../config/stored/sealedKeyFileName.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { enrolmentOnLedger, enrolmentWithPlainNames } from "../../core/membership/aliases.ts";
import { DIRECTORY_KEY_BYTES } from "../../core/membership/directory.ts";
import { type Enrolment, enrolledMember } from "../../core/membership/enrolment.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { type ConsentNeed, isConsentNeeded, recordOfferOf } from "../../core/membership/recordOffer.ts";
import { createDurably, replaceDurably } from "../../files/durableFile.ts";
import type { CreatedStreet, Founding, Neighbour, StreetTerms } from "../../ports/founding.ts";
import type { Identity } from "../../ports/signer.ts";
import { makeGatewayOwn } from "../access/makeGatewayOwn.ts";
import { freeSequenceOf, submitChanges } from "../admin/submitChanges.ts";
import { deliver, deliverTo, outstandingHomes, renewedOrSame } from "./deliver.ts";
import { nameFirstSpareKey } from "./firstSpareKey.ts";
import { forgetFounding, forgetOwnFounder, type Home, keepHome, readHomes } from "./foundingFiles.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { gridAdminLine, refuseOtherKey } from "./gridAdminSuccession.ts";
import { findNeighbour, seenNeighbours } from "./neighbours.ts";
import { requireConsent, requireConsentToAdmit } from "./offerTerms.ts";
import { genesisPath, isInStreet, placeOf } from "./ownGateway.ts";
import {
  alone,
  clockUnset,
  codeOf,
  inStreet,
  memberHousehold,
  refuseOtherStreet,
  refuseStreetName,
  refuseTaken,
  waitingHousehold,
} from "./preconditions.ts";
import { proveCode } from "./proveCode.ts";
import { renewEnrolment } from "./renewEnrolment.ts";
import { signStreetGenesis } from "./streetGenesis.ts";
import { withPrivateNames } from "./waitingName.ts";

const SEED_BYTES = 32;

/** A {@link Founding} that can also deliver the genesis to homes that were offline. */
export type FoundingWithDelivery = Founding & {
  /**
   * Tries once to deliver the genesis to each home that lacks it. Returns the number of homes that still lack
   * it.
   */
  deliver(): Promise<number>;
  /** Returns the number of homes that have not received the genesis. */
  outstanding(): Promise<number>;
};

/** Creates the founding operations for this gateway. */
export function foundingOf(given: FoundingOptions): FoundingWithDelivery {
  const options = { ...given, neighbourhood: withPrivateNames(given) };

  // Run operations one at a time, so that if a button is pressed twice, the second request sees the result of
  // the first.
  const turns = new Turns();
  return {
    own: () => placeOf(options.gateway),
    neighbours: () => neighbours(options),
    confirm: (name, code, microgridId) => turns.take(() => confirm(options, name, code, microgridId)),
    createStreet: (terms, passphrase, keep) => turns.take(() => begin(options, terms, passphrase, keep)),
    admit: (...asked) => turns.take(() => admit(options, ...asked)),
    forget: () => turns.take(() => forget(options)),
    deliver: () => deliver(options),
    outstanding: async () => (await outstandingHomes(options)).length,
  };
}

async function neighbours(options: FoundingOptions): Promise<readonly Neighbour[]> {
  const { gateway } = options;
  const hasStreet = isInStreet(gateway);
  const homes = (await readHomes(gateway.dataDirectory)).map((home) => neighbourOf(home, hasStreet));
  const confirmed = new Set(homes.map(({ member }) => member));
  const others = (await seenNeighbours(options)).filter(({ member }) => !confirmed.has(member));
  const found = new Map(
    others.map(({ name, member }) => [member, { name, member, isConfirmed: false, hasGenesis: null }]),
  );
  return [...homes, ...found.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
}

async function confirm(
  options: FoundingOptions,
  name: string,
  typed: string,
  microgridId: string,
): Promise<Neighbour> {
  const { gateway, logger } = options;
  const code = codeOf(typed);
  refuseStreetName(microgridId);
  const household = await waitingHousehold(gateway);
  const homes = await readHomes(gateway.dataDirectory);
  refuseOtherStreet(homes, microgridId);
  const neighbour = await findNeighbour(options, name);
  const home = await proveCode(
    { founder: { ...household.enrolment.body, microgridId }, neighbour, code },
    gateway,
  );
  refuseTaken(home.enrolment, [household.enrolment.body, ...homes.map(({ enrolment }) => enrolment.body)]);
  await forgetOwnFounder(gateway.dataDirectory);
  await keepHome(gateway.dataDirectory, home);
  logger.info("founding.home-confirmed", { name: home.enrolment.body.name, microgridId });
  return neighbourOf(home, false);
}

/**
 * Creates the street. The encrypted GridAdmin key and the naming of its spare key are stored before the genesis is
 * written to any disk.
 */
async function begin(
  options: FoundingOptions,
  terms: StreetTerms,
  passphrase: string,
  keep: (sealed: Uint8Array) => Promise<void> = (sealed) =>
    replaceDurably(join(options.gateway.dataDirectory, SEALED_KEY_FILE_NAME), sealed),
): Promise<CreatedStreet> {
  const { gateway, clock, logger } = options;
  const { dataDirectory, verify } = gateway;
  const { microgridId } = terms;
  const admin = await options.drawAdmin();
  const sealedAdminKey = await admin.seal(passphrase);
  const members = await foundingEnrolments(options, terms);
  const offer = recordOfferOf(terms.records, terms.regulatorKey ?? admin.identity.publicKey);
  if (offer !== null) await requireConsent(options, await readHomes(dataDirectory), offer);
  const seed = gateway.drawBytes(SEED_BYTES);
  const order = { terms, members, admin: admin.identity, seed, nowMs: clock.nowMs(), verify };
  const genesis = await signStreetGenesis({ ...order, directoryKey: gateway.drawBytes(DIRECTORY_KEY_BYTES) });
  await keep(sealedAdminKey);
  if (terms.spareKey) await nameFirstSpareKey(gateway, genesis, admin.identity, terms.spareKey);
  if (!(await createDurably(genesisPath(dataDirectory), genesis))) throw inStreet();
  // The street exists now, and the GridAdmin can also confirm its treasurer later.
  if (terms.isTreasurer)
    await becomeTreasurer(options, members[0], admin.identity).catch((error: unknown) =>
      logger.error("founding.no-treasurer", error),
    );
  await makeGatewayOwn(dataDirectory);
  logger.info("founding.begun", { microgridId, members: members.length });
  await deliver(options);
  return { microgridId, members: members.map(({ body }) => body.name), sealedAdminKey };
}

async function becomeTreasurer({ gateway }: FoundingOptions, own: Enrolment, admin: Identity): Promise<void> {
  const { dataDirectory, verify } = gateway;
  const { genesis } = await readGenesisFile(genesisPath(dataDirectory), verify);
  const { confirmTreasurer } = await import("../accounts/treasury/confirmTreasurer.ts");
  await confirmTreasurer(
    { directory: dataDirectory, chainId: chainIdOf(genesis) },
    enrolledMember(own.body),
    admin,
  );
}

/** Returns fresh enrolments for this gateway and for every neighbour that it has confirmed. */
async function foundingEnrolments(
  options: FoundingOptions,
  { microgridId, mayBeAlone = false }: StreetTerms,
): Promise<readonly [Enrolment, ...Enrolment[]]> {
  const { gateway } = options;
  refuseStreetName(microgridId);
  const household = await waitingHousehold(gateway);
  const confirmed = await readHomes(gateway.dataDirectory);
  refuseOtherStreet(confirmed, microgridId);
  if (confirmed.length === 0 && !mayBeAlone) throw alone();
  if (!(await gateway.isClockSet())) throw clockUnset(options.clock.nowMs());
  const homes = await Promise.all(confirmed.map((home) => renewedOrSame(options, home)));
  return [await renewEnrolment(gateway, household, microgridId), ...homes.map(({ enrolment }) => enrolment)];
}

async function admit(
  options: FoundingOptions,
  name: string,
  typed: string,
  sealed: Uint8Array,
  passphrase: string,
  needsConsent: ConsentNeed = false,
): Promise<Neighbour> {
  const { gateway, logger } = options;
  const code = codeOf(typed);
  const { street, household } = await memberHousehold(gateway);
  const admin = await options.openAdmin(sealed, passphrase);
  refuseOtherKey(admin.publicKey, street.genesis, await gridAdminLine(options.agent()));
  const neighbour = await findNeighbour(options, name);
  const { microgridId } = street.roster;
  const home = await proveCode(
    { founder: { ...household.enrolment.body, microgridId }, neighbour, code },
    gateway,
  );
  refuseTaken(
    home.enrolment,
    street.roster.members.map(({ alias: _, ...body }) => enrolmentWithPlainNames(street.genesis, body)),
  );
  const isMember = street.roster.byId.has(enrolledMember(home.enrolment.body));
  const isAsked = !isMember && isConsentNeeded(needsConsent, street.genesis.contracts);
  const offer = isAsked ? (await options.agent().charter()).records : undefined;
  if (offer !== undefined) await requireConsentToAdmit(options, home, offer);
  if (!isMember) await submitAdmission(options, street, admin, home.enrolment);
  await keepHome(gateway.dataDirectory, home);
  logger.info("founding.home-admitted", { name: home.enrolment.body.name });
  return neighbourOf(await deliverTo(options, home), true);
}

/**
 * Signs the transaction that admits a home, and submits it to the agent.
 *
 * @throws ApiError if the agent is not running or rejects the transaction
 */
async function submitAdmission(
  { agent }: FoundingOptions,
  context: LedgerContext,
  admin: Identity,
  enrolment: Enrolment,
): Promise<void> {
  const info = await agent().charter();
  const change = {
    kind: "admit",
    enrolment: enrolmentOnLedger(context.genesis, enrolment),
    isVoter: true,
  } as const;
  await submitChanges({ agent: agent(), context, admin, sequence: freeSequenceOf(info) }, [
    { kind: "roster", change },
  ]);
}

async function forget({ gateway }: FoundingOptions): Promise<void> {
  if (isInStreet(gateway)) throw inStreet();
  await forgetFounding(gateway.dataDirectory);
  await forgetOfferedTerms(gateway.dataDirectory);
  await withdrawConsent(gateway.dataDirectory);
}

function neighbourOf({ enrolment, hasGenesis }: Home, hasStreet: boolean): Neighbour {
  const { body } = enrolment;
  return {
    name: body.name,
    member: enrolledMember(body),
    isConfirmed: true,
    hasGenesis: hasStreet ? hasGenesis : null,
  };
}
