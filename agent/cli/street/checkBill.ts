/** `edso street check-bill`: recomputes a bill's amounts from this gateway's ledger. */

import { isDeepStrictEqual } from "node:util";
import { Command } from "commander";
import type { Bill } from "../../api/printed/bills.ts";
import { lineSums } from "../../app/accounts/bills/billChanges.ts";
import { isLedgerLine } from "../../app/accounts/bills/lineOrigin.ts";
import { withRoundingShare } from "../../app/accounts/bills/runRounding.ts";
import { isOffLedger } from "../../app/accounts/books/reservedTexts.ts";
import { centsIn } from "../../app/accounts/document/billDocument.ts";
import { streetMoveText } from "../../app/accounts/history/entryTexts.ts";
import { localText } from "../../app/accounts/site/siteAccounts.ts";
import { withRatesOf } from "../../app/accounts/street/convertedDifferences.ts";
import { assertHeld, type PartSums, sumParts } from "../../app/accounts/street/periodCharges.ts";
import { assertSettled } from "../../app/accounts/street/planStreetBills.ts";
import { householdOf, type StreetAccounts } from "../../app/accounts/street/streetAccounts.ts";
import { streetFigures } from "../../app/accounts/street/streetFigures.ts";
import { billPaymentOf, owedCents, paymentsFrom } from "../../app/accounts/street/streetPayments.ts";
import { withMoves } from "../../app/accounts/street/tenancies.ts";
import { TreasuryError } from "../../app/accounts/street/treasuryError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { FINAL_SETTLEMENT_REVISION } from "../../core/ledger/reports/difference.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { intervalIndex } from "../../core/units.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { centsText, printLines } from "../accounts/session.ts";
import { type StreetSession, withStreetSession } from "../accounts/streetSession.ts";
import { type BaseDependencies, withVerify } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";

/** A street's bill has a few dozen lines and payments. */
const MAX_BILL_BYTES = 1_048_576;
const MAX_DIGITS = 6;
/** The two balances and the share of the rounding can each add a cent to what the lines leave over. */
const MAX_ROUNDING_CENTS = 3;

export function checkBillCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("check-bill"))
    .description("recompute a bill from this gateway's ledger")
    .argument("<file>", "the bill's .json file")
    .action(async (path: string, flags: GatewayFlags) =>
      withStreetSession(flags, await withVerify(dependencies), (session) => check(session, path)),
    );
}

async function check(session: StreetSession, path: string): Promise<void> {
  const own = session.street;
  const bill = billIn(await readInputFile(path, MAX_BILL_BYTES), own);
  if (bill === null) throw new TreasuryError("BILL_DIFFERS", { why: `${path} is not a bill of this street` });
  const households = withMoves(own.households, bill.moves ?? [], own.genesis.intervalMs);
  const street = { ...own, households, settings: { ...own.settings, digits: bill.style.digits } };
  const household = householdOf(street, bill.account);
  const period = checkablePeriod(street, bill);
  const posted = (await paymentsFrom(street, period.from)).filter(
    ({ account }) => account === household.account,
  );
  const { sums } = await sumParts(withRatesOf(street, bill), period, [{ ...period, household, kept: bill }]);
  assertCheckable(street, bill, sums);
  // Which bills took a cent of the rounding depends on the treasurer's earlier bills, so only its size is checked.
  const share = [-1, 1].find((cents) => -cents === bill.figures.balanceRoundingCents) ?? 0;
  const differences = sums[0]?.differences ?? 0n;
  const isPlain =
    hasOnlyOwnPeriod(bill, differences + (sums[0]?.moved ?? 0n)) &&
    !posted.some(({ reason }) => isOffLedger({ text: reason }));
  const stated = amountsOf(bill, bill, isPlain);
  const differing = sums.flatMap((one) => {
    const { figures, prices } = streetFigures(street, one, posted);
    const offLedgerMicroCoins = `${-one.differences - one.moved}`;
    const shared = withRoundingShare(figures, share);
    const computed = amountsOf({ figures: shared, prices, offLedgerMicroCoins }, bill, isPlain);
    return Object.keys(stated).filter((name) => !isDeepStrictEqual(stated[name], computed[name]));
  });
  // The ledger may have later payments than the bill, and a payment that was waiting has a later time by now.
  const since = posted
    .filter(({ interval, reason }) => interval >= period.to && !isOffLedger({ text: reason }))
    .map((one) => billPaymentOf(street, one).cents);
  const isConverted = bill.converted !== undefined || bill.style.currency !== own.settings.currency;
  if (!isConverted && (bill.paymentsSince ?? []).some((payment, index) => payment?.cents !== since[index]))
    differing.push("payments since");
  if (!addsUp(bill)) differing.push("sums");
  if (differing.length > 0)
    throw new TreasuryError("BILL_DIFFERS", { why: `these differ from the ledger: ${differing.join(", ")}` });
  printLines(session, verdictLines(street, bill, differences));
}

