/** Plans to give recipients the details that they had before an entry of the history. */

import { isDeepStrictEqual } from "node:util";
import { type ChangedValues, entriesAfter, type Values } from "../../../config/stored/accountsHistory.ts";
import { readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import {
  type BankDetails,
  type BankDetailsByAccount,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../../config/stored/bankDetailsFile.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import type { Accounting } from "../accounting.ts";
import { planRecipients, type RecipientChange, recipientValues } from "../recipients.ts";
import { notUndone } from "./historyError.ts";
import { valueChangeTexts } from "./valueTexts.ts";

/** @throws HistoryError `HISTORY_NOT_UNDONE` if a detail has changed again, or a new member already has documents */
export async function planRestoredRecipients(
  accounting: Accounting,
  changed: readonly ChangedValues[],
  undoes: number,
): Promise<LocalPlan<readonly string[]>> {
  const banks = await readBankDetails(accounting.dataDirectory);
  const used = await usedAccounts(accounting);
  await assertNoLaterMandate(accounting, changed, undoes, banks);
  const notes: string[] = [];
  const changes = changed.map(({ account, before, after }): [string, RecipientChange] => {
    const now = recipientValues(accounting, account, banks[account]);
    if (Object.keys(after).some((field) => !isDeepStrictEqual(now[field] ?? "", after[field])))
      throw notUndone(
        msg`the details of account ${account} have changed since`,
        msg`undo the later change first`,
      );
    if (before === null && used.has(account))
      throw notUndone(
        msg`account ${account} already has bills or payments`,
        msg`give the member a last day instead`,
      );
    if (before === null) return [account, { tenant: null, bank: null, member: null }];
    const { name, address, holdings, gateway, openingBalance, ...restored } = { ...now, ...before };
    const bank = bankOf(restored);
    // Only the member's signature can make a mandate valid again.
    const revives = bank.mandateId !== "" && "mandateId" in after;
    if (revives)
      notes.push(
        msg`the mandate ${bank.mandateId} of account ${account} does not return; enter it again if it is valid`,
      );
    const revokedMandates = banks[account]?.revokedMandates;
    return [
      account,
      {
        tenant: { name: `${name}`, address: `${address}` },
        bank: revives
          ? { ...bank, mandateId: "", mandateDate: "", ...(revokedMandates && { revokedMandates }) }
          : bank,
        ...(Array.isArray(holdings) && {
          member: {
            holdings,
            gateway: gateway ? `${gateway}` : null,
            ...(openingBalance ? { openingBalance: `${openingBalance}` } : {}),
          },
        }),
      },
    ];
  });
  const { preview, commit } = await planRecipients(accounting, changes, { undoes });
  if (preview.values.length === 0) throw notUndone(notes[0] ?? msg`no stored detail would change`);
  return { preview: [...preview.values.flatMap(valueChangeTexts), ...notes], commit };
}

/** A mandate that was signed for the new IBAN does not allow debits from the old one. */
async function assertNoLaterMandate(
  { dataDirectory }: Accounting,
  changed: readonly ChangedValues[],
  entry: number,
  banks: BankDetailsByAccount,
): Promise<void> {
  const redirected = new Set(
    changed.flatMap(({ account, before }) => (before && "iban" in before ? account : [])),
  );
  const later = (await entriesAfter(dataDirectory, entry)).flatMap(({ action }) =>
    action.kind === "recipients" ? action.values : [],
  );
  const signed = later.find(
    ({ account, after }) =>
      redirected.has(account) && after.mandateId && after.mandateId === banks[account]?.mandateId,
  );
  if (signed !== undefined)
    throw notUndone(
      msg`the details of account ${signed.account} have changed since`,
      msg`undo the later change first`,
    );
}

/** The history records a missing list as an empty text. */
function bankOf(values: Values): BankDetails {
  return {
    ...NO_BANK_DETAILS,
    ...Object.fromEntries(Object.entries(values).filter(([, value]) => value !== "")),
  };
}

async function usedAccounts(accounting: Accounting): Promise<ReadonlySet<string>> {
  const { movements } = await accounting.movements();
  const adjustments = await readAdjustments(accounting.dataDirectory);
  return new Set([...accounting.issued.entries, ...movements, ...adjustments].map(({ account }) => account));
}
