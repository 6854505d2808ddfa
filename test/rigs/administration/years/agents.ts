/** The simplified agents that serve the ledger to the commands, and sign the revisions of a street's accounts. */
import { PACKING } from "../../../../agent/adapters/records/packing.ts";
import type { LocalApi } from "../../../../agent/api/endpoints.ts";
import type { TreasurerView } from "../../../../agent/api/treasurer.ts";
import { revisionsOf } from "../../../../agent/app/accounts/treasury/revisions.ts";
import { StoredAccounts } from "../../../../agent/app/accounts/treasury/storedAccounts.ts";
import { hasKnownRevisions } from "../../../../agent/config/stored/accountsFiles.ts";
import { decode } from "../../../../agent/core/codec.ts";
import { AgentError } from "../../../../agent/core/errors.ts";
import { contextOfNext } from "../../../../agent/core/ledger/state/context.ts";
import { gridAdminKeys } from "../../../../agent/core/ledger/state/successions.ts";
import {
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  signedTransaction,
} from "../../../../agent/core/ledger/state/transaction.ts";
import { effectOf } from "../../../../agent/core/ledger/transactions/applyTransactions.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../../agent/core/membership/contracts.ts";
import { unpack } from "../../../../agent/core/membership/enclosure.ts";
import { chainIdOf } from "../../../../agent/core/membership/genesis.ts";
import { blockRun } from "../../../../agent/history/storedBlocks.ts";
import type { RecordFiles } from "../../../../agent/ports/records.ts";
import { ledgerHistory } from "../../../../agent/services/ledger/ledgerHistory.ts";
import { dsoView, transactionView } from "../../../../agent/services/views/governanceView.ts";
import { streetInfoOf } from "../../../../agent/services/views/streetInfoView.ts";
import { tariffView } from "../../../../agent/services/views/tariffView.ts";
import { queuelessChanges } from "../../../support/fakes/queuelessChanges.ts";
import type { Ledger } from "./ledger.ts";

export type Gateway = { readonly directory: string; readonly member: MemberId };

/** As in a real agent, only a new bill or SEPA file gets a revision while this many are waiting. */
const MAX_WAITING_REVISIONS = 2;
const RELEASES = { newest: NEWEST_PROTOCOL_VERSION, hinted: 0, stated: () => new Map() };

export class Agents {
  readonly #ledger: Ledger;
  readonly #nowMs: () => number;
  /** The encrypted copy of the accounts, which every gateway can read. */
  readonly #copy = new Map<string, Uint8Array>();
  /** The gateway that may have a change without a revision. */
  #unrecorded: Gateway | null = null;

  constructor(ledger: Ledger, nowMs: () => number) {
    this.#ledger = ledger;
    this.#nowMs = nowMs;
  }

  /** Returns the agent of a gateway. It has no queue of changes, and settles a block whenever a command waits for one. */
  of(gateway: Gateway): LocalApi {
    const ledger = this.#ledger;
    const self = gateway.member;
    const { context, store } = ledger;
    const noRoute = () => Promise.reject(new AgentError("API_REFUSED", { apiCode: "API_NO_SUCH_ROUTE" }));
    const agent: Partial<LocalApi> = {
      ...ledgerHistory(store, ledger.statements),
      block: store.block,
      ...queuelessChanges((bytes) => agent.submit(bytes)),
      votes: noRoute,
      blocks: (range) => blockRun(store, range),
      tariff: async () => tariffView(context, ledger.state),
      charter: async () => {
        const next = contextOfNext(context, ledger.state);
        return streetInfoOf(
          { self, ledger: { state: ledger.state, next }, releases: RELEASES },
          ledger.waiting,
        );
      },
      dso: async () => {
        while (ledger.waiting.length > 0) await ledger.settleUntil(ledger.state.nextInterval + 1);
        return dsoView(context, ledger.state, self);
      },
      submit: async (file) => {
        const read = decode(unpack(file).signed, signedTransaction, MAX_TRANSACTION_BYTES);
        if (read.kind !== "accept") throw new AgentError("API_REFUSED", { apiCode: read.code });
        return transactionView(ledger.take(read.value), String);
      },
      treasurer: async () => this.#treasurer(self),
      recordAccounts: () => this.#record(gateway).then(() => this.#treasurer(self)),
      copyHolders: async () => ({ schema: "edso.accounts-holders/1", names: [], changes: "recorded" }),
      copyBlock: async (digest) => this.#copy.get(digest) ?? null,
    };
    const status = async () => ({
      now: new Date(this.#nowMs()).toISOString(),
      settlement: {},
      sync: { behindBy: 0 },
      notices: [],
      neighbours: [],
      routes: { dependsOn: [] },
      ledger: { ...ledger.state, base: store.base },
    });
    return { ...agent, status } as unknown as LocalApi;
  }

  /** A real agent looks for edited files after every block, which would be too slow here. */
  noteEdit(gateway: Gateway): void {
    if (hasKnownRevisions(gateway.directory)) this.#unrecorded = gateway;
  }

  async afterBlock(): Promise<void> {
    if (this.#unrecorded !== null) await this.#record(this.#unrecorded);
  }

  #treasurer(self: MemberId): TreasurerView {
    let { state, context, waiting } = this.#ledger;
    let isHandoverWaiting = false;
    for (const { transaction } of waiting.filter((one) => one.transaction.content.kind === "treasurer")) {
      const effect = effectOf(contextOfNext(context, state), state, transaction);
      if (effect.kind === "accept") state = effect.value;
      isHandoverWaiting ||= transaction.signer === GRID_ADMIN;
    }
    return {
      schema: "edso.treasurer/1",
      self,
      ledger: "current",
      treasurer: state.treasurer ?? null,
      isHandoverWaiting,
    };
  }

  async #record(gateway: Gateway): Promise<void> {
    const { context, state, waiting } = this.#ledger;
    const { member, directory } = gateway;
    const { treasurer, isHandoverWaiting } = this.#treasurer(member);
    const isNumbersOnly =
      waiting.filter(({ transaction }) => transaction.signer === member).length >= MAX_WAITING_REVISIONS;
    this.#unrecorded = isNumbersOnly ? gateway : null;
    if (isHandoverWaiting || (treasurer?.gateway ?? member) !== member) return;
    const files: RecordFiles = {
      names: async () => [...this.#copy.keys()],
      read: async (name) => this.#copy.get(name) ?? null,
      write: async (name, content) => void this.#copy.set(name, content),
      remove: async (name) => void this.#copy.delete(name),
    };
    const nextRevision = revisionsOf(new StoredAccounts(directory, chainIdOf(context.genesis)), {
      files,
      packing: PACKING,
    });
    const newest = treasurer?.revisions[0] ?? null;
    const readers = gridAdminKeys(context.genesis, state);
    const revision = await nextRevision({ newest, readers, isNumbersOnly });
    if (revision !== null) this.#ledger.submit({ kind: "treasurer", gateway: member, revision }, member);
  }
}
