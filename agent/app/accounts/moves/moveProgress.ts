/**
 * Derives how far a household's move has got from the ledger and the accounts. Nothing is stored for it.
 *
 * @source docs/guides/moves.md
 */

import type { MemberId } from "../../../core/membership/address.ts";
import { choiceOf, isCommunity } from "../../../core/membership/sharing.ts";
import { gapsToClose } from "../../admin/closeGap.ts";
import { HomeError } from "../../admin/homeError.ts";
import { type Home, type HomeFacts, listHomes } from "../../admin/homes.ts";
import { tariffInForce } from "../bills/currencies.ts";
import type { Household } from "../street/households.ts";
import { balanceWithWaiting, type StreetAccounts } from "../street/streetAccounts.ts";
import { owedCents } from "../street/streetPayments.ts";
import { whyNotCurrent, whyNotTreasurer } from "../street/treasurer.ts";

export type MoveProgress = {
  /** The household that moves out. */
  readonly home: Home;
  /** `closed` means that only the time since the closing readings is open. */
  readonly gaps: "none" | "open" | "waiting" | "closed";
  /** True if the household's gateway writes the street's accounts. */
  readonly isTreasurer: boolean;
  /** The next household of the same name, or its invitation. */
  readonly successor: Home | null;
  /** A community is not billed from the ledger, and only the treasurer's gateway knows the bills. */
  readonly books:
    | { readonly kind: "community" }
    | { readonly kind: "elsewhere"; readonly gateway: string | null }
    | {
        readonly kind: "here";
        readonly isBilled: boolean;
        /** What the household owes, in micro-units and rounded to cents. */
        readonly owedMicro: string;
        readonly isSuccessorNamed: boolean;
      };
};

/** @throws HomeError `HOME_UNKNOWN` */
export async function moveProgress(
  street: StreetAccounts,
  facts: HomeFacts,
  account: string,
): Promise<MoveProgress> {
  const homes = listHomes(facts);
  const household = street.households.find((one) => one.account === account);
  const home = homes.find((one) => one.account === account);
  if (household === undefined || home === undefined) throw new HomeError("HOME_UNKNOWN", { account });
  const later = street.households.slice(street.households.indexOf(household) + 1);
  const next = later.find(({ name }) => name === home.name)?.account;
  const namesakes = home.state === "moved-out" ? homes.filter(({ name }) => name === home.name) : [];
  const successor =
    namesakes.find((one) => one.account === next) ?? namesakes.find((one) => one.account === null) ?? null;
  return {
    home,
    gaps: gapsOf(facts, household.member),
    isTreasurer: household.keys.has(street.state.treasurer?.gateway as MemberId),
    successor,
    books: await booksOf(street, household, successor),
  };
}

function gapsOf(facts: HomeFacts, member: MemberId): MoveProgress["gaps"] {
  const gaps = gapsToClose(facts, member);
  const closings = facts.waiting.flatMap(({ content }) =>
    content.kind === "closing" && content.member === member ? content.to : [],
  );
  const open = gaps.filter(({ followsClosing, hasBothEnds }) => hasBothEnds || !followsClosing);
  if (open.some(({ from, to }) => !closings.some((at) => from <= at && at <= to))) return "open";
  if (closings.length > 0) return "waiting";
  return gaps.length > 0 ? "closed" : "none";
}

async function booksOf(
  street: StreetAccounts,
  household: Household,
  successor: Home | null,
): Promise<MoveProgress["books"]> {
  const { state, issued, settings, tenants } = street;
  if (isCommunity(choiceOf(tariffInForce(state) ?? undefined))) return { kind: "community" };
  const refusal = (await whyNotTreasurer({ kind: "street", street })) ?? (await whyNotCurrent(street));
  if (refusal !== null) return { kind: "elsewhere", gateway: refusal.detail.gateway?.toString() ?? null };
  const cents = owedCents(balanceWithWaiting(street, household), settings);
  const { hasLeft, to, from } = household;
  // A household without charges or a balance gets no bill, so the other households' bills show that it had its turn.
  const isBilled =
    hasLeft &&
    issued.some((bill) => bill.to >= (to ?? from) && (bill.account === household.account || cents === 0));
  const recipient = Object.entries(tenants).find(([account]) => account === successor?.account)?.[1];
  return {
    kind: "here",
    isBilled,
    owedMicro: `${BigInt(cents) * 10n ** BigInt(6 - settings.digits)}`,
    isSuccessorNamed: Boolean(recipient?.name),
  };
}
