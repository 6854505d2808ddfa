/** Plans to store a list of members, and lists the stored ones. */

import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { MembersPreview } from "../../api/printed/community.ts";
import {
  checkBankDetails,
  NO_BANK_DETAILS,
  readBankDetails,
  withoutRevokedMandate,
} from "../../config/stored/bankDetailsFile.ts";
import type { Holding, Member } from "../../config/stored/communityFile.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import type { ColumnReport } from "../../input/columnReport.ts";
import { ConfigError, type ConfigFault } from "../../input/configError.ts";
import { msg } from "../../input/message.ts";
import { tableFault } from "../../input/tableFile.ts";
import type { DateOrder } from "../../input/valueParsers.ts";
import { type CommunityAccounting, todayOf } from "../accounts/accounting.ts";
import { valueChangeTexts } from "../accounts/history/valueTexts.ts";
import { planRecipients } from "../accounts/recipients.ts";
import type { LocalPlan } from "../plan.ts";
import { accountsOf, type Community } from "./community.ts";
import { overlaps } from "./days.ts";
import { memberAdvice } from "./memberAdvice.ts";
import { heldDays } from "./memberEnergy.ts";
import { type ListedMember, type MemberList, parseMemberList } from "./memberList.ts";
import type { ListFile } from "./memberTable.ts";

type Shown = MembersPreview["members"][number];
export type MemberChanges = MembersPreview & {
  readonly redirectsMoney: boolean;
  /** The old and the new value of each detail that changes, and what is left out or has no effect yet. */
  readonly notes: readonly string[];
};

/**
 * Plans to add the listed members, and to replace the metering points of those that exist. Other members stay as
 * they are, and an empty cell keeps the stored value.
 *
 * @throws ConfigError `TABLE_INVALID` with the faults of all rows
 */
export async function planMembers(
  accounting: CommunityAccounting,
  file: ListFile,
  dates?: DateOrder,
): Promise<LocalPlan<MemberChanges & { readonly report: ColumnReport }>> {
  const list = await parseMemberList(file, accounting, dates);
  const { preview, commit } = await planList(accounting, withoutErased(accounting, list), file.name);
  const unlisted = accountsOf(accounting.community).filter((account) => !list.listed.has(account));
  return { preview: { ...preview, unlisted, report: list.report }, commit };
}

/** @param path the file of the list, if it has one */
export async function planList(
  accounting: CommunityAccounting,
  given: MemberList,
  path: string | undefined,
): Promise<LocalPlan<MemberChanges>> {
  const { community } = accounting;
  const list = given.hasTariffs ? given : withStoredTariffs(community, given);
  const banks = await readBankDetails(community.dataDirectory);
  const changes = [...list.listed].map(([account, one]) => changeOf(community, account, one, banks[account]));
  const faults = [
    ...list.faults,
    ...changes.flatMap((one) => one.faults),
    ...doubleHoldings(community.members, list.listed),
  ];
  if (faults.length > 0)
    throw new ConfigError(
      "TABLE_INVALID",
      path ?? "",
      faults.sort((one, other) => one.line - other.line),
    );
  const recipients = await planRecipients(
    accounting,
    changes.map((one) => [one.shown.account, one]),
    path === undefined ? {} : { file: basename(path) },
  );
  const { redirectsMoney, values } = recipients.preview;
  const members = changes.map(({ shown }) => shown);
  const notes = [
    ...list.notes,
    ...changes.flatMap((one) => one.notes),
    ...memberAdvice(community, members),
    ...values.filter(({ before }) => before !== null).flatMap(valueChangeTexts),
  ];
  return { preview: { members, unlisted: [], redirectsMoney, notes }, commit: recipients.commit };
}

/** An old list must not bring an erased member's details back. A row without a last day means that it has returned. */
function withoutErased({ community, tenants }: CommunityAccounting, list: MemberList): MemberList {
  const listed = new Map(list.listed);
  const notes = [...list.notes];
  for (const [account, { holdings }] of list.listed) {
    const isErased = account in community.members && tenants[account] === undefined;
    if (!isErased || holdings.some(({ to }) => to === null)) continue;
    listed.delete(account);
    notes.push(msg`account ${account} was erased, so its rows are left out; remove them from your list`);
  }
  return { ...list, listed, notes };
}

