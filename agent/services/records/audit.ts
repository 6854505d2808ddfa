/**
 * Keeps a local copy of the access decisions about this household's records, taken from their blocks. The
 * ledger state shows when there are new ones.
 */
import { count } from "../../core/codec.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { isMemberSigner } from "../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { DECISION, type Decision } from "../../core/records/decision.ts";
import { fieldsOf, listOf, MEMBER, plain } from "../../core/records/form.ts";
import type { RegisterEntry } from "../../core/records/register.ts";
import { height } from "../../core/units.ts";
import { ownPage, type RecordsModules } from "./recordsContext.ts";
import { StoredValue } from "./storedValue.ts";

/** Only the newest decisions are kept here. The ledger and the statement archives have all of them. */
const MAX_ENTRIES = 500;

/** The number of blocks searched for missing decisions: a month of 15-minute intervals. */
const MAX_BLOCKS = 3_000;

/** A decision, the gateway that made it, and the height of its block. */
export type AuditEntry = { readonly decision: Decision; readonly gateway: MemberId; readonly height: number };

type Kept = Pick<RegisterEntry, "decisions" | "decidedAt"> & { readonly entries: readonly AuditEntry[] };

const KEPT = fieldsOf<Kept>({
  decisions: plain(count()),
  decidedAt: plain(count()),
  entries: listOf(
    fieldsOf<AuditEntry>({ decision: DECISION, gateway: MEMBER, height: plain(count()) }),
    MAX_ENTRIES,
  ),
});

/** The local audit log of access decisions. */
export class Audit {
  readonly #modules: RecordsModules;
  readonly #kept: StoredValue<Kept>;
  /** The ledger's first block when the decisions were last copied. */
  #base = 0;

  constructor(modules: RecordsModules) {
    this.#modules = modules;
    this.#kept = new StoredValue(modules, "audit", KEPT, { decisions: 0, decidedAt: 0, entries: [] });
  }

  open(): Promise<void> {
    this.#base = this.#modules.store.base;
    return this.#kept.open();
  }

  /** The decisions, newest first. */
  get entries(): readonly AuditEntry[] {
    return this.#kept.value.entries;
  }

  /** Copies any new decisions from the ledger. */
  async follow(): Promise<void> {
    await this.#followOlder();
    const { decisions, decidedAt } = ownPage(this.#modules);
    const before = this.#kept.value;
    if (decidedAt <= before.decidedAt) return;
    const lacking = Math.min(
      MAX_ENTRIES,
      decisions > before.decisions ? decisions - before.decisions : decisions,
    );
    const found: AuditEntry[] = [];
    for (
      let at = decidedAt;
      at > Math.max(before.decidedAt, decidedAt - MAX_BLOCKS) && found.length < lacking;
      at -= 1
    ) {
      if (this.#modules.isStopping()) return;
      found.push(...(await this.#entriesAt(at)).toReversed());
    }
    await this.#kept.set({
      decisions,
      decidedAt,
      entries: [...found, ...before.entries].slice(0, MAX_ENTRIES),
    });
  }

  /** Copies the decisions of the older blocks that the agent fetches after it has started from a snapshot. */
  async #followOlder(): Promise<void> {
    const base = this.#modules.store.base;
    const searchedFrom = this.#base;
    const kept = this.#kept.value;
    this.#base = base;
    const lacking = Math.min(MAX_ENTRIES, kept.decisions) - kept.entries.length;
    const lowest = Math.max(1, base, kept.decidedAt - MAX_BLOCKS + 1);
    const found: AuditEntry[] = [];
    for (
      let at = Math.min(searchedFrom - 1, kept.decidedAt);
      at >= lowest && found.length < lacking;
      at -= 1
    ) {
      if (this.#modules.isStopping()) return;
      if (kept.entries.some((entry) => entry.height === at)) continue;
      found.push(...(await this.#entriesAt(at)).toReversed());
    }
    if (found.length === 0) return;
    const entries = [...kept.entries, ...found].sort((one, other) => other.height - one.height);
    await this.#kept.set({ ...kept, entries: entries.slice(0, MAX_ENTRIES) });
  }

  async #entriesAt(at: number): Promise<readonly AuditEntry[]> {
    const { store, self } = this.#modules;
    const stored = await store.block(height(at));
    const read = stored && readBlock(stored.block);
    if (read?.kind !== "accept") return [];
    return read.value.body.transactions.flatMap(({ signed, refusal }) => {
      const { signer: gateway, content } = signed.transaction;
      if (
        refusal !== null ||
        !isMemberSigner(gateway) ||
        content.kind !== "records" ||
        content.act.kind !== "decisions"
      )
        return [];
      return content.act.decisions
        .filter(({ owner }) => owner === self)
        .map((decision) => ({ decision, gateway, height: at }));
    });
  }
}
