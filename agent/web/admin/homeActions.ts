/** Reads the street for the administration area, and reviews and signs changes of its homes and its upgrade. Loaded on demand. */

import { moveProgress } from "../../app/accounts/moves/moveProgress.ts";
import { planMoveOut } from "../../app/accounts/moves/planMoveOut.ts";
import { readHouseholds } from "../../app/accounts/street/households.ts";
import { isStreet, readStreetAccounts } from "../../app/accounts/street/streetAccounts.ts";
import { whyNotTreasurer } from "../../app/accounts/street/treasurer.ts";
import { refusalCodeOf } from "../../app/admin/changeError.ts";
import { chargeOfClosing, closingOf, gapsToClose } from "../../app/admin/closeGap.ts";
import { HomeError } from "../../app/admin/homeError.ts";
import { type HomeFacts, listHomes } from "../../app/admin/homes.ts";
import { queueAfter, readQueue } from "../../app/admin/readQueue.ts";
import { freeSequenceOf, submitChanges } from "../../app/admin/submitChanges.ts";
import { upgradeContent, upgradeState } from "../../app/admin/upgrade.ts";
import { hasLeft } from "../../app/doctor/hasLeft.ts";
import { readInvitedNames } from "../../app/founding/invitations/invitedNames.ts";
import { headState } from "../../app/ledger/reader/states.ts";
import { isAdministratorsGateway } from "../../config/stored/administratorsGateway.ts";
import { encode } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import { currencyOf } from "../../core/market/policy.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { wh } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import { Proofs, signerOn } from "../accounts/proofs.ts";
import type { Client } from "../clients.ts";
import { PageError } from "../pageError.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { HomeChange, SignHomeRequest } from "./adminRequests.ts";
import type { GapsView, HomeReview, HomesView, MoveView } from "./adminViews.ts";

type Planned = { readonly review: HomeReview; commit(admin: Identity): Promise<unknown> };

export async function homesView(modules: PageModules): Promise<HomesView> {
  const [{ facts, frame, status }, { changes }, info] = await Promise.all([
    readStreet(modules),
    modules.admin.agent().changes(),
    modules.admin.agent().charter(),
  ]);
  return {
    ...frame,
    homes: listHomes(facts),
    hasLeft: hasLeft(status),
    isSettling: status.settlement.state === "settling",
    changes: {
      waiting: changes.filter(({ state }) => state === "waiting").length,
      refused: changes.filter(({ state, isSeen }) => state === "refused" && !isSeen).length,
    },
    upgrade: upgradeState(info, status),
  };
}

/** @throws HomeError `HOME_UNKNOWN` */
export async function gapsView(modules: PageModules, name: string): Promise<GapsView> {
  const { facts, frame } = await readStreet(modules);
  const { id } = memberNamed(facts, name);
  const isWithheld = !(await mayCloseGaps(modules, facts));
  const gaps = (isWithheld ? [] : gapsToClose(facts, id)).map((gap) => ({
    ...gap,
    isSigned: facts.waiting.some(
      ({ content }) =>
        content.kind === "closing" && content.member === id && gap.from <= content.to && content.to <= gap.to,
    ),
  }));
  const account = facts.households.find(({ keys }) => keys.has(id))?.account ?? null;
  return { ...frame, gaps, isWithheld, account };
}

/** @throws HomeError `HOME_UNKNOWN` */
export async function moveView(modules: PageModules, account: string): Promise<MoveView> {
  const { facts, frame } = await readStreet(modules);
  return { ...frame, ...(await moveProgress(await accountsOf(modules), facts, account)) };
}

/** @throws HomeError; PageError `PAGE_NOT_NOW` on a gateway that may not close gaps */
export async function planHomeChange(modules: PageModules, change: HomeChange): Promise<Planned> {
  if (change.kind === "upgrade") return planUpgrade(modules);
  if (change.kind === "move-out") {
    const { home, gaps } = await moveView(modules, change.account);
    if (["leaving-vote", "moving-out", "moved-out"].includes(home.state)) throw new HomeError("HOME_UNKNOWN");
    const { preview, commit } = await planMoveOut(await accountsOf(modules), change.account);
    const { lowerTolerance, soleRoles } = preview;
    const hash = hashOf(
      encode(JSON.stringify([change, home.name, gaps === "open", lowerTolerance, soleRoles])),
    );
    return {
      review: { kind: "move-out", hash, lowerTolerance, soleRoles },
      commit: (admin) => commit(async () => admin),
    };
  }
  const { facts, context, sequence } = await readStreet(modules);
  if (!(await mayCloseGaps(modules, facts))) throw new PageError("PAGE_NOT_NOW");

  const { id } = memberNamed(facts, change.name);
  const meters = change.meters.map(({ serial, registersWh }) => ({
    serial,
    registers: registersWh.map((value) => wh(BigInt(value))),
  }));
  const closing = closingOf(context.genesis, id, change.to, meters);
  const chargeMicro = `${chargeOfClosing(facts, closing)}`;
  return {
    review: { kind: "close-gap", hash: hashOf(encode(JSON.stringify([change, id]))), chargeMicro },
    commit: (admin) => submitChanges({ agent: modules.admin.agent(), context, admin, sequence }, [closing]),
  };
}

