/**
 * Schemas for the output of `edso bill`. "Cents" means the smallest unit of the currency, and amounts that are owed
 * are positive.
 */

import * as z from "zod";
import { CHARGE_KINDS } from "../../core/site/chargeKinds.ts";
import { finalSettlement } from "./billSettlement.ts";
import { DOUBTS, pointDirection } from "./community.ts";
import { type CrossCheck, crossCheckView } from "./crossCheck.ts";
import { type Doubt, days, decidedDoubts, openDoubts } from "./doubts.ts";

const periodFields = { fromMs: z.int(), toMs: z.int() };

const lineKind = z.enum([
  "energy",
  ...CHARGE_KINDS,
  "fee",
  "carbon",
  "imbalance",
  "reward",
  "member-fee",
  "adjustment",
]);

const isSale = z.literal(true).optional().describe("Present if the recipient is the seller.");

const payment = z.object({
  kind: z.enum(["payment", "bounced", "refund", "transfer", "credit"]),
  atMs: z.int(),
  cents: z.int(),
  text: z.string().optional(),
});

const figures = z.object({
  ...periodFields,
  stays: z.array(z.object({ point: z.string(), ...periodFields })),
  meters: z.array(
    z.object({
      point: z.string(),
      serial: z.string(),
      isOut: z.boolean(),
      ...periodFields,
      startWh: z.int(),
      endWh: z.int(),
    }),
  ),
  meteredWh: z.int(),
  gapWh: z.int(),
  lines: z.array(
    z.object({
      kind: lineKind,
      wh: z.int(),
      cents: z.int(),
      microCoins: z.string(),
      taxPercent: z.number(),
      isSale,
      forBill: z
        .int()
        .optional()
        .describe("Present if the line belongs to the period of this earlier bill, which does not show it."),
      adjustment: z
        .object({ number: z.int(), text: z.string(), days: days.optional() })
        .optional()
        .describe("Present for an entered adjustment, a cancellation (number 0) or a decision (number -1)."),
    }),
  ),
  roundingCents: z.int(),
  totalCents: z.int(),
  taxes: z
    .array(z.object({ percent: z.number(), netCents: z.int(), taxCents: z.int(), isSale }))
    .describe("One entry for each direction and rate. Empty if there are only purchases without tax."),
  openingCents: z.int(),
  payments: z.array(payment),
  balanceRoundingCents: z
    .int()
    .optional()
    .describe(
      "Added to the opening balance, the total and the payments, it gives `dueCents`. Absent means 0.",
    ),
  dueCents: z.int(),
  dueMicroCoins: z.string(),
  months: z.array(z.object({ date: z.string(), localWh: z.int(), supplierWh: z.int(), lateWh: z.int() })),
});
export type Figures = z.infer<typeof figures>;

const paymentTerms = z.object({
  reference: z.string().describe("The account's payment reference (ISO 11649)."),
  dueDate: z.string(),
  holder: z.string(),
  iban: z.string().nullable(),
  bic: z.string().nullable(),
  address: z
    .object({ street: z.string(), postcode: z.string(), town: z.string(), country: z.string() })
    .optional()
    .describe("The account holder's address. Set only if the account can receive Swiss QR-bills."),
  recipientIbanEnd: z.string().nullable().describe("The last four characters of the recipient's IBAN."),
  directDebit: z.object({ creditorId: z.string(), mandateId: z.string() }).nullable(),
});
export type PaymentTerms = z.infer<typeof paymentTerms>;

const priceLine = z.object({
  kind: lineKind,
  part: z.enum(["fee", "carbon", "reward"]).optional().describe("Set for an amount on top of the price."),
  isSale,
  tariff: z.string().optional().describe("The name of a community's tariff."),
  priceMicroCoins: z.int().nullable().describe("The price per kWh or per day. Null if it is an average."),
  wh: z.int(),
  days: z.number().optional(),
  microCoins: z.string(),
  dates: z.array(z.string()).optional().describe("The first and the last day on which the price applied."),
});
export type PriceLine = z.infer<typeof priceLine>;

