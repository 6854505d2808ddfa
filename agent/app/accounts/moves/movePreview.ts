/** Describes what a list of moves will change, so that the manager can check it before signing. */
import type { Tenant } from "../../../config/stored/tenantsFile.ts";
import { addTo } from "../../../core/integers.ts";
import { HOUSE, isTenant, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { type AccountStep, bookingPostings } from "../../../core/site/accountSteps.ts";
import { holderAt } from "../../../core/site/tenancy.ts";
import { msg } from "../../../input/message.ts";
import type { Parsed } from "../../../input/valueParsers.ts";
import { localText, pointName, type SiteAccounts, withSteps } from "../site/siteAccounts.ts";
import type { Move } from "./typedMove.ts";

/** One move. Its times are local. */
export type MoveRow = {
  readonly flat: string;
  readonly from: string;
  /** When another account gets the flat, or null if none is known. */
  readonly until: string | null;
  /** The account that had the flat before. */
  readonly before: SiteAccount;
  readonly account: SiteAccount;
  readonly name: string;
  readonly address: string;
  readonly registerWh: number | null;
};

export type MovesDescription = {
  /** The moves that the ledger does not have yet. */
  readonly rows: readonly MoveRow[];
  /** The names and addresses that change for tenants whose move is already recorded. */
  readonly details: readonly Pick<MoveRow, "account" | "name" | "address">[];
  /** What is posted to tenants because a move is backdated, in millionths of the currency. A credit is positive. */
  readonly backdated: readonly { readonly account: string; readonly amount: bigint }[];
  /** The names and addresses to store. */
  readonly named: ReadonlyMap<SiteAccount, Partial<Tenant>>;
};

/**
 * Describes moves, or refuses them if they give one account to two people.
 *
 * @param steps the result of `planMoves` for these moves
 */
export function previewMoves(
  siteAccounts: SiteAccounts,
  steps: readonly AccountStep[],
  moves: readonly Move[],
  tenants: Readonly<Record<string, Tenant | undefined>>,
): Parsed<MovesDescription> {
  const { tenancies } = withSteps(siteAccounts, steps);
  const named = new Map<SiteAccount, Partial<Tenant>>();
  const rows: MoveRow[] = [];

  for (const { point, account, from, register, tenant } of moves) {
    // A mistyped account number would give one tenant another's balance and bills.
    const known = named.get(account)?.name ?? tenants[account]?.name;
    if (known && tenant.name && !isSameName(known, tenant.name))
      return {
        message: msg`account ${account} belongs to ${known}, not to ${tenant.name}`,
        fix: msg`give each person their own account number; to change a name, use \`edso site tenant\``,
      };
    if (account !== HOUSE) named.set(account, { ...named.get(account), ...tenant });

    // A move that the ledger already has needs no row, so a list can be imported again.
    const isNew = steps.some((step) => step.kind === "tenancy" && step.point === point && step.from === from);
    if (!isNew) continue;
    const next = tenancies.find((one) => one.point === point && one.from > from && one.account !== account);
    rows.push({
      flat: pointName(siteAccounts, point),
      from: localText(siteAccounts, from),
      until: next ? localText(siteAccounts, next.from) : null,
      before: holderAt(tenancies, point, from - 1),
      account,
      name: tenant.name ?? known ?? "",
      address: tenant.address ?? "",
      registerWh: register === null ? null : Number(register),
    });
  }

  // A changed name or address that no row shows is listed apart, so that nothing changes unseen.
  const details = [...named].flatMap(([account, tenant]) => {
    const before = { name: "", address: "", ...tenants[account] };
    const { name, address } = { ...before, ...tenant };
    const isShown = rows.some(
      (row) => row.account === account && row.name === name && row.address === (tenant.address ?? ""),
    );
    return isShown || (name === before.name && address === before.address) ? [] : { account, name, address };
  });

  return { value: { rows, details, backdated: backdatedPostings(steps), named } };
}

export function backdatedPostings(steps: readonly AccountStep[]): MovesDescription["backdated"] {
  const postings = steps.flatMap((step) => (step.kind === "book" ? bookingPostings(step) : []));
  const sums = new Map<string, bigint>();
  for (const { account, amount } of postings) if (isTenant(account)) addTo(sums, account, amount);
  return [...sums].map(([account, amount]) => ({ account, amount }));
}

/** A stored name may have its look-alike characters replaced. */
function isSameName(one: string, other: string): boolean {
  return one.normalize("NFKC") === other.normalize("NFKC");
}