/** Returns the bill's period, if this gateway has all of its blocks. */
function checkablePeriod(street: StreetAccounts, { figures }: Bill) {
  const { intervalMs } = street.genesis;
  const period = {
    from: intervalIndex(figures.fromMs / intervalMs),
    to: intervalIndex(figures.toMs / intervalMs),
  };
  assertSettled(street, period);
  assertHeld(
    street,
    period.from,
    "check the bill on the deputy's gateway, which `edso street treasurer` names",
  );
  return period;
}

/** @param differences what the final settlement has added to the balance in the bill's period */
function verdictLines(street: StreetAccounts, bill: Bill, differences: bigint): readonly string[] {
  const household = householdOf(street, bill.account);
  const { finalSettlement } = bill;
  const offLedger = owedCents(-BigInt(bill.offLedgerMicroCoins ?? 0) - differences, bill.style);
  const earlier = finalSettlement?.hasDifferences ? "the final settlement of earlier periods, " : "";
  return [
    `the bill for account ${household.account} (${household.name}) matches the ledger`,
    `total ${centsText(street.settings, bill.figures.totalCents)}, balance at the end of the period ${centsText(street.settings, bill.figures.dueCents)}`,
    finalSettlement === undefined || finalSettlement.sinceMs >= bill.figures.toMs
      ? "the bill does not include the final settlement, so its late energy has the ledger's prices"
      : `the final settlement (revision ${finalSettlement.revision}) changed the total by ${centsText(street.settings, owedCents(differences, bill.style))}`,
    ...(bill.moves ?? []).map(
      (after) =>
        `the treasurer has entered that ${streetMoveText(street, { kind: "street-move", before: null, after })}`,
    ),
    ...(offLedger === 0
      ? []
      : [
          `of this balance, ${centsText(street.settings, offLedger)} comes from ${earlier}${bill.moves ? "moves, " : ""}fees, adjustments, decisions about doubts or a change of currency, which the ledger does not determine`,
        ]),
  ];
}

/** Refuses to judge a bill whose final settlement this gateway cannot repeat. */
function assertCheckable(street: StreetAccounts, { finalSettlement }: Bill, sums: readonly PartSums[]): void {
  const { revision = FINAL_SETTLEMENT_REVISION } = finalSettlement ?? {};
  if (revision !== FINAL_SETTLEMENT_REVISION)
    throw new TreasuryError("BILL_NOT_CHECKED", {
      why: `not checked: the bill uses revision ${revision} of the final settlement, and this release has revision ${FINAL_SETTLEMENT_REVISION}`,
    });

  const [span] = sums.flatMap(({ unchecked }) => unchecked);
  if (span !== undefined && !finalSettlement?.isIncomplete)
    throw new TreasuryError("BILL_NOT_CHECKED", {
      why: `not checked: the bill settles late energy from ${localText(street, span.from)}, and this gateway lacks the blocks of that time`,
    });
}

