/** A site's side of the operations that the web UI offers to its manager. */

import { randomBytes } from "node:crypto";
import { changeTenants } from "../../../config/stored/tenantsFile.ts";
import { GRID_ADMIN } from "../../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../../core/ledger/transactions/validateTransaction.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { Gap } from "../../../core/metering/coverage.ts";
import { holderAt } from "../../../core/site/tenancy.ts";
import { intervalIndex } from "../../../core/units.ts";
import { dateAt, firstOfDate } from "../../../input/calendar.ts";
import { listAsCsv } from "../../../input/listFile.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";
import type { Identity } from "../../../ports/signer.ts";
import { refusedTexts } from "../../admin/readQueue.ts";
import type { Accounting, Days, NamedFile, Plan, TypedMove } from "../accounting.ts";
import type { AccountsOverview, BillsPreview, MovesPreview } from "../accountingViews.ts";
import { saveBill } from "../bills/billFiles.ts";
import { centsOf } from "../bills/figures.ts";
import { crossCheck } from "../bills/invoice.ts";
import { flatsOf, overviewOf } from "../bills/overview.ts";
import { planBills } from "../bills/planBills.ts";
import { loadBillDocument, siteClaims, siteDocumentOf } from "../bills/siteDocuments.ts";
import { type BillDocument, openCents } from "../document/billDocument.ts";
import { entered } from "../entryError.ts";
import { parseMoveList } from "../moves/moveList.ts";
import { previewMoves } from "../moves/movePreview.ts";
import { planMoves } from "../moves/planMoves.ts";
import { typedMove } from "../moves/typedMove.ts";
import { paymentSteps, siteImportTerms } from "../payments/sitePayments.ts";
import { type OpenAccounts, submitSteps } from "./openAccounts.ts";
import { ALL_TIME, accountsOf, eventsOf, pointName, settledPart } from "./siteAccounts.ts";
import { settledWhole } from "./typedValues.ts";

export function siteAccounting(site: OpenAccounts): Accounting {
  const { keeper, siteAccounts, settings, tenants } = site;
  const { dataDirectory } = keeper.place;
  return {
    settings,
    overview: async () => overview(site),
    claims: () => siteClaims(keeper, siteAccounts, settings),
    planBills: (days, corrects) => billsPlan(site, days, corrects),
    bills: (days, standing, corrects) => documents(site, days, standing, corrects),
    bill: async (number) => {
      const entry = eventsOf(siteAccounts, "bill").find((one) => one.number === number);
      return entry && isInBlock(site, number) ? loadBillDocument(dataDirectory, siteAccounts, entry) : null;
    },
    importTerms: () => siteImportTerms({ dataDirectory, siteAccounts, tenants, settings, nowMs: Date.now() }),
    book: async (bookings, admin) =>
      void (await submitSteps(site, paymentSteps(siteAccounts, bookings), admin)),
    planMoves: (moves, dates) => movesPlan(site, moves, dates),
  };
}

function overview({
  siteAccounts,
  tenants,
  settings,
  nextSequence,
  refused,
}: OpenAccounts): AccountsOverview {
  const { genesis, state, time, tenancies } = siteAccounts;
  const { from, to } = settledPart(siteAccounts, ALL_TIME);
  const { accounts } = overviewOf(siteAccounts, tenants, settings);
  return {
    kind: "site",
    name: genesis.microgridId,
    settled: { from: dateAt(time, from * genesis.intervalMs), to: dateAt(time, to * genesis.intervalMs) },
    accounts: accounts.filter(({ account }) => account !== HOUSE),
    flats: [...flatsOf(siteAccounts)].map(([name, point]) => {
      const account = holderAt(tenancies, point, state.nextInterval);
      return { name, account: account === HOUSE ? null : account };
    }),
    waiting: nextSequence - 1 - lastSequence(state, GRID_ADMIN),
    lost: refusedTexts(refused),
  };
}

