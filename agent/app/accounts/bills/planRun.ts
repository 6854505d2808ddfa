/**
 * Determines which bills a period needs, for every kind of accounts. No interval is billed twice to the same account:
 * an issued bill stays valid until it is corrected, and the time before and after it gets separate bills.
 *
 * @source docs/reference/bills.md, "Periods"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill, BillsView } from "../../../api/printed/bills.ts";
import type { Doubt } from "../../../api/printed/doubts.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { pause } from "../../../base/pausable.ts";
import type { Decision } from "../../../config/stored/decisionsFile.ts";
import type { Tenants } from "../../../config/stored/tenantsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import type { Findings } from "../doubts/findings.ts";
import { type JudgedDoubts, judgeDoubts, NO_DOUBTS } from "../doubts/judgeDoubts.ts";
import { statedDoubts } from "../doubts/statedDoubts.ts";
import { affectsLaterBills, settlesEarlierBill } from "./billChanges.ts";
import { billLostError } from "./billFiles.ts";
import { type BillInputs, partsToCompare } from "./compareBill.ts";
import {
  type ChainDrafts,
  type ChainPass,
  type ChainSource,
  continuePreviousBill,
} from "./continuePreviousBill.ts";
import {
  type BillCircumstances,
  cancellationOf,
  decideBill,
  type KeptDetail,
  keptDetailsOf,
} from "./decideBill.ts";
import { numberingOfRun } from "./numbering.ts";
import {
  alignedPeriod,
  type Calendar,
  dividedAtBills,
  dividedAtStatus,
  isFollowed,
  type Part,
  partsOf,
  recordedRates,
} from "./runParts.ts";

export type RunRequest = {
  readonly accounts: readonly SiteAccount[];
  readonly period: Period;
  /** Whether to replace the bills that no longer match the ledger, their period's settings or the recipient. */
  readonly corrects: boolean;
  /** Whether `corrects` also replaces the bills whose issuer, bank details or texts have changed. */
  readonly replaces?: boolean | undefined;
  readonly cancels?: number | undefined;
  readonly nowMs: number;
};

/** The ledger's figures for some parts, as bills without a number. */
export type Drafts = ChainDrafts & {
  /** One for each part. It is null if the gateway no longer has the part's time. */
  readonly bills: readonly (Bill | null)[];
};

/** Where the figures of bills come from. */
export type BillSource<Drafted extends Drafts> = ChainSource & {
  readonly tenants: Tenants;
  readonly lastNumber: number;
  /** The last number before those that a site leaves unused. */
  readonly lastKnownNumber?: number;
  /** True if recipients are asked to pay all that is open to the IBAN on their newest bill. */
  readonly paysToNewestBill?: boolean;
  /** The periods before the requested one that the run also bills. */
  readonly earlier?: readonly Period[];
  /** @param compared the parts of the earlier bills that `redraft` will be asked for */
  draft(parts: readonly Part[], period: Period, compared: readonly Part[]): Promise<Drafted>;
  readonly decisions: readonly Decision[];
  /** Finds the reasons to doubt the bills that the run would issue, and the parts that it would leave without one. */
  findDoubts(
    run: Pick<Run<Drafted>, "bills" | "drafted"> & { readonly parts: readonly Part[] },
  ): Promise<Findings>;
};

export type RunBill = BillsView["bills"][number] & {
  readonly part: Part;
  readonly keeps?: readonly KeptDetail[];
};

export type Run<Drafted> = {
  readonly bills: readonly RunBill[];
  readonly period: Period;
  readonly drafted: Drafted;
  /** The doubts for which the new bills of their accounts wait. */
  readonly doubts: readonly Doubt[];
};

type Pass = ChainPass & {
  readonly source: BillSource<Drafts>;
  readonly request: RunRequest;
  readonly drafted: Drafts;
  readonly doubts: JudgedDoubts;
};

/**
 * Plans bills without saving them. New bills get consecutive numbers. The run also bills a time that was left out
 * before the period, and corrects the later bills of an account whose balance a correction changes. An account
 * with an open doubt gets no new bill.
 *
 * @throws BillingError `BILL_OVERLAPS`, `BILL_CURRENCY`, `BILL_FILE_LOST`, `BOOKS_GONE`
 */
