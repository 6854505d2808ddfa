/** The data that the accounts screens receive. Amounts are in the currency's smallest unit. */

import type { MembersPreview, OperatorImportPreview } from "../../api/printed/community.ts";
import type { Progress } from "../../app/accounts/accounting.ts";
import type {
  AccountsOverview,
  AdjustmentPreview,
  BillsPreview,
  ImportPreview,
  MoveOutPreview,
  MovesPreview,
  PaymentPreview,
  SepaPreview,
} from "../../app/accounts/accountingViews.ts";
import type { LastBillPreview } from "../../app/accounts/bills/planLastBill.ts";
import type { DecisionPreview } from "../../app/accounts/doubts/planDecision.ts";
import type { MailServerView } from "../../app/accounts/mail/mailServer.ts";
import type { MailPlan } from "../../app/accounts/mail/planMail.ts";
import type { DeletionPreview } from "../../app/accounts/treasury/planDeletion.ts";
import type { Upgrade } from "../../app/admin/upgrade.ts";
import type { BillingDetails } from "../../config/policy/billingDetails.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import type { Tariff } from "../../config/policy/communitySettings.ts";
import type { Numbering } from "../../input/billNumbers.ts";
import type { ColumnReport } from "../../input/columnReport.ts";
import type { Recipient } from "./accountsRequests.ts";

/** Why a job has failed. `detail` holds explanations, and for a file its faults or columns. */
export type JobRefusal = { readonly code: string; readonly detail: Readonly<Record<string, unknown>> };

export type JobView<Result = unknown> = { readonly id: string } & (
  | { readonly kind: "running"; readonly progress: Progress }
  | { readonly kind: "done"; readonly result: Result }
  | { readonly kind: "failed"; readonly refusal: JobRefusal }
);

export type AccountState = AccountsOverview["accounts"][number] & {
  readonly recipient: Recipient;
  readonly earlierTax: readonly Pick<Recipient, "taxStatus" | "taxNumber" | "taxFrom">[];
  /** The tenant code, or null in a street. */
  readonly code: string | null;
  /** The newest bill, and what is open of all bills. A credit that is not paid out yet is negative. */
  readonly bill: {
    readonly number: string;
    readonly openCents: number;
    /** The part of `openCents` whose due date has passed. */
    readonly overdueCents: number;
    readonly dueDate: string | null;
  } | null;
};

export type AccountsState = Omit<AccountsOverview, "accounts"> & {
  readonly accounts: readonly AccountState[];
  /** The periods of a street's or a site's bills that reach into several months. Present only if there are any. */
  readonly billedAcrossMonths?: readonly { readonly from: string; readonly to: string }[];
  /** The day on which a street's or a site's earliest bill begins. Present only once a bill is issued. */
  readonly firstBilledDay?: string | undefined;
  /** Why the issued bills or the records of SEPA files cannot be read, or are not the current ones. */
  readonly damage: readonly JobRefusal[];
  readonly currency: string | null;
  readonly digits: number;
  readonly timeZone: string;
  readonly numbering: Numbering;
  readonly today: string;
  /** What confirms a signature: the owner's password if the gateway stores the key, or else the key file. */
  readonly signer: "password" | "key-file";
  readonly details: BillingDetails;
  readonly settingChanges: BillSettings["changes"];
  /** The tariffs of a community with their prices of today, also those that only a member names. */
  readonly tariffs: readonly (Tariff & { readonly name: string })[];
  /** True if the prices name the currency, so that the billing details cannot. */
  readonly hasPricedCurrency: boolean;
  /** True if the billing details have everything that issuing a bill needs. */
  readonly canIssue: boolean;
  /** The newest SEPA files. */
  readonly batches: readonly {
    readonly id: string;
    readonly order: "debit" | "payout";
    readonly date: string;
    readonly count: number;
    readonly cents: number;
    readonly isCancelled: boolean;
  }[];
  readonly mailServer: MailServerView | null;
  /** The numbers of the bills that no gateway has confirmed, or null if gateways fetch no bills. */
  readonly undelivered: readonly number[] | null;
  /** The name of the treasurer's home, if that is not this one. */
  readonly otherTreasurer: string | null;
  /** True if the street has no treasurer, and this gateway must take the accounts over before it opens them. */
  readonly lacksTreasurer: boolean;
  /** True if this gateway still has the accounts although another has safely taken them over. */
  readonly asksToDeleteAccounts: boolean;
  /** True if the GridAdmin has not signed for this gateway as a street's treasurer. */
  readonly isUnconfirmed: boolean;
  /** True if a site has bills in a block that wait for their second copy. */
  readonly hasUncopiedBills: boolean;
  readonly maxUploadBytes: number;
  /** The progress of a change that is still being submitted. */
  readonly changing: Progress | null;
};

/** The preview of each kind of change. */
export type Previews = {
  readonly bills: BillsPreview;
  readonly decision: DecisionPreview;
  readonly import: ImportPreview;
  readonly payment: PaymentPreview;
  readonly move: MovesPreview;
  readonly moves: MovesPreview;
  readonly "move-out": MoveOutPreview;
  readonly "street-move": readonly string[];
  readonly members: MembersPreview & { readonly report: ColumnReport; readonly notes: readonly string[] };
  readonly "member-rows": MembersPreview & { readonly notes: readonly string[] };
  readonly "operator-file": OperatorImportPreview;
  readonly sepa: SepaPreview;
  readonly adjustment: AdjustmentPreview;
  readonly mail: MailPlan["preview"];
  readonly assign: readonly string[];
  readonly cash: readonly string[];
  readonly "year-end": readonly string[];
  readonly undo: readonly string[];
  readonly recipient: null;
  readonly details: null;
  readonly erase: readonly string[];
  readonly "delete-accounts": DeletionPreview;
};

export type Review<Preview = unknown> = {
  readonly preview: Preview;
  /** The change is made only if planning it again gives this digest. */
  readonly digest: string;
  /** True if the change needs the GridAdmin's signature. */
  readonly signs: boolean;
  /** True if the change signs nothing but can redirect money, so that it needs the owner's password. */
  readonly needsPassword: boolean;
  /** Present if the signature also upgrades the street's protocol version. */
  readonly upgrade?: Upgrade;
};

/** A file that is ready at `files/` followed by the id of its job. */
export type Download = { readonly name: string; readonly warnings: readonly string[] };

export type LastBillAnswer = LastBillPreview & { readonly isSaved: boolean };