const taxDetails = z.object({
  status: z
    .enum(["private", "exempt", "taxable", "flat-rate", "reverse-charge"])
    .describe("The recipient's tax status in the bill's period."),
  recipientNumber: z.string(),
  issuerNumber: z.string(),
  issuerAddress: z.string().describe("`address` of bill.yaml, unless `letter.issuer` has its own."),
  exemption: z.string().describe("The reason why the issuer charges no VAT."),
});
export type TaxDetails = z.infer<typeof taxDetails>;

const rates = z.object({
  taxPercent: z.record(z.string(), z.number()),
  price: z.string().optional(),
  memberFee: z.string().optional(),
});
const UNDATED_RATES = "What `rates` would be without the dated changes. Absent if that is the same.";

export const billView = z.object({
  schema: z.literal("edso.bill/1"),
  number: z.int().nullable().describe("The bill number, or null for a draft."),
  corrects: z.int().nullable(),
  issuedMs: z.int(),
  site: z.string(),
  isStreet: z
    .literal(true)
    .optional()
    .describe("Present on a street's bill. `site` is then the street's name."),
  isUnregistered: z
    .literal(true)
    .optional()
    .describe(
      "Present if the street was not registered in the period, so that the supplier also bills the shared energy.",
    ),
  savedCents: z
    .int()
    .optional()
    .describe("Present if sharing saved a street's household money, against the supplier's prices."),
  finalSettlement: finalSettlement
    .optional()
    .describe("Absent on a site's bill, and on a street's bill that has only the ledger's settlement."),
  doubts: decidedDoubts,
  moves: z
    .array(z.object({ former: z.string(), next: z.string(), atMs: z.int() }))
    .optional()
    .describe(
      "The dated moves in a street's home. From `atMs` on, the account `next` pays in place of `former`.",
    ),
  movedMicroCoins: z
    .string()
    .optional()
    .describe("What these moves add to the ledger's charges to this account in the period."),
  cancels: z.int().optional().describe("The number of the cancelled bill, whose period is not charged."),
  followsCommunity: z
    .literal(true)
    .optional()
    .describe(
      "Present on the first bill after a street's time as a community. It leaves out the ledger's earlier charges.",
    ),
  account: z.string(),
  letter: z.object({
    issuer: z.string(),
    name: z.string(),
    address: z.string(),
    notes: z.string(),
    footer: z.string().optional(),
  }),
  style: z.object({
    language: z.enum(["en", "de"]),
    currency: z.string().nullable(),
    digits: z.int(),
    timeZone: z.string(),
    firstBill: z
      .string()
      .optional()
      .describe(
        "A community's chosen first number. Documents show each number with its prefix and its width.",
      ),
    series: z
      .array(z.object({ from: z.int(), first: z.string() }))
      .optional()
      .describe(
        "The restarts of the printed numbers so far. Bill `from` shows `first`, and later ones count on.",
      ),
  }),
  figures,
  taxDetails: taxDetails
    .optional()
    .describe("Absent on the house's statement, and on a bill that does not separate purchases from sales."),
  follows: z.int().optional().describe("The bill with whose closing balance this one opens."),
  isCarriedForward: z
    .literal(true)
    .optional()
    .describe("A later bill had its balance when it was issued, so it asks for no payment."),
  converted: z
    .object({ currency: z.string(), digits: z.int(), cents: z.int(), rate: z.string() })
    .optional()
    .describe("The previous balance in the former currency, and how many of its units make a new one."),
  offLedgerMicroCoins: z
    .string()
    .optional()
    .describe("The part of the closing balance that the ledger's balance at that time does not include."),
  rates: rates.optional().describe("The settings of the bill's first day, which a correction uses again."),
  undatedRates: rates.optional().describe(UNDATED_RATES),
  terms: paymentTerms.optional(),
  paymentsSince: z
    .array(payment)
    .optional()
    .describe("The payments from the period's end to the bill's date."),
  prices: z.array(priceLine).optional().describe("The lines of `figures`, divided by price."),
  labels: z.record(z.string(), z.string()).optional().describe("The names of the flats as they were listed."),
  lastYearWh: z.int().optional().describe("The consumption in the same period a year earlier."),
  replaced: z
    .object({
      issuedMs: z.int(),
      name: z.string(),
      address: z.string(),
      figures,
      taxDetails: taxDetails.optional(),
    })
    .optional()
    .describe("The bill that this one corrects."),
  ledger: z.object({ chainId: z.string(), height: z.int(), blockHash: z.string() }),
  salt: z.string(),
});