/**
 * Signs what a review has shown.
 *
 * @throws AccountsError `PAGE_REVIEW_OUTDATED`; HomeError; the errors of {@link Proofs}; ApiError
 */
export async function signHomeChange(
  parts: PageParts,
  { change, hash, sealedKey, passphrase: secret }: SignHomeRequest,
  client: Client,
): Promise<void> {
  const proofs = new Proofs(parts);
  const admin = await proofs.adminOf(await proofs.proofFor(hash, { secret, sealedKey }, client));
  // Decrypting takes seconds on a small board, so the street is read afterwards.
  await parts.installer.inTurn(async () => {
    const { review, commit } = await planHomeChange(parts.modules, change);
    if (review.hash !== hash) throw new AccountsError("PAGE_REVIEW_OUTDATED");
    await commit(admin);
  });
}

/** @throws PageError `PAGE_NOT_NOW` if the upgrade is signed already, or a gateway does not support it */
async function planUpgrade({ admin, site }: PageModules): Promise<Planned> {
  const agent = admin.agent();
  const info = await agent.charter();
  const state = upgradeState(info, await agent.status());
  if (state.kind !== "possible") throw new PageError("PAGE_NOT_NOW");

  const { upgrade, unknown } = state;
  const signing = { agent, context: await site.street(), sequence: freeSequenceOf(info) };
  return {
    review: { kind: "upgrade", hash: hashOf(encode(JSON.stringify(state))), upgrade, unknown },
    commit: async (keys) =>
      submitChanges({ ...signing, admin: keys }, [await upgradeContent(agent, upgrade)]),
  };
}

async function readStreet(modules: PageModules) {
  const { admin, site, dataDirectory } = modules;
  const agent = admin.agent();
  const context = await site.street();
  const source = site.ledger;
  const [status, joining] = await Promise.all([agent.status(), agent.joining().catch(nullWithoutRoute)]);
  const queue = await readQueue(agent, dataDirectory);
  const state = await headState({ source, context });
  const { waiting, nextSequence: sequence } = queueAfter(state, queue.waiting);
  const facts: HomeFacts = {
    state,
    next: contextOfNext(context, state),
    waiting,
    households: (await isStreet(source, context)) ? await readHouseholds(source, context, state) : [],
    joining: joining?.homes ?? [],
    neighbours: status.neighbours,
    reports: status.homes,
  };
  const frame = {
    self: status.name,
    displayNames: { ...(await readInvitedNames(dataDirectory)), ...status.displayNames },
    currency: currencyOf(state),
    nowMs: Date.parse(status.now),
    signer: await signerOn(modules),
  };
  return { facts, frame, status, context, sequence };
}

async function accountsOf({ admin, site, dataDirectory, clock }: PageModules) {
  const agent = admin.agent();
  const context = await site.street();
  return readStreetAccounts({
    ledger: site.ledger,
    agent,
    context,
    dataDirectory,
    env: process.env,
    nowMs: clock.nowMs,
  });
}

/**
 * A gap shows a home's registers and their cost, which a neighbour's password must not open. A site admits only
 * gateways whose keepers may see every flat.
 */
async function mayCloseGaps(modules: PageModules, { households }: HomeFacts): Promise<boolean> {
  if (households.length === 0 || isAdministratorsGateway(modules.dataDirectory)) return true;
  return (await whyNotTreasurer({ kind: "street", street: await accountsOf(modules) })) === null;
}

function memberNamed({ next }: HomeFacts, name: string): RosterMember {
  const member = next.roster.members.find((one) => one.name === name);
  if (member === undefined) throw new HomeError("HOME_UNKNOWN");
  return member;
}

/** An agent has no route for the joining homes if it runs without the invitation service. */
function nullWithoutRoute(error: unknown): null {
  if (refusalCodeOf(error) === "API_NO_SUCH_ROUTE") return null;
  throw error;
}
