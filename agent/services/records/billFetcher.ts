/**
 * Fetches this household's bills and the GridAdmin's confirmation from the treasurer's gateway. It asks once after its
 * start, and then whenever the ledger shows a change of the accounts. It holds no timer while it has the current list.
 *
 * @source docs/reference/protocol/bill-delivery.md
 */

import { Turns } from "../../base/turns.ts";
import { equalBytes } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { type Hash, hashOf } from "../../core/hash.ts";
import { confirms } from "../../core/ledger/state/treasurerConfirmation.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import {
  BILL_LIST,
  type BillList,
  type ListedBill,
  type ListVersion,
  MAX_DELIVERED_BILLS,
  RECEIVED_CONFIRMATION_FILE,
  RECEIVED_LIST,
  RECEIVED_LIST_FILE,
  type ReceivedList,
  readForm,
} from "../../core/records/billDelivery.ts";
import { MIN_FREE_BYTES } from "../voting/diskGuard.ts";
import { backoffTask } from "./backoffTask.ts";
import { askForBills, askStatus, type RequestModules } from "./billRequests.ts";
import { type DeliveryModules, versionOf } from "./billServer.ts";
import { presentGateways } from "./peerRequests.ts";
import type { RecordsContext } from "./recordsContext.ts";

/** The gateways ask one after another in the roster's order, because the treasurer answers only a few at once. */
const SPACING_MS = 500;
/** A link may still be opening, or the treasurer may not have the block yet. After these tries, blocks set the pace. */
const RETRIES_MS = [0, 5_000, 60_000];

type Modules = DeliveryModules &
  RequestModules &
  Pick<RecordsContext, "clock" | "disk"> & { readonly onConfirmed: () => Promise<void> };

export class BillFetcher {
  readonly #modules: Modules;
  readonly #turns = new Turns();
  readonly #due = backoffTask();
  #isQueued = false;
  #endPause = () => {};

  constructor(modules: Modules) {
    this.#modules = modules;
  }

