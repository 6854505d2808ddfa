/** Remembers what the treasurers and the GridAdmin were told about the accounts, and checks what others are told. */
import type { SepaBatch } from "../../../../agent/api/printed/sepa.ts";
import type { Model } from "../model.ts";

/** An entry in the accounts. While they have it, the output of the command `read` contains `text`. */
export type Entry = { readonly read: string; readonly text: string };

/** A take-over that the GridAdmin has agreed to. */
export type Handover = {
  readonly gateway: string;
  readonly former: string | null;
  /** The IBANs in the review. */
  readonly ibans: readonly string[];
  /** True if the review warned of a loss, and the former gateway was unreachable or the user chose that loss. */
  readonly mayLose: boolean;
};

type Write = Entry & { readonly gateway: string; readonly key: string };

export class AccountsModel {
  /** The acknowledged writes that the accounts must have, by what they set. */
  readonly #writes = new Map<string, Write>();
  /** The former treasurers whose further writes the GridAdmin has given up. */
  readonly #givenUp = new Set<string>();
  readonly #confirmed = new Set<string>();
  readonly #seenIbans = new Set<string>();
  /** The cents that adjustments have made due, less those that were ordered, by the kind of order and the account. */
  readonly #due = new Map<string, number>();
  readonly #orders = new Set<string>();
  readonly #model: Model;

  constructor(model: Model) {
    this.#model = model;
  }

  /** Returns the commands that show all acknowledged writes. */
  reads(): readonly string[] {
    return [...new Set([...this.#writes.values()].map(({ read }) => read))];
  }

  /**
   * Records a write that replaces any earlier one with the same key.
   *
   * @param isSure false if the user was warned that the write may be lost
   */
  noteWrite(gateway: string, key: string, entry: Entry, isSure: boolean): void {
    if (isSure && !this.#givenUp.has(gateway)) this.#writes.set(key, { ...entry, gateway, key });
    else this.#writes.delete(key);
  }

  noteHandover({ gateway, former, ibans, mayLose }: Handover): void {
    this.#confirmed.add(gateway);
    for (const iban of ibans) this.#seenIbans.add(iban);
    if (former !== null) this.#givenUp.delete(gateway);
    if (!mayLose) return;
    this.#writes.clear();
    if (former !== null && former !== gateway) this.#givenUp.add(former);
  }

  /** A treasurer whom the GridAdmin has confirmed may name another bank account. */
  noteIban(gateway: string, iban: string): void {
    if (this.#confirmed.has(gateway)) this.#seenIbans.add(iban);
  }

  noteDue(kind: SepaBatch["kind"], account: string, cents: number): void {
    this.#due.set(`${kind} ${account}`, (this.#due.get(`${kind} ${account}`) ?? 0) + cents);
  }

  /** Checks a SEPA file that came without a warning, and that the treasurer therefore gives to the bank. */
  checkOrders(gateway: string, { kind, number, orders }: SepaBatch): void {
    for (const { account, bill, cents } of orders) {
      const order = `the ${kind} for bill ${bill} of account ${account}`;
      this.noteDue(kind, account, -cents);
      if (this.#orders.has(order) || (this.#due.get(`${kind} ${account}`) ?? 0) < 0)
        this.#model.report("ordered-twice", `file ${number} on ${gateway} repeats ${order}`);
      this.#orders.add(order);
    }
  }

  /** Checks the output of one of {@link reads} on the gateway that says it has the current accounts. */
  checkAccounts(gateway: string, read: string, output: string): void {
    for (const write of this.#writes.values())
      if (write.read === read && !output.includes(write.text))
        this.#model.report(
          "write-lost",
          `${gateway} lacks ${write.key}: ${write.text} from ${write.gateway}`,
        );
  }

  /** Checks a household's request to pay. `sender` is the home that its gateway names as the treasurer's. */
  checkRequest(home: string, sender: string | null, iban: string): void {
    if (sender === null || !this.#confirmed.has(sender))
      this.#model.report("unconfirmed-treasurer", `${home} is asked to pay a bill from ${sender}`);
    else if (!this.#seenIbans.has(iban))
      this.#model.report("unseen-payee", `${home} is asked to pay to ${iban}`);
  }
}