function withStoredTariffs({ members }: Community, list: MemberList): MemberList {
  const faults = [...list.faults];
  const listed = new Map(list.listed);
  for (const [account, one] of list.listed) {
    const holdings = one.holdings.map((holding) => {
      const stored = members[account]?.holdings.filter((other) => isSameTime(other, holding)) ?? [];
      const [tariff, ...others] = new Set(stored.map((other) => other.tariff));
      if (others.length > 0)
        faults.push(
          tableFault(
            holding.line,
            "point",
            msg`${holding.point} has several tariffs in this time`,
            msg`give it one row for each tariff's days`,
          ),
        );
      return { ...holding, ...(tariff !== undefined && { tariff }) };
    });
    listed.set(account, { ...one, holdings });
  }
  return { ...list, listed, faults };
}

/** Returns true if two holdings have the same series on any day. */
function isSameTime(one: Holding, other: Holding): boolean {
  return (
    one.point === other.point &&
    (one.direction ?? other.direction) === (other.direction ?? one.direction) &&
    overlaps(heldDays(one), heldDays(other))
  );
}

/** Lists the members as they are stored. */
export async function storedMembers(community: Community): Promise<MembersPreview> {
  const banks = await readBankDetails(community.dataDirectory);
  const members = accountsOf(community).map((account): Shown => {
    const { name = "", address = "" } = community.tenants[account] ?? {};
    const member = community.members[account] as Member;
    return {
      account,
      name,
      address,
      ...member,
      iban: banks[account]?.iban ?? "",
      standing: "same",
      dropped: [],
    };
  });
  return { members, unlisted: [] };
}

function changeOf(
  community: Community,
  account: SiteAccount,
  listed: ListedMember,
  before = NO_BANK_DETAILS,
) {
  const stored = community.members[account];
  const { name: oldName, address: oldAddress = "" } = community.tenants[account] ?? {};
  const { name = "", address = oldAddress, ...details } = listed.details;
  const {
    gateway = stored?.gateway ?? null,
    openingBalance = stored?.openingBalance ?? "0",
    ...typed
  } = details;
  const holdings = listed.holdings.map(({ line: _, ...holding }) => holding);
  const member: Member = { holdings, gateway, ...(openingBalance !== "0" && { openingBalance }) };
  const { kept, notes } = withoutRevokedMandate(account, typed, before);
  const checked = checkBankDetails(before, kept, todayOf(community));
  const bank = checked.kind === "accept" ? checked.value : before;
  const isSame = isDeepStrictEqual([member, name, address, bank], [stored, oldName, oldAddress, before]);
  const standing = stored === undefined ? "new" : isSame ? "same" : "changed";
  const held = new Set(stored?.holdings.map(({ point }) => point));
  const dropped = [...held].filter((point) => !member.holdings.some((one) => one.point === point));
  const shown: Shown = { account, name, address, ...member, iban: bank.iban, standing, dropped };
  const faults =
    checked.kind === "reject"
      ? [tableFault(listed.line, checked.field, msg`is refused: ${checked.why}`, msg`correct the cell`)]
      : [];
  // Another person of the same name must not get the account, with its balance and its mandate.
  if (!listed.isNumbered && held.size > 0 && dropped.length === held.size)
    faults.push(
      tableFault(
        listed.line,
        "name",
        msg`is that of account ${account}, whose metering points are all different`,
        msg`add a column account, with ${account} if this is the same person, or else with an unused number`,
      ),
    );
  return { member, tenant: { name, address }, bank, shown, faults, notes };
}

/** Finds the listed rows whose metering point another row or a stored member holds at the same time. */
function doubleHoldings(
  members: Readonly<Record<string, Member>>,
  listed: ReadonlyMap<string, ListedMember>,
): readonly ConfigFault[] {
  const seen = new Map<string, (Holding & { readonly account: string })[]>();
  const faults = [] as ConfigFault[];
  const stored = Object.entries(members).filter(([account]) => !listed.has(account));
  for (const [account, { holdings }] of [...stored, ...listed])
    for (const one of holdings) {
      const same = seen.get(one.point) ?? [];
      const other = same.find((it) => isSameTime(it, one));
      seen.set(one.point, [...same, { ...one, account }]);
      if (other && "line" in one)
        faults.push(
          tableFault(
            Number(one.line),
            "point",
            msg`${one.point} belongs to account ${other.account} at the same time`,
            msg`enter the last day of the earlier holder, or the account number of a member whose name has changed`,
          ),
        );
    }
  return faults;
}