  /** Fetches in the background whatever is new. Call this after each block and each waiting revision. */
  follow(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    void this.#turns
      .take(() => {
        this.#isQueued = false;
        return this.#fetchIfDue();
      })
      .catch((error: unknown) => this.#modules.logger.error("bills.not-stored", error));
  }

  stop(): Promise<void> {
    this.#endPause();
    return this.#turns.ended();
  }

  async #fetchIfDue(): Promise<void> {
    const { self, ledger, bills, isStopping } = this.#modules;
    const treasurer = this.#modules.treasurer();
    const place = gatewaysOf(ledger.next.roster).findIndex(({ id }) => id === self);
    if (treasurer === null || place < 0) return;

    // Before the first bill, only the confirmation can be missing.
    const { gateway } = treasurer;
    const hasBills = treasurer.revisions[0].lastBill > 0;
    if (!hasBills && (gateway === self || confirms(ledger, gateway, await bills.confirmation("received"))))
      return;

    const version = versionOf(this.#modules, treasurer);
    if (gateway !== self && !presentGateways(this.#modules).includes(gateway)) return;

    await this.#due(`${gateway} ${version.revision} ${version.sequence}`, async () => {
      for (const waitMs of RETRIES_MS) {
        // All homes learn of a change from the same block, so each waits for its turn to spare the
        // treasurer's gateway.
        if (!isStopping()) await this.#pause(waitMs + (place + 1) * SPACING_MS);
        if (isStopping() || this.#modules.treasurer()?.gateway !== gateway) return false;
        const hasAnswered = await this.#fetchConfirmation(gateway);
        if ((!hasBills || (await this.#fetch(gateway, version))) && hasAnswered) return true;
      }
      return false;
    });
  }

  /** Stores the GridAdmin's signature for the treasurer, if there is one. Returns false if the request was lost. */
  async #fetchConfirmation(treasurer: MemberId): Promise<boolean> {
    const { ledger, bills } = this.#modules;
    if (confirms(ledger, treasurer, await bills.confirmation("received"))) return true;
    const status = await askStatus(this.#modules, treasurer);
    const signature = status?.confirmation;
    if (!signature || !confirms(ledger, treasurer, signature)) return status !== null;
    await bills.received.write(RECEIVED_CONFIRMATION_FILE, signature);
    await this.#modules.onConfirmed();
    return true;
  }

  /** Returns true if all bills are stored, and the treasurer knows it. */
  async #fetch(treasurer: MemberId, wanted: ListVersion): Promise<boolean> {
    const { self, bills, logger } = this.#modules;
    const read = readForm(RECEIVED_LIST, await bills.received.read(RECEIVED_LIST_FILE));
    // A list for another key may be that of the household that lived here before.
    const before = read?.member === self ? read : null;
    const stored = new Set<Hash>();
    for (const { hash } of before?.list.bills ?? []) if (await this.#has(hash)) stored.add(hash);
    const list = readForm(BILL_LIST, await this.#ask(treasurer, null, [...stored]));
    // A treasurer's gateway that lacks the newest blocks may have been restored from an old backup.
    if (list === null || list.revision < wanted.revision || list.sequence < wanted.sequence) return false;
    const missing = list.bills.filter(({ hash }) => !stored.has(hash));
    for (const { hash } of missing) if (await this.#fetchBill(treasurer, hash)) stored.add(hash);
    await this.#keep(treasurer, list, before);
    if (missing.length === 0) return true;
    const confirmed = list.bills.flatMap(({ hash }) => (stored.has(hash) ? hash : []));
    const fetched = missing.filter(({ hash }) => stored.has(hash)).length;
    if (fetched > 0) logger.info("bills.received", { fetched });
    return (await this.#ask(treasurer, null, confirmed)) !== null && fetched === missing.length;
  }

  async #has(hash: Hash): Promise<boolean> {
    const bill = await this.#modules.bills.received.read(hash);
    return bill !== null && hashOf(bill) === hash;
  }

  async #fetchBill(treasurer: MemberId, hash: Hash): Promise<boolean> {
    const { bills, disk } = this.#modules;
    if (await this.#has(hash)) return true;
    const hasRoom = (await disk.status()).freeBytes > 2 * MIN_FREE_BYTES;
    const bill = hasRoom ? await this.#ask(treasurer, hash, []) : null;
    if (bill === null || hashOf(bill) !== hash) return false;
    await bills.received.write(hash, bill);
    return true;
  }

  /** Stores the list after its bills, and keeps the earlier bills that it lacks, because accounts can be lost. */
  async #keep(treasurer: MemberId, sent: BillList, before: ReceivedList | null): Promise<void> {
    const { self: member, bills, clock } = this.#modules;
    const withdrawn = (before?.list.bills ?? [])
      .filter((old) => sent.bills.every(({ hash }) => hash !== old.hash))
      .map((old): ListedBill => ({ ...old, state: "withdrawn", date: null, openCents: 0 }));
    const list = { ...sent, bills: [...sent.bills, ...withdrawn].slice(0, MAX_DELIVERED_BILLS) };
    const encoded = (receivedMs: number) =>
      encode(RECEIVED_LIST.write({ member, treasurer, receivedMs, list }));
    if (before === null || !equalBytes(encoded(before.receivedMs), encode(RECEIVED_LIST.write(before))))
      await bills.received.write(RECEIVED_LIST_FILE, encoded(clock.nowMs()));
    const kept = new Set([
      RECEIVED_LIST_FILE,
      RECEIVED_CONFIRMATION_FILE,
      ...list.bills.map(({ hash }) => hash),
    ]);
    for (const name of await bills.received.names()) if (!kept.has(name)) await bills.received.remove(name);
  }

  /** Returns the content of a response that the treasurer's gateway has signed, or null. */
  async #ask(treasurer: MemberId, bill: Hash | null, stored: readonly Hash[]): Promise<Uint8Array | null> {
    const content = await askForBills(this.#modules, treasurer, { bill, stored });
    return typeof content === "string" ? null : content;
  }

  #pause(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.#modules.clock.after(delayMs, resolve);
      this.#endPause = () => {
        cancel();
        resolve();
      };
    });
  }
}