export async function planRun<Drafted extends Drafts>(
  source: BillSource<Drafted>,
  request: RunRequest,
): Promise<Run<Drafted>> {
  const period = await alignedPeriod(source, request.period);
  const unbilled = await source.issued.unbilled(source.adjustments);
  let parts: Part[] = [];
  let periods: Pass["furtherPeriods"] = request.accounts.flatMap((account) =>
    [...(source.earlier ?? periodsBeforeFirstBill(source, account, period)), period].map((one) => ({
      account,
      ...one,
    })),
  );

  // A bill can ask for further periods, which changes the numbers, so the run is planned again until none does.
  for (;;) {
    for (const { account, ...span } of periods) parts.push(...(await partsOf(source, account, span)));
    parts.sort(inOrderOfTime);

    const compared = await earlierParts(source, parts);
    const drafted = await source.draft(parts, period, compared);

    const divided = await Promise.all(
      parts.map((part, at) => dividedAtStatus(source, part, drafted.bills[at] ?? null)),
    );
    if (divided.some(({ length }) => length > 1)) {
      parts = divided.flat();
      periods = [];
      continue;
    }

    const redrafts = new Map<number, Bill | null>();
    for (const part of compared) {
      await pause();
      redrafts.set(part.issued?.number ?? 0, drafted.redraft?.(part) ?? null);
    }

    const passWith = (doubts: JudgedDoubts): Pass => {
      const progress = { planned: new Map(), unbilled: new Set(unbilled), furtherPeriods: [] };
      return { source, request, drafted, redrafts, doubts, ...progress };
    };
    const pass = passWith(NO_DOUBTS);
    const bills = await numberedBills(parts, pass);

    periods = unplannedPeriods(pass.furtherPeriods, parts);
    if (periods.length === 0)
      return { ...(await withDoubts(source, { parts, bills, drafted }, passWith)), period, drafted };
  }
}

/** Plans the bills once more if any is doubtful, because a bill that waits takes no number. */
async function withDoubts<Drafted extends Drafts>(
  source: BillSource<Drafted>,
  run: Parameters<BillSource<Drafted>["findDoubts"]>[0],
  passWith: (doubts: JudgedDoubts) => Pass,
): Promise<Pick<Run<Drafted>, "bills" | "doubts">> {
  const findings = await source.findDoubts(run);
  const doubts = judgeDoubts(findings, source.decisions, source.genesis.intervalMs);
  const bills = findings.size === 0 ? run.bills : await numberedBills(run.parts, passWith(doubts));
  return { bills: withCarriedBalances(bills, source), doubts: doubts.open };
}

function inOrderOfTime(one: Period, other: Period): number {
  return one.from - other.from || one.to - other.to;
}

/** Returns the issued bills before the parts whose differences these may have to settle. */
async function earlierParts(source: BillInputs, parts: readonly Part[]): Promise<readonly Part[]> {
  const found = new Map<number | undefined, Part>();
  for (const { account, from } of parts.filter((part) => part.account !== HOUSE)) {
    await pause();
    for (const part of await partsToCompare(source, account, from)) found.set(part.issued?.number, part);
  }
  return [...found.values()].sort(inOrderOfTime);
}

/** Several new bills can ask for the same further one. */
function unplannedPeriods(asked: Pass["furtherPeriods"], parts: readonly Part[]): Pass["furtherPeriods"] {
  const keyOf = ({ account, from }: Pick<Part, "account" | "from">) => `${account} ${from}`;
  const planned = new Set(parts.map(keyOf));
  return groupsOf(asked, keyOf).flatMap(([first]) => (planned.has(keyOf(first)) ? [] : first));
}

/**
 * A move that is recorded late can give an account a flat before its first bill, in periods that other accounts have
 * bills for. Returns those periods.
 */
function periodsBeforeFirstBill(
  { issued, since, staysOf }: BillSource<Drafts>,
  account: SiteAccount,
  period: Period,
): readonly Period[] {
  const end = Math.min(period.from, issued.current(account)[0]?.from ?? period.from);
  const stays = staysOf?.(account) ?? [];
  const billedTo = issued.boundaries.at(-1) ?? 0;
  const time = { from: intervalIndex(0), to: intervalIndex(Math.min(end, billedTo)) };
  return dividedAtBills(issued, time)
    .slice(1)
    .filter(({ from, to }) => from >= since && stays.some((stay) => stay.from < to && stay.to > from));
}