/** Returns true if a bill has nothing but the ledger's figures and the differences of its own period. */
function hasOnlyOwnPeriod({ figures, offLedgerMicroCoins = "0" }: Bill, differences: bigint): boolean {
  return (
    BigInt(offLedgerMicroCoins) === -differences &&
    figures.lines.every(isLedgerLine) &&
    figures.payments.every(({ atMs }) => atMs >= figures.fromMs)
  );
}

function addsUp({ figures, style }: Bill): boolean {
  const { openingCents, totalCents, payments, balanceRoundingCents = 0, dueCents, lines } = figures;
  return (
    openingCents + totalCents + centsIn(payments) + balanceRoundingCents === dueCents &&
    lines.every(({ cents, microCoins }) => Math.abs(cents - owedCents(-BigInt(microCoins), style)) <= 1) &&
    dueCents === owedCents(-BigInt(figures.dueMicroCoins), style) &&
    Math.abs(totalCents - centsIn(lines)) <= lines.length + MAX_ROUNDING_CENTS
  );
}

/**
 * Returns what the ledger determines. Tax rates and the recipient come from the treasurer, and so do the total and the
 * opening balance of a bill that has more than the ledger's figures for its period.
 */
function amountsOf(
  { figures, prices, offLedgerMicroCoins = "0" }: Pick<Bill, "figures" | "prices" | "offLedgerMicroCoins">,
  checked: Bill,
  isPlain: boolean,
): Readonly<Record<string, unknown>> {
  const lines = figures.lines.filter(isLedgerLine);
  const payments = figures.payments.filter((one) => one.atMs >= figures.fromMs && !isOffLedger(one));
  return {
    lines: lineSums({ lines }),
    // A bill of an earlier release marks no sales, and does not divide late energy.
    prices: prices?.flatMap(({ isSale: _, ...price }) => (price.kind === "late" ? [] : price)),
    ...(isPlain && { total: figures.totalCents, "opening balance": figures.openingCents }),
    rounding: figures.balanceRoundingCents ?? 0,
    payments: checked.converted === undefined ? payments : payments.length,
    "closing balance": [
      BigInt(figures.dueMicroCoins) - BigInt(offLedgerMicroCoins),
      isPlain && figures.dueCents,
    ],
  };
}

/** Parses an untrusted file far enough to compare it. Returns null if it is no bill of this street. */
function billIn(saved: Uint8Array, { genesis }: StreetAccounts): Bill | null {
  try {
    const bill: Bill = JSON.parse(new TextDecoder().decode(saved));
    const {
      figures,
      style,
      account,
      finalSettlement,
      paymentsSince = [],
      moves = [],
      offLedgerMicroCoins = "0",
    } = bill;
    const amounts = [
      figures.dueMicroCoins,
      offLedgerMicroCoins,
      ...figures.lines.map((line) => line.microCoins),
    ];
    const isBoundary = (ms: number) => Number.isSafeInteger(ms) && ms >= 0 && ms % genesis.intervalMs === 0;
    const isWellFormed =
      [figures.fromMs, figures.toMs].every(isBoundary) &&
      figures.fromMs < figures.toMs &&
      amounts.every((amount) => /^-?\d{1,20}$/.test(amount)) &&
      [account, ...figures.lines.map(({ kind }) => kind)].every((text) => typeof text === "string") &&
      [...figures.lines, ...figures.payments, ...paymentsSince].every(({ cents }) =>
        Number.isInteger(cents),
      ) &&
      (finalSettlement === undefined ||
        (Number.isInteger(finalSettlement.revision) && isBoundary(finalSettlement.sinceMs))) &&
      moves.every(({ former, next, atMs }) => /^\d+ \d+$/.test(`${former} ${next}`) && isBoundary(atMs)) &&
      Number.isInteger(style.digits) &&
      style.digits >= 0 &&
      style.digits <= MAX_DIGITS;
    return isWellFormed && bill.ledger?.chainId === chainIdOf(genesis) ? bill : null;
  } catch {
    return null;
  }
}
