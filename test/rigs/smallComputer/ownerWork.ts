/** Issues the month's bills and imports a bank file through the web UI, as the owner's browser does. */
import { setTimeout as sleep } from "node:timers/promises";
import type { BillsPreview, ImportPreview } from "../../../agent/app/accounts/accountingViews.ts";
import { laterDate } from "../../../agent/input/calendar.ts";
import type { AccountsState } from "../../../agent/web/accounts/accountsViews.ts";
import { API, managerOf } from "../../support/accounts/accountsManager.ts";
import { browserAt } from "../../support/web/pageWorld.ts";
import type { Scenario } from "./scenarios.ts";

export type OwnerWork = Awaited<ReturnType<typeof ownerWork>>;
/** Does the work, and may repeat it after a failure. */
export type Attempt = <Result>(work: () => Promise<Result>) => Promise<Result>;

const MONTH_DAYS = 31;
/** The web UI makes one change at a time. After these refusals, it asks the owner to try again. */
const TRY_AGAIN = ["PAGE_CHANGE_UNDER_WAY", "PAGE_REVIEW_OUTDATED", "BOOKS_BUSY"];
const RETRY_MS = 500;

/** Signs in and opens the accounts. The bills cover the last settled days, and the bank file has a payment for each account. */
export async function ownerWork(url: string, { directory, sealedKey }: Scenario, attempt: Attempt) {
  const browser = browserAt(url);
  const { job, signed, upload } = await managerOf({ ...browser, directory }, sealedKey);
  const finished = (action: string, asked: object) =>
    attempt(async () => {
      const result = await job(action, asked);
      if (result.code !== undefined)
        throw new Error(`${action}: ${result.code} ${JSON.stringify(result.detail)}`);
      return result;
    });
  const make = (change: object) =>
    attempt(async () => {
      for (; ; await sleep(RETRY_MS)) {
        const { digest, preview } = await finished("review", change);
        const { code, detail } = await job("commit", signed(change, digest));
        if (code === undefined) return preview;
        if (!TRY_AGAIN.includes(code)) throw new Error(`commit: ${code} ${JSON.stringify(detail)}`);
      }
    });
  const state = (): Promise<AccountsState> => finished("state", {});
  const { settled, accounts, today } = await state();
  const days = { from: [settled.from, laterDate(settled.to, -MONTH_DAYS)].sort()[1], to: settled.to };
  const bills = { kind: "bills", days, corrects: false };
  const payments = accounts.map(({ account }, index) => ({ account, cents: 4_001 + 37 * index }));
  const rows = payments.map(({ account, cents }) => `${today};${account};${(cents / 100).toFixed(2)}\n`);
  const bankFile = async () => {
    const { id } = await upload(`date;account;amount\n${rows.join("")}`);
    return { kind: "import", upload: id, answers: {} };
  };
  return {
    payments,
    state,
    issueBills: (): Promise<BillsPreview> => make(bills),
    reviewBills: async (): Promise<BillsPreview> => (await finished("review", bills)).preview,
    downloadBills: async () => {
      const { id } = await finished("download", { kind: "zip", days });
      const response = await fetch(`${url}${API}/files/${id}`, { headers: { cookie: browser.cookie() } });
      return new Uint8Array(await response.arrayBuffer());
    },
    importPayments: async (): Promise<ImportPreview> => make(await bankFile()),
    reviewPayments: async (): Promise<ImportPreview> => (await finished("review", await bankFile())).preview,
  };
}
