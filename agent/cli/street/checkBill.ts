/** `edso street check-bill`: recomputes a bill's amounts from this gateway's ledger. */

import { isDeepStrictEqual } from "node:util";
import { Command } from "commander";
import type { Bill } from "../../api/printed/bills.ts";
import { withRoundingShare } from "../../app/billing/bills/runRounding.ts";
import { sumParts } from "../../app/billing/street/periodCharges.ts";
import { assertSettled } from "../../app/billing/street/planStreetBills.ts";
import { householdOf, type StreetAccounts } from "../../app/billing/street/streetAccounts.ts";
import { streetFigures } from "../../app/billing/street/streetFigures.ts";
import { billPaymentOf, paymentsFrom } from "../../app/billing/street/streetPayments.ts";
import { TreasuryError } from "../../app/billing/street/treasuryError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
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
  const street = { ...own, settings: { ...own.settings, digits: bill.style.digits } };
  const [household, { intervalMs }] = [householdOf(street, bill.account), street.genesis];
  const period = {
    from: intervalIndex(bill.figures.fromMs / intervalMs),
    to: intervalIndex(bill.figures.toMs / intervalMs),
  };
  assertSettled(street, period);
  const posted = (await paymentsFrom(street, period.from)).filter(
    ({ account }) => account === household.account,
  );
  const { sums } = await sumParts(street, period, [{ ...period, household }]);
  // Which bills took a cent of the rounding depends on the treasurer's earlier bills, so only its size is checked.
  const share = [-1, 1].find((cents) => -cents === bill.figures.balanceRoundingCents) ?? 0;
  const computed = sums
    .map((one) => streetFigures(street, one, posted))
    .map(({ figures, prices }) => amountsOf({ figures: withRoundingShare(figures, share), prices }));
  const differing = Object.entries(amountsOf(bill)).flatMap(([name, stated]) =>
    computed.every((amounts) => isDeepStrictEqual(stated, amounts[name])) ? [] : [name],
  );
  // The ledger may have later payments than the bill, and a payment that was waiting has a later time by now.
  const since = posted
    .filter(({ interval }) => interval >= period.to)
    .map((one) => billPaymentOf(street, one).cents);
  if ((bill.paymentsSince ?? []).some((payment, index) => payment?.cents !== since[index]))
    differing.push("payments since");
  if (differing.length > 0)
    throw new TreasuryError("BILL_DIFFERS", { why: `these differ from the ledger: ${differing.join(", ")}` });
  printLines(session, [
    `the bill for account ${household.account} (${household.name}) matches the ledger`,
    `total ${centsText(street.settings, bill.figures.totalCents)}, balance at the end of the period ${centsText(street.settings, bill.figures.dueCents)}`,
  ]);
}

/** Returns what the ledger determines. Tax rates and the recipient come from the treasurer. */
function amountsOf({ figures, prices }: Pick<Bill, "figures" | "prices">): Readonly<Record<string, unknown>> {
  return {
    lines: figures.lines.map(({ taxPercent: _, ...line }) => line),
    prices,
    total: figures.totalCents,
    rounding: figures.balanceRoundingCents ?? 0,
    "opening balance": figures.openingCents,
    payments: figures.payments,
    "closing balance": figures.dueCents,
  };
}

/** Parses an untrusted file far enough to compare it. Returns null if it is no bill of this street. */
function billIn(saved: Uint8Array, { genesis }: StreetAccounts): Bill | null {
  try {
    const bill: Bill = JSON.parse(new TextDecoder().decode(saved));
    const { figures, style, account, paymentsSince = [] } = bill;
    const isBoundary = (ms: number) => Number.isSafeInteger(ms) && ms >= 0 && ms % genesis.intervalMs === 0;
    const isWellFormed =
      [figures.fromMs, figures.toMs].every(isBoundary) &&
      figures.fromMs < figures.toMs &&
      figures.lines.every((line) => typeof line.kind === "string") &&
      Array.isArray(paymentsSince) &&
      typeof account === "string" &&
      Number.isInteger(style.digits) &&
      style.digits >= 0 &&
      style.digits <= MAX_DIGITS;
    return isWellFormed && bill.ledger.chainId === chainIdOf(genesis) ? bill : null;
  } catch {
    return null;
  }
}
