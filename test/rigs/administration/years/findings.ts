/** What a run reports when edso does something wrong. */

/** The checks, which docs/contributing/simulations.md#accounts-over-years describes. */
export type Check =
  | "command"
  | "bill-number"
  | "bill-changed"
  | "opening-balance"
  | "charges"
  | "vat"
  | "sepa"
  | "repeated-id"
  | "order-amount"
  | "import"
  | "books"
  | "settlement";

export type Finding = { readonly date: string; readonly check: Check; readonly detail: string };
export type Report = (check: Check, detail: string) => void;