async function plannedBills(
  { keeper, siteAccounts, settings, tenants }: OpenAccounts,
  days: Days,
  corrects: boolean,
) {
  const { time, genesis, since } = siteAccounts;
  const period = settledWhole(siteAccounts, {
    from: intervalIndex(Math.max(since, firstOfDate(time, days.from, genesis.intervalMs))),
    to: firstOfDate(time, days.to, genesis.intervalMs),
  });
  const request = { accounts: accountsOf(siteAccounts), period, settings, tenants, corrects };
  return { period, ...(await planBills(keeper, siteAccounts, { ...request, nowMs: Date.now() })) };
}

async function billsPlan(site: OpenAccounts, days: Days, corrects: boolean): Promise<Plan<BillsPreview>> {
  const { keeper, siteAccounts, settings } = site;
  const { bills, steps, usage, period } = await plannedBills(site, days, corrects);
  const check = crossCheck(
    usage,
    bills.map(({ bill }) => bill.figures),
    settings,
  );
  const isOpen = ({ from, to, before }: Gap) => before !== null && from < period.to && to >= period.from;
  const preview: BillsPreview = {
    bills: bills.map(
      ({ standing, bill: { number, corrects, account, letter, figures, paymentsSince = [] } }) => ({
        standing: standing !== "new" && !isInBlock(site, number) ? "waiting" : standing,
        ...{ number: number ?? 0, corrects, account, name: letter.name },
        wh: figures.meteredWh + figures.gapWh,
        totalCents: figures.totalCents,
        openCents: openCents({ dueCents: figures.dueCents, paymentsSince }),
      }),
    ),
    check: { ...check, ledgerCents: check.supplierCents + check.leviesCents + check.tradeRoundingCents },
    unread: [...siteAccounts.points.keys()]
      .filter((point) => siteAccounts.state.members.get(point)?.coverage.gaps.some(isOpen))
      .map((point) => pointName(siteAccounts, point)),
  };
  const commit = async (admin: () => Promise<Identity>) => {
    const signer = await admin();
    for (const { standing, bill } of bills)
      if (standing === "new") await saveBill(keeper.place.dataDirectory, bill);
    await submitSteps(site, steps, signer);
  };
  return { preview, commit };
}

async function documents(
  site: OpenAccounts,
  days: Days,
  wanted: "issued" | "draft",
  corrects: boolean,
): Promise<readonly BillDocument[]> {
  const { bills } = await plannedBills(site, days, corrects);
  const chosen = bills.flatMap(({ standing, bill }) => {
    if (wanted === "draft") return standing === "new" ? [{ ...bill, number: null }] : [];
    return standing === "new" ? [] : [bill];
  });
  // A file without the bills that are still waiting would look complete.
  if (wanted === "issued" && chosen.some(({ number }) => !isInBlock(site, number))) return [];
  return Promise.all(
    chosen.map((bill) => siteDocumentOf(site.keeper.place.dataDirectory, site.siteAccounts, bill)),
  );
}

async function movesPlan(
  site: OpenAccounts,
  asked: TypedMove | NamedFile,
  dates: DateOrder | undefined,
): Promise<Plan<MovesPreview>> {
  const { keeper, siteAccounts, tenants, settings } = site;
  const list =
    "bytes" in asked
      ? parseMoveList(siteAccounts, asked.name, await listAsCsv(asked.name, asked.bytes), dates)
      : null;
  const typed = "bytes" in asked ? null : typedMove(siteAccounts, asked, entered);
  const moves = list?.moves ?? (typed === null ? [] : [typed]);
  const steps = await planMoves(keeper, siteAccounts, moves);
  const { rows, details, backdated, named } = entered(
    "account",
    previewMoves(siteAccounts, steps, moves, tenants),
  );
  const preview: MovesPreview = {
    report: list && { columns: list.columns, guessedEncoding: list.guessedEncoding },
    moves: rows,
    details,
    backdated: backdated.map(({ account, amount }) => ({ account, cents: centsOf(-amount, settings) })),
  };
  const commit = async (admin: () => Promise<Identity>) => {
    const signer = await admin();
    await changeTenants(keeper.place.dataDirectory, named, randomBytes);
    await submitSteps(site, steps, signer);
  };
  return { preview, commit };
}

/** A bill is handed out only once a block has its hash under its number. */
function isInBlock({ siteAccounts }: OpenAccounts, number: number | null): boolean {
  return number !== null && number <= (siteAccounts.state.accounts?.bills ?? 0);
}
