/** Plans to store the members of a form, with the checks of a list and those that a form needs besides. */

import { isDeepStrictEqual } from "node:util";
import type { Member } from "../../config/stored/communityFile.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import type { ConfigFault } from "../../input/configError.ts";
import { msg } from "../../input/message.ts";
import { tableFault } from "../../input/tableFile.ts";
import type { CommunityAccounting } from "../accounts/accounting.ts";
import type { LocalPlan } from "../plan.ts";
import type { Community } from "./community.ts";
import { type ListedMember, type TypedRow, typedMemberList } from "./memberList.ts";
import { type MemberChanges, planList } from "./planMembers.ts";

/**
 * With offered points, a stored member of the same name keeps its own points, and gets the typed ones too. `shown` is the
 * member as the form has shown it.
 */
export type MemberForm = { readonly rows: readonly TypedRow[] } & (
  | { readonly purpose: "new" | "offered" }
  | { readonly purpose: "change"; readonly shown: Member }
);

/** @throws ConfigError `TABLE_INVALID` with the faults of all rows */
export function planTypedMembers(
  accounting: CommunityAccounting,
  form: MemberForm,
): Promise<LocalPlan<MemberChanges>> {
  const { community } = accounting;
  const list = typedMemberList(form.rows, accounting);
  const faults = [...list.listed].flatMap(([account, one]) => faultOf(community, account, one, form) ?? []);
  const listed = new Map(list.listed);
  for (const [account, one] of form.purpose === "offered" ? list.listed : []) {
    const stored = (community.members[account]?.holdings ?? []).map((holding) => ({
      ...holding,
      line: one.line,
    }));
    listed.set(account, { ...one, holdings: [...stored, ...one.holdings] });
  }
  // The other checks would describe a member that the form did not mean.
  const checked = faults.length > 0 ? { listed: new Map(), faults } : { listed };
  return planList(accounting, { ...list, ...checked }, undefined);
}

function faultOf(
  { members, tenants }: Community,
  account: SiteAccount,
  { line, isNumbered, details }: ListedMember,
  form: MemberForm,
): ConfigFault | null {
  const stored = members[account];
  const { name = "" } = tenants[account] ?? {};
  if (form.purpose === "change")
    return isDeepStrictEqual([stored, name], [form.shown, details.name ?? ""])
      ? null
      : tableFault(line, "account", msg`has changed in the meantime`, msg`reload this page`);
  if (stored === undefined || (form.purpose === "offered" && name === details.name)) return null;
  return isNumbered
    ? tableFault(line, "account", msg`belongs to ${name}`, msg`use another number, or leave it empty`)
    : tableFault(
        line,
        "name",
        msg`is that of account ${account}`,
        msg`give another person an unused member number`,
      );
}
