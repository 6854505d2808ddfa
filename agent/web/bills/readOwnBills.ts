/** Reads a household's bills for the web UI. This file is loaded when Money is first opened. */

import { type Bill, billView } from "../../api/printed/bills.ts";
import type { NamedFile } from "../../app/accounts/accounting.ts";
import {
  listedBills,
  type OwnBillsView,
  ownBillDocument,
  ownBillsView,
} from "../../app/accounts/delivery/ownBills.ts";
import type { PageModules } from "../pageModules.ts";

export async function readOwnBills(modules: PageModules): Promise<OwnBillsView | null> {
  const place = await placeOf(modules);
  return ownBillsView(place, modules.clock.nowMs(), await modules.household.paymentsSinceBill());
}

export async function ownBillPdf(modules: PageModules, hash: string): Promise<NamedFile | null> {
  const bill = ownBillDocument(await placeOf(modules), hash);
  if (bill === null) return null;
  const { billPdf } = await import("../../app/accounts/document/billPdf.ts");
  return { name: `${bill.account}-bill-${bill.number}.pdf`, bytes: (await billPdf([bill])).bytes };
}

export function readListedBills(dataDirectory: string, keys: ReadonlySet<string>): readonly Bill[] {
  return [...keys].flatMap((key) => listedBills({ dataDirectory, isBill }, key));
}

function isBill(value: unknown): boolean {
  return billView.safeParse(value).success;
}

async function placeOf({ dataDirectory, accounts }: PageModules) {
  return { dataDirectory, isBill, standing: await accounts.agent().treasurer() };
}
