/**
 * The GridAdmin of a street that has lost its quorum. Like `edso admin recover`, it evaluates blocks and reports by the
 * production rules, and signs a genesis file.
 */

import { isProvenBy } from "../../../agent/core/consensus/recoveryCount.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { type ChainEntry, verifyNext } from "../../../agent/core/ledger/chain/chain.ts";
import { planRecovery } from "../../../agent/core/ledger/chain/recover.ts";
import {
  encodeReport,
  readReport,
  type SignedReport,
} from "../../../agent/core/ledger/chain/recoveryReport.ts";
import {
  type ReportedChain,
  type ValidatedReport,
  validateReport,
} from "../../../agent/core/ledger/chain/validateReport.ts";
import {
  chainContext,
  contextOfNext,
  genesisState,
  type LedgerContext,
} from "../../../agent/core/ledger/state/context.ts";
import { holderOf, recoveryLine, successionsOf } from "../../../agent/core/ledger/state/successions.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { type RecoveryBody, recoverySignBytes } from "../../../agent/core/membership/epoch.ts";
import { genesisSignBytes } from "../../../agent/core/membership/genesis.ts";
import {
  encodeGenesisFile,
  type GenesisFile,
  openGenesisFile,
} from "../../../agent/core/membership/genesisFile.ts";
import type { SimStreet } from "./street.ts";

/** The result of a recovery attempt. */
export type RecoveryTry =
  | {
      readonly kind: "signed";
      readonly recovery: RecoveryBody;
      /** The surviving chain, up to the recovery's head. */
      readonly chain: ReportedChain;
      readonly context: LedgerContext;
    }
  | { readonly kind: "refused"; readonly code: string; readonly members: readonly MemberId[] };

/** Performs the recovery attempts of one run. */
export class SimGridAdmin {
  readonly #street: SimStreet;
  readonly #lost: readonly MemberId[];

  /** `lost` lists the voters that the GridAdmin declares lost. */
  constructor(street: SimStreet, lost: readonly MemberId[]) {
    this.#street = street;
    this.#lost = lost;
  }

  /**
   * Attempts a recovery from one gateway's blocks and the signed reports.
   * @returns the next epoch, or the reason for the refusal and the members whose reports caused it
   */
  recover(blocks: readonly ChainEntry[], signed: readonly SignedReport[]): RecoveryTry {
    const chain = this.#walked(blocks);
    const judged: ValidatedReport[] = [];
    const refused: { readonly code: string; readonly member: MemberId }[] = [];
    for (const one of signed) {
      const read = readReport(encodeReport(one));
      const verdict = read.kind === "accept" ? validateReport(chain, read.value) : read;
      if (verdict.kind === "accept") judged.push(verdict.value);
      else refused.push({ code: verdict.code, member: one.report.member });
    }
    const members = refused.map(({ member }) => member);
    if (refused.some(({ code }) => code === "REPORT_AHEAD"))
      return { kind: "refused", code: "RECOVERY_BLOCKS_SHORT", members };
    if (refused.length > 0) return { kind: "refused", code: "RECOVERY_REPORT_REFUSED", members };
    const plan = planRecovery(chain, judged, this.#lost);
    if (plan.kind !== "accept") return { kind: "refused", code: plan.code, members };
    if (!isProvenBy(plan.value.count)) return { kind: "refused", code: "RECOVERY_TOO_FEW", members };
    const { genesis } = chain.context;
    const key =
      successionsOf(chain.state)["grid-admin"].named?.successor ??
      holderOf(genesis, chain.state, "grid-admin");
    const recovery = { ...plan.value.recovery, line: recoveryLine(genesis, chain.state, key) ?? [] };
    return { kind: "signed", recovery, chain, context: this.#signed(recovery, plan.value.adopted, key) };
  }

  /** Returns the number of voters at the height after these blocks. */
  votersAbove(blocks: readonly ChainEntry[]): number {
    const { context, state } = this.#walked(blocks);
    return contextOfNext(context, state).voters.voters.length;
  }

  #walked(blocks: readonly ChainEntry[]): ReportedChain {
    const { context } = this.#street;
    let state = genesisState(context);
    const hashes = [ZERO_HASH];
    for (const entry of blocks) {
      const verified = verifyNext(context, state, entry);
      if (verified.kind !== "accept") throw new RangeError(`blocks for the GridAdmin: ${verified.code}`);
      state = verified.value.state;
      hashes.push(state.head);
    }
    return { context, state, hashAt: (height) => hashes[height] ?? ZERO_HASH };
  }

  /** Encodes the genesis as a file, and parses it as every gateway does. */
  #signed(recovery: RecoveryBody, adopted: GenesisFile["adopted"], key: Uint8Array): LedgerContext {
    const { context, signAsAdmin, signWith } = this.#street;
    const body = context.genesis;
    const genesis = { body, signature: signAsAdmin(genesisSignBytes(body)) };
    const recoveries = [{ recovery, signature: signWith(key, recoverySignBytes(recovery)) }];
    const { verify } = context.voters;
    const opened = openGenesisFile(encodeGenesisFile({ genesis, recoveries, adopted }), verify);
    if (opened.kind !== "accept")
      throw new RangeError(`genesis file of the next epoch: ${opened.code} ${opened.detail ?? ""}`);
    return chainContext(opened.value, verify);
  }
}
