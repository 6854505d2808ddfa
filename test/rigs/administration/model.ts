/** Remembers what the users were told, and compares it with the blocks. It knows nothing else about the gateways. */

import type { ChangeView } from "../../../agent/api/changes.ts";
import { fromHex } from "../../../agent/core/bytes.ts";
import { decode } from "../../../agent/core/codec.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import {
  MAX_TRANSACTION_BYTES,
  signedTransaction,
  transactionId,
} from "../../../agent/core/ledger/state/transaction.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import type { DeploymentState } from "../../../agent/region/steering/api.ts";
import type { CliRun } from "../../support/commands/cliWorld.ts";
import { isAlsoAutomatic, isWantedOnce, labelsOf } from "./labels.ts";

/** The error of an operation during which the power failed. */
export const NO_ANSWER = "no answer";

/** What an operation asked for, and what the user was told. */
export type Told = {
  readonly labels: readonly string[];
  /** The error code, or null if the operation reported success. */
  readonly error: string | null;
  /** Set if the operation may skip changes that were made before, as a repeated import does. */
  readonly isRepeat?: boolean;
  /** The operation takes the place of a waiting change that has only these labels, as `site import` does. */
  readonly replaces?: readonly string[];
  /** The ids of the refusals that the user dismissed or signed again. */
  readonly seen?: readonly string[];
};

export type Finding = { readonly check: string; readonly detail: string };

/** A change with the newest entry that its gateway listed for it. */
export type Listed = {
  readonly gateway: string;
  readonly labels: readonly string[];
  view: ChangeView;
  isSeen: boolean;
};

export type Applied = { readonly label: string; readonly transaction: string; readonly height: number };

export class Model {
  readonly findings: Finding[] = [];
  readonly listed: Listed[] = [];
  /** The newest state that the region showed for each label that it acknowledged. */
  readonly deployed = new Map<string, DeploymentState>();
  /** The gateways whose status showed that their ledger begins at a snapshot. */
  readonly withoutOldBlocks = new Set<string>();
  readonly #acknowledged = new Set<string>();
  readonly #unanswered = new Set<string>();

  /** Records an operation, with the list of changes that its gateway shows afterwards. */
  note(gateway: string, told: Told, views: readonly ChangeView[]): void {
    const added = this.#update(gateway, views, told.replaces ?? []);
    this.checkError(told);
    const isUnanswered = told.error === NO_ANSWER;
    if (isUnanswered) for (const label of told.labels) this.#unanswered.add(label);
    // Without an answer, the user learns from the list whether the gateway has accepted everything or nothing.
    const isAccepted =
      told.error === null || (isUnanswered && added.some((one) => told.labels.includes(one)));
    for (const label of isAccepted ? told.labels : []) {
      this.#acknowledged.add(label);
      if (added.includes(label)) added.splice(added.indexOf(label), 1);
      else if (told.isRepeat !== true) this.report("not-listed", `${label} on ${gateway}`);
    }
    if (
      isAccepted &&
      added.includes("upgrade") &&
      told.labels.some((one) => /^(payment|prices) /.test(one))
    ) {
      this.#acknowledged.add("upgrade");
      added.splice(added.indexOf("upgrade"), 1);
    }
    for (const label of added.filter((one) => !this.deployed.has(one)))
      this.report("unacknowledged", `${gateway} lists ${label} after ${told.error ?? "no request"}`);
    if (isAccepted || isUnanswered) this.#noteSeen(gateway, told);
  }

  /** Checks that an operation has not failed by a fault of edso or of the rig. */
  checkError({ labels, error }: Told): void {
    if (/INTERNAL|UNEXPECTED|USAGE|BAD_REQUEST/.test(error ?? ""))
      this.report("exception", `${labels}: ${error}`);
  }

  /** Checks that a gateway's status has each notice exactly while the user has not seen a change that needs it. */
  checkNotices(gateway: string, shown: readonly string[]): void {
    for (const code of ["CHANGE_REFUSED", "CHANGE_DOUBLED"]) {
      const { length } = this.at(gateway).filter((change) => noticeFor(change) === code);
      if (shown.includes(code) !== length > 0)
        this.report("notice", `${code} on ${gateway} is wrong for ${length} unseen changes`);
    }
  }

