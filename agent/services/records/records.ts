/**
 * The records service of a running gateway. All of its work is triggered by new blocks, and its failures
 * never stop metering or voting.
 *
 * @source docs/reference/protocol/records.md
 */
import type { AccessView, RecordsOrder, RecordsOrderView, RecordsView } from "../../api/records.ts";
import { Turns } from "../../base/turns.ts";
import { isStopped } from "../../core/council/council.ts";
import { accept, type Verdict } from "../../core/verdict.ts";
import type { Cancel } from "../../ports/clock.ts";
import { answerQuestion } from "./answers.ts";
import { eraseIfUnwanted, runOwnerCommand } from "./ownerCommands.ts";
import { openParts, type RecordsParts } from "./parts.ts";
import { isCurrent, type RecordsModules } from "./recordsContext.ts";
import { accessView, type RecordNotice, recordNotices, recordsView } from "./recordsViews.ts";

/** The delay after a block, so that the other gateways have it too. */
const PAUSE_MS = 5_000;

/** Runs the maintenance of the records after each block, and serves their API. */
export class Records {
  readonly #modules: RecordsModules;
  readonly #parts: RecordsParts;
  readonly #orders = new Turns();
  /** The tasks in progress. A slow neighbour or store delays only its own task. */
  readonly #busy = new Set<unknown>();
  /** The tasks whose last run failed. */
  readonly #failed = new Set<unknown>();
  #cancel: Cancel | null = null;
  #atHome: Promise<void> = Promise.resolve();

  private constructor(modules: RecordsModules, parts: RecordsParts) {
    this.#modules = modules;
    this.#parts = parts;
  }

  /**
   * Loads the stored state and starts answering requests.
   *
   * @throws RecordsError `RECORDS_DISK`
   */
  static async open(modules: RecordsModules): Promise<Records> {
    const parts = await openParts(modules);
    modules.line.serve(({ peerId, bytes }) => {
      const { next, state } = modules.ledger;
      const isGateway = next.roster.members.some((one) => one.peerId === peerId && !isStopped(state, one.id));
      return answerQuestion(modules, parts, bytes, isGateway ? "gateway" : "reader");
    });
    return new Records(modules, parts);
  }

  async stop(): Promise<void> {
    this.#cancel?.();
    this.#modules.line.serve(null);
    this.#modules.close();
    await this.#atHome;
  }

  wake(): void {
    const { clock, ledger } = this.#modules;
    this.#cancel ??= clock.after(Math.min(PAUSE_MS, ledger.next.genesis.intervalMs / 10), () => {
      this.#atHome = this.#work().finally(() => {
        this.#cancel = null;
      });
    });
  }

  list(): RecordsView {
    return recordsView(this.#modules, this.#parts);
  }

  access(): AccessView {
    return accessView(this.#modules, this.#parts);
  }

  notices(): readonly RecordNotice[] {
    return [
      ...recordNotices(this.#modules, this.#parts),
      ...(this.#failed.size > 0 ? [{ code: "RECORDS_DISK" } as const] : []),
    ];
  }

  async order(order: RecordsOrder): Promise<Verdict<RecordsOrderView>> {
    const done = await this.#orders.take(() => runOwnerCommand(this.#modules, this.#parts, order));
    if (done.kind !== "accept") return done;
    if (order.kind === "seal") this.wake();
    return accept({ schema: "edso.records-order/1", kind: order.kind, sequence: done.value });
  }

  answer(question: Uint8Array): Promise<Uint8Array> {
    return answerQuestion(this.#modules, this.#parts, question, "home");
  }

  async #work(): Promise<void> {
    const {
      holdings,
      desk: accessRequests,
      audit,
      decisions,
      inquiries,
      sealer,
      repair,
      receipts,
      copies,
    } = this.#parts;
    accessRequests.forgetOld();
    await this.#attempt("sweep", () => holdings.sweep());
    await this.#attempt("room", () => holdings.freeUpSpace());
    await this.#attempt("audit", () => audit.follow());
    if (!isCurrent(this.#modules)) return;
    await this.#attempt("erase", () => eraseIfUnwanted(this.#modules, holdings));
    await this.#attempt("inquiries", () => inquiries.submit());
    await this.#attempt("decisions", () => decisions.submit());
    await this.#attempt("seal", () => sealer.submitNext());
    await this.#attempt("wrap", () => sealer.wrapForGrants());
    await this.#attempt("check", () => holdings.check());
    void this.#attempt("repair", () => repair.checkCopies());
    void this.#attempt("receipts", () => receipts.collect());
    for (const copy of copies) void this.#attempt(copy.store.url, () => copy.synchronise(holdings, sealer));
  }

  async #attempt(work: string, act: () => Promise<void>): Promise<void> {
    if (this.#busy.has(work) || this.#modules.isStopping()) return;
    this.#busy.add(work);
    try {
      await act();
      this.#failed.delete(work);
    } catch (error) {
      if (!this.#failed.has(work)) this.#modules.logger.error("records.failed", error, { work });
      this.#failed.add(work);
    } finally {
      this.#busy.delete(work);
    }
  }
}