/** Only an account's last bill asks for money, because it includes the balances of the earlier ones. */
function withCarriedBalances(bills: readonly RunBill[], calendar: Calendar): readonly RunBill[] {
  const last = new Map(bills.map((one) => [one.part.account, one]));
  return bills.map((one) => {
    const { standing, part, bill } = one;
    const isCarried =
      standing === "new" &&
      part.account !== HOUSE &&
      (last.get(part.account) !== one || isFollowed(part, calendar));
    return isCarried ? { ...one, bill: { ...bill, isCarriedForward: true } } : one;
  });
}

async function numberedBills(parts: readonly Part[], pass: Pass): Promise<readonly RunBill[]> {
  const { source, request, drafted, planned } = pass;
  const bills = [] as RunBill[];
  const inSeries = await numberingOfRun(source, request.nowMs);
  let number = source.lastNumber;

  // The numbers must have no gaps, so only a bill that will really be issued takes one.
  for (const [index, part] of parts.entries()) {
    await pause();
    const { account } = part;
    const figures = drafted.bills[index] ?? null;
    const draft = await completeDraft(part, figures && inSeries(figures), pass);

    const decision = decideBill(part, draft, circumstancesOf(part, pass));
    switch (decision.kind) {
      case "skip":
        break;
      case "lost":
        throw billLostError(decision.entry);
      case "outdated":
        bills.push({ standing: "outdated", bill: decision.bill, part });
        break;
      case "keep": {
        const keeps = request.corrects && draft !== null ? keptDetailsOf(part, draft, source.settings) : [];
        bills.push({ standing: "issued", bill: decision.bill, part, keeps });
        break;
      }
      case "issue":
      case "correct": {
        number += 1;
        const bill = { ...inSeries(decision.bill), number, corrects: part.issued?.number ?? null };
        bills.push({ standing: "new", bill, part });
        // The account's next bill opens with this one's balance, so it must be known before that bill is drafted.
        planned.set(account, (planned.get(account) ?? new Map()).set(part.from, bill));
        pass.furtherPeriods.push(...(await dependentBills(part, bill, source)));
        break;
      }
      default:
        decision satisfies never;
    }
  }

  return bills;
}

/** Returns the later bills that must be computed again with a new one. */
async function dependentBills(part: Part, bill: Bill, { issued }: Calendar): Promise<readonly BillEntry[]> {
  const later = issued.current(part.account).filter(({ from }) => from >= part.to);
  if (part.account === HOUSE) return [];
  if (affectsLaterBills(bill, part.kept)) return later;

  // A correction of the tax alone leaves the balance, but a later bill may already have settled that tax.
  if (isDeepStrictEqual(bill.figures.taxes, part.kept?.figures.taxes)) return [];
  const loaded = await Promise.all(later.map(issued.load));
  return loaded.some((one) => one && settlesEarlierBill(one)) ? later : [];
}

function circumstancesOf(part: Part, { source, request, planned, doubts }: Pass): BillCircumstances {
  const { account, issued, from } = part;
  const isNewest = source.issued.current(account).every(({ number }) => number <= (issued?.number ?? 0));
  return {
    corrects: request.corrects,
    replaces: request.replaces === true && from < request.period.to,
    followsNewBill: planned.has(account) && account !== HOUSE,
    isFollowed: isFollowed(part, source),
    waits: doubts.open.some((doubt) => doubt.account === account),
    directsPayments: source.paysToNewestBill === true && isNewest,
  };
}

/** Adds what the ledger does not have. Without the blocks, an issued bill can only get a new recipient. */
async function completeDraft(part: Part, fromLedger: Bill | null, pass: Pass): Promise<Bill | null> {
  const { source, request } = pass;
  const { account, kept } = part;
  if (fromLedger === null) {
    const { name = "", address = "" } = source.tenants[account] ?? {};
    return kept && { ...kept, issuedMs: request.nowMs, letter: { ...kept.letter, name, address } };
  }

  // The months of the chart depend on the time zone, and a change of zone does not make a bill wrong.
  const { months } = (kept && kept.style.timeZone !== source.time.zone ? kept : fromLedger).figures;
  const figures = { ...fromLedger.figures, months };
  const draft = {
    ...fromLedger,
    figures,
    ...recordedRates(part, source.settings),
    ...cancellationOf(kept, request.cancels),
    ...statedDoubts(part, pass.doubts.decided.get(part)),
  };
  return account === HOUSE ? draft : continuePreviousBill(part, draft, pass);
}
