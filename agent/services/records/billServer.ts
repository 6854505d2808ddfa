/**
 * Sends each household its own bills from the treasurer's gateway, and notes which of them it has stored. The lists
 * are kept on disk, so that the accounts are read once after each change, and not at all after a restart.
 *
 * @source docs/reference/protocol/bill-delivery.md
 */

import { Turns } from "../../base/turns.ts";
import { equalBytes } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { isStopped } from "../../core/council/council.ts";
import { isAgentError } from "../../core/errors.ts";
import { GRID_ADMIN } from "../../core/ledger/state/transaction.ts";
import type { Treasurer } from "../../core/ledger/state/treasurer.ts";
import { confirms } from "../../core/ledger/state/treasurerConfirmation.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import {
  BILL_HASHES,
  BILL_LIST,
  type BillList,
  type BillsRequest,
  type ListVersion,
  readForm,
  receiptFileOf,
  requestSignBytes,
  responseSignBytes,
  wrapResponse,
} from "../../core/records/billDelivery.ts";
import { type RecordsAnswer, type RecordsQuestion, refusedWith } from "../../core/records/message.ts";
import { STATUS_REQUEST, TREASURER_STATUS } from "../../core/records/treasurerStatus.ts";
import type { BillStores, RunningLedger } from "../../ports/treasury.ts";
import type { RecordsContext } from "./recordsContext.ts";

/** Says for which accounts and which members the lists were made. It is written after them. */
const VERSION_FILE = "version";

export type BillsQuestion = Extract<RecordsQuestion, { kind: "bills" }>;

export type DeliveryModules = Pick<RecordsContext, "self" | "ledger" | "signer" | "drawNonce" | "logger"> & {
  readonly bills: BillStores;
  /** Returns the treasurer with its waiting revisions, or null unless a block has named that gateway. */
  readonly treasurer: () => Treasurer | null;
};

type Modules = DeliveryModules & {
  readonly running: RunningLedger;
  /** Returns the treasurer as the next block will name it. */
  readonly expected: () => Treasurer | null;
};

export function versionOf({ ledger }: DeliveryModules, { revisions }: Treasurer): ListVersion {
  return { revision: revisions[0].number, sequence: lastSequence(ledger.state, GRID_ADMIN) };
}

export class BillServer {
  readonly #modules: Modules;
  readonly #turns = new Turns();
  /** Accounts that cannot be read are tried again only after the next block, however many households ask. */
  #failure: { readonly height: number; readonly code: string } | null = null;

  constructor(modules: Modules) {
    this.#modules = modules;
  }

  stop(): Promise<void> {
    return this.#turns.ended();
  }

  async answer({ request, signature }: BillsQuestion): Promise<RecordsAnswer> {
    const { ledger, signer, drawNonce } = this.#modules;
    const { roster, voters } = ledger.next;
    const member = gatewaysOf(roster).find(({ id }) => id === request.member);
    if (member === undefined || isStopped(ledger.state, member.id)) return refusedWith("ACCESS_READ_ONLY");
    if (!voters.verify(member.publicKey, requestSignBytes(roster.chainId, request), signature))
      return refusedWith("BAD_SIGNATURE");
    const content = await this.#turns.take(() =>
      request.bill === STATUS_REQUEST ? this.#status() : this.#contentFor(request),
    );
    if (typeof content === "string") return refusedWith(content);
    const wrapped = wrapResponse(content, request, drawNonce());
    if (wrapped === null) return refusedWith("BAD_SHAPE");
    const signed = responseSignBytes(roster.chainId, request, wrapped);
    return { kind: "bills", wrapped, signature: await signer.sign(signed) };
  }

  /** Every gateway answers, which shows that its release checks the GridAdmin's confirmation. */
  async #status(): Promise<Uint8Array> {
    const { self, ledger, bills, expected } = this.#modules;
    const treasurer = expected();
    const stored = await bills.confirmation("own");
    // Accounts that cannot be read say nothing about what a handover would lose.
    const digest =
      treasurer?.gateway === self ? await bills.digestNow(treasurer.revisions[0]).catch(() => null) : null;
    return encode(
      TREASURER_STATUS.write({ confirmation: confirms(ledger, self, stored) ? stored : null, digest }),
    );
  }

  /** Returns the list or the bill, or the code of a refusal. */
  async #contentFor(request: BillsRequest): Promise<Uint8Array | string> {
    const { self, ledger, bills, logger } = this.#modules;
    const treasurer = this.#modules.treasurer();
    const { height } = ledger.state;
    if (treasurer?.gateway !== self) return "TREASURER_OTHER";
    if (this.#failure?.height === height) return this.#failure.code;
    try {
      const list = await this.#listOf(request.member, treasurer);
      await this.#noteStored(request, list);
      if (request.bill === null) return encode(BILL_LIST.write(list));
      const isOwn = list.bills.some(({ hash }) => hash === request.bill);
      return (isOwn ? await bills.issued(request.bill) : null) ?? "BILL_FILE_LOST";
    } catch (error) {
      if (!isAgentError(error)) throw error;
      logger.warn("bills.not-sent", { code: error.code });
      this.#failure = { height, code: error.code };
      return error.code;
    }
  }

  async #listOf(member: MemberId, treasurer: Treasurer): Promise<BillList> {
    const { ledger, bills, running } = this.#modules;
    const version = versionOf(this.#modules, treasurer);
    const [revision] = treasurer.revisions;
    const members = gatewaysOf(ledger.next.roster).map(({ id }) => id);
    const wanted = encode([revision.digest, version.sequence, members]);
    const isCurrent = equalBytes((await bills.lists.read(VERSION_FILE)) ?? new Uint8Array(), wanted);
    const stored = isCurrent ? readForm(BILL_LIST, await bills.lists.read(member)) : null;
    if (stored !== null) return { ...stored, ...version };
    const lists = await bills.listsOf(running, revision, members);
    for (const [id, list] of lists)
      await this.#replace(id, encode(BILL_LIST.write({ ...list, revision: 0, sequence: 0 })));
    // The confirmations of former gateways stay, because they show what was delivered.
    const former = (await bills.lists.names()).filter(
      (name) => !lists.has(name as MemberId) && !name.includes("."),
    );
    for (const name of former) await bills.lists.remove(name);
    await bills.lists.write(VERSION_FILE, wanted);
    return { bills: [], transferCents: 0, currency: null, digits: 0, ...lists.get(member), ...version };
  }

  /** A confirmation is never taken back, so repeated requests cause no writes. */
  async #noteStored({ member, stored }: BillsRequest, list: BillList): Promise<void> {
    const { lists } = this.#modules.bills;
    const before = readForm(BILL_HASHES, await lists.read(receiptFileOf(member))) ?? [];
    const all = list.bills.flatMap(({ hash }) =>
      stored.includes(hash) || before.includes(hash) ? hash : [],
    );
    if (all.some((hash) => !before.includes(hash)))
      await lists.write(receiptFileOf(member), encode(BILL_HASHES.write(all)));
  }

  async #replace(name: string, content: Uint8Array): Promise<void> {
    const { lists } = this.#modules.bills;
    if (!equalBytes((await lists.read(name)) ?? new Uint8Array(), content)) await lists.write(name, content);
  }
}