const tariff = z.object({ buyerPrice: z.string().optional(), sellerPrice: z.string().optional() });

const communityRates = rates.extend({
  ...tariff.shape,
  netPrices: z.literal(true).optional(),
  tariffs: z.record(z.string(), tariff).optional(),
});

/** A community's bill states the grid operator's files in place of a block. */
export const communityBillView = billView
  .omit({
    ledger: true,
    isStreet: true,
    isUnregistered: true,
    savedCents: true,
    finalSettlement: true,
    moves: true,
    movedMicroCoins: true,
    followsCommunity: true,
    offLedgerMicroCoins: true,
  })
  .extend({
    schema: z.literal("edso.bill/2"),
    rates: communityRates.optional(),
    undatedRates: communityRates.optional().describe(UNDATED_RATES),
    openingBalance: z
      .string()
      .optional()
      .describe("The member's opening balance that the closing balance includes, in micro-coins."),
    hasOpeningBalance: z
      .literal(true)
      .optional()
      .describe("Present on a member's first bill if it opens with a balance from other software."),
    operator: z.object({
      points: z.array(z.object({ point: z.string(), direction: pointDirection, wh: z.int() })),
      files: z.array(z.object({ name: z.string(), hash: z.string() })),
      doubts: z.array(z.enum(DOUBTS)).describe("What the treasurer has accepted in the values."),
    }),
  });

type LedgerBill = z.infer<typeof billView>;
type CommunityBill = z.infer<typeof communityBillView>;

/** A bill of either schema. It has `ledger` or `operator`. */
export type Bill = Omit<LedgerBill, "schema" | "ledger" | "rates" | "undatedRates"> &
  Pick<CommunityBill, "rates" | "undatedRates" | "hasOpeningBalance" | "openingBalance"> &
  Pick<LedgerBill | CommunityBill, "schema"> &
  Partial<Pick<LedgerBill, "ledger"> & Pick<CommunityBill, "operator">>;

const standing = z.enum(["new", "issued", "outdated"]);

const lateEnergy = z.array(z.object({ account: z.string(), consumedWh: z.int(), generatedWh: z.int() }));
export type LateEnergy = z.infer<typeof lateEnergy>;

export const billsView = z.object({
  schema: z.literal("edso.bills/1"),
  bills: z.array(z.object({ standing, bill: billView })),
  check: crossCheckView.nullable().describe("The reconciliation of all bills. Null without --all."),
  doubts: openDoubts,
  lateEnergy: lateEnergy
    .optional()
    .describe(
      "The energy of each account that the run covers and that was settled late, without what a home generated and used itself. Absent if there is none.",
    ),
});

export const communityBillsView = z.object({
  schema: z.literal("edso.bills/2"),
  bills: z.array(z.object({ standing, bill: communityBillView })),
  check: z.null(),
  doubts: openDoubts,
});

export type BillsView = {
  readonly schema: "edso.bills/1" | "edso.bills/2";
  readonly bills: readonly { readonly standing: z.infer<typeof standing>; readonly bill: Bill }[];
  readonly check: CrossCheck | null;
  readonly doubts?: readonly Doubt[];
  readonly lateEnergy?: LateEnergy;
};