  /** Compares everything with the blocks, after the street has had time to settle all changes. */
  checkBlocks(blocks: readonly StoredBlock[], hasOneTreasurer: boolean): void {
    const applied = blocks.flatMap(appliedIn);
    for (const change of this.listed) this.#checkOutcome(change, applied);
    for (const label of new Set([...this.#acknowledged, ...this.deployed.keys()])) {
      const heights = applied.filter((one) => one.label === label).map(({ height }) => height);
      const isRefused = this.listed.some((one) => one.labels.includes(label) && one.view.state === "refused");
      if (heights.length === 0 && !isRefused && this.#acknowledged.has(label)) this.report("lost", label);
      this.#checkDeployment(label, heights.length > 0);
      // Without one treasurer, two gateways can book the same bank row at once, so they must report it.
      const same = this.listed.filter((one) => one.labels.includes(label) && one.view.state === "applied");
      const isReported = same.some(({ view }) => view.code === "CHANGE_DOUBLED");
      const allowed = isReported && !hasOneTreasurer ? new Set(same.map(({ gateway }) => gateway)).size : 1;
      if (heights.length > allowed && isWantedOnce(label))
        this.report("applied-twice", `${label} in blocks ${heights}`);
    }
    for (const { label, height } of applied)
      if (
        ![this.#acknowledged, this.#unanswered, this.deployed].some((asked) => asked.has(label)) &&
        !isAlsoAutomatic(label)
      )
        this.report("unacknowledged", `${label} in block ${height}`);
  }

  at(gateway: string): readonly Listed[] {
    return this.listed.filter((change) => change.gateway === gateway);
  }

  report(check: string, detail: string): void {
    if (!this.findings.some((one) => one.check === check && one.detail === detail))
      this.findings.push({ check, detail });
  }

  /** A gateway may also treat a refusal as seen when the user makes the same change again. */
  #noteSeen(gateway: string, { labels, error, seen = [] }: Told): void {
    for (const change of this.at(gateway)) {
      const isNamed = seen.includes(change.view.id);
      if (isNamed || change.labels.every((label) => labels.includes(label)))
        change.isSeen ||= change.view.isSeen || (isNamed && error === null);
    }
  }

  /** Takes over a gateway's list, and returns the labels of its new entries. */
  #update(gateway: string, views: readonly ChangeView[], replaced: readonly string[]): string[] {
    const known = new Map(this.at(gateway).map((change) => [change.view.id, change]));
    const added: string[] = [];
    for (const view of views) {
      const change = known.get(view.id);
      known.delete(view.id);
      if (change === undefined) {
        const labels = labelsIn(view);
        this.listed.push({ gateway, labels, view, isSeen: false });
        added.push(...labels);
        continue;
      }
      if (change.view.state !== "waiting" && change.view.state !== view.state)
        this.report("outcome-changed", `${textOf(change)}, and then ${view.state}`);
      change.view = view;
    }
    for (const change of known.values())
      if (change.view.state === "waiting" && change.labels.every((label) => replaced.includes(label)))
        this.listed.splice(this.listed.indexOf(change), 1);
      else if (change.view.state !== "applied" && !change.isSeen)
        this.report("not-listed", `${textOf(change)}, and then disappears`);
    return added;
  }

  #checkDeployment(label: string, isApplied: boolean): void {
    const state = this.deployed.get(label);
    if (state === undefined) return;
    const text = `${label} is ${state} in the region`;
    if (isUnderWay(state)) this.report("still-waiting", text);
    else if (state === "taken" && !isApplied) this.report("not-applied", text);
    // The region does not follow a change that the user has signed again on a gateway.
    else if (state !== "taken" && isApplied && !this.#acknowledged.has(label))
      this.report("refused-but-applied", text);
  }

  #checkOutcome(change: Listed, applied: readonly Applied[]): void {
    const { state, transaction, height, code, why, next } = change.view;
    const found = applied.find((one) => one.transaction === transaction);
    if (state === "waiting") this.report("still-waiting", textOf(change));
    if (state === "applied" && found?.height !== height)
      this.report("not-applied", `${textOf(change)} in block ${height}`);
    const isTwice = (label: string) => applied.filter((one) => one.label === label).length > 1;
    if (code === "CHANGE_DOUBLED" && !change.labels.some(isTwice))
      this.report("notice", `${textOf(change)}, but is not doubled`);
    if (state !== "refused") return;
    if (!why || !next) this.report("unexplained", textOf(change));
    if (code === "CHANGE_OUTCOME_UNKNOWN" && this.withoutOldBlocks.has(change.gateway)) return;
    // A change that the user makes again may get the same number, and is then the same transaction. So may one that
    // another gateway already has, as when both import the same bank statement.
    const place = this.listed.indexOf(change);
    const others = this.listed.filter((one, at) => at > place || one.gateway !== change.gateway);
    if (found !== undefined && !others.some(({ view }) => view.transaction === transaction))
      this.report("refused-but-applied", `${textOf(change)}, but is in block ${found.height}`);
  }
}

/** Returns the notice that a change must raise now, or null. */
export function noticeFor({ view, isSeen }: Listed): string | null {
  if (isSeen) return null;
  if (view.state === "refused") return "CHANGE_REFUSED";
  return view.code === "CHANGE_DOUBLED" ? view.code : null;
}

export function isUnderWay(state: DeploymentState): boolean {
  return state === "waiting" || state === "fetched";
}

function textOf({ gateway, labels, view }: Listed): string {
  return `${labels} (number ${view.sequence} on ${gateway}) is ${view.state}${view.code === null ? "" : ` with ${view.code}`}`;
}

function labelsIn({ signed, what }: ChangeView): readonly string[] {
  const read = decode(fromHex(signed), signedTransaction, MAX_TRANSACTION_BYTES);
  const labels = read.kind === "accept" ? labelsOf(read.value.transaction) : [];
  return labels.length > 0 ? labels : [what];
}

/** Returns the changes that took effect in a block. */
export function appliedIn({ block, height }: StoredBlock): readonly Applied[] {
  const read = readBlock(block);
  if (read.kind !== "accept") throw new Error(`block ${height} cannot be read: ${read.code}`);
  return read.value.body.transactions.flatMap(({ signed, refusal }) => {
    const hasEffect = refusal === null || refusal === "PUT_TO_VOTE";
    const labels = hasEffect ? labelsOf(signed.transaction) : [];
    return labels.map((label) => ({ label, transaction: transactionId(signed.transaction), height }));
  });
}

export function toldBy({ exit, error }: Pick<CliRun, "exit" | "error">, ...labels: readonly string[]): Told {
  const code =
    /"apiCode":"(\w+)"/.exec(error) ?? /"code":"(\w+)"/.exec(error) ?? /\b([A-Z]+_[A-Z_]+)\b/.exec(error);
  return { labels, error: exit === 0 ? null : (code?.[1] ?? error) };
}
