/** A regional service for one street, without a database. It verifies uploads with the rules of the core. */
import type { KnownVoters } from "../../../agent/core/ledger/chain/knownVoters.ts";
import type { SignedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import type { TransactionOutcome } from "../../../agent/core/region/streetStatus.ts";
import { type OpenedUpload, openUpload } from "../../../agent/core/region/upload.ts";
import type { UploadAnswer, Wanted } from "../../../agent/core/region/uploadAnswer.ts";
import {
  type ProvenBlock,
  verifyBlocks,
  verifyRosterHistory,
  verifySender,
} from "../../../agent/core/region/verifyUpload.ts";
import type { PostResult, RegionAccess } from "../../../agent/ports/region.ts";
import type { MemoryStreet } from "../streets/memoryStreet.ts";

export class StandInRegion {
  readonly blocks: ProvenBlock[] = [];
  readonly policies: number[] = [];
  readonly outcomes = new Map<string, TransactionOutcome>();
  readonly requests: { readonly from: string; readonly upload: OpenedUpload }[] = [];
  readonly refusals: string[] = [];
  /** The gateways that cannot reach the service. */
  readonly cutOff = new Set<string>();
  /** The transactions of every answer. */
  transactions: readonly SignedTransaction[] = [];
  /** Replaces the result of every request. */
  result: PostResult | Promise<PostResult> | null = null;
  readonly #street: () => MemoryStreet;
  readonly #rosters: KnownVoters[] = [];

  constructor(street: () => MemoryStreet) {
    this.#street = street;
  }

  get height(): number {
    return this.blocks.length;
  }

  get wanted(): Wanted {
    const chainId = chainIdOf(this.#street().genesis.body);
    const rosterHeight = this.#rosters.at(-1)?.height ?? 0;
    return { chainId, next: this.height + 1, rosterHeight, epoch: 0, policies: [...this.policies] };
  }

  accessOf(name: string, isConfigured: boolean): RegionAccess {
    const post = async (bytes: Uint8Array): Promise<PostResult> => {
      if (this.cutOff.has(name)) return { kind: "failed", code: "SENDER_UNREACHABLE", says: "Cut off." };
      if (this.result === null) return { kind: "answered", answer: this.receive(name, bytes) };
      this.#open(name, bytes);
      return this.result;
    };
    const publicGenesis = () => Promise.reject(new Error("the street was never recovered"));
    const linkTo: RegionAccess["linkTo"] = async ({ url }) => ({ url, post });
    return { publicGenesis, linkTo, ...(isConfigured && { link: { url: "https://region.test", post } }) };
  }

  receive(from: string, bytes: Uint8Array): UploadAnswer {
    const { context } = this.#street();
    const upload = this.#open(from, bytes);
    const added = verifyRosterHistory(context, this.#rosters, upload.rosterHistory);
    if (added.kind !== "accept") return this.#refuse(added.code, this.wanted);
    const rosters = [...this.#rosters, ...added.value];
    const sender = verifySender(context, rosters, upload.senderKey);
    if (sender.kind !== "accept") return this.#refuse(sender.code, null);
    const proven = verifyBlocks(context, rosters, upload);
    if (proven.kind !== "accept") return this.#refuse(proven.code, this.wanted);
    if ((upload.blocks[0]?.header.height ?? 0) > this.height + 1)
      return this.#refuse("UPLOAD_BLOCKS_MISSING", this.wanted);
    this.#rosters.push(...added.value);
    for (const block of proven.value) this.blocks[block.header.height - 1] = block;
    for (const outcome of upload.status.outcomes) this.outcomes.set(outcome.transaction, outcome);
    for (const { policy } of upload.status.policies)
      if (!this.policies.includes(policy.version)) this.policies.push(policy.version);
    return { refusal: null, wanted: this.wanted, transactions: this.transactions };
  }

  #open(from: string, bytes: Uint8Array): OpenedUpload {
    const opened = openUpload(bytes, this.#street().context.voters.verify);
    if (opened.kind !== "accept") throw new Error(opened.code);
    this.requests.push({ from, upload: opened.value });
    return opened.value;
  }

  #refuse(code: string, wanted: Wanted | null): UploadAnswer {
    this.refusals.push(code);
    return { refusal: { code, detail: "" }, wanted, transactions: [] };
  }
}
