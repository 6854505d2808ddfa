/** Implements the local API for the DSO, evidence and transactions. */

import type { GovernanceApi } from "../../api/agentView.ts";
import { transactionText } from "../../core/ledger/reports/transactionText.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import { currencyOf } from "../../core/market/policy.ts";
import { type MemberId, shortName } from "../../core/membership/address.ts";
import { refusalWithPlainNames, resolveAliases } from "../../core/membership/aliases.ts";
import { accept } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { ChangeQueue } from "../changes/changeQueue.ts";
import { type MeterSwapModules, type SwappedMetering, swapMeter } from "../duties/meterSwaps.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { MeteringPoints } from "../metering/meteringPoints.ts";
import { dsoView, evidenceViews, namesOf, transactionView } from "./governanceView.ts";
import { streetInfoOf } from "./streetInfoView.ts";

/** The dependencies of the governance API. */
export type GovernanceApiModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly releases: Releases;
  readonly store: LedgerStore;
  readonly changes: ChangeQueue;
  readonly submit: (content: TransactionContent, signer?: MemberId) => Promise<SignedTransaction>;
  readonly clock: Clock;
  readonly metering: SwappedMetering;
  readonly points?: Pick<MeteringPoints, "metered">;
};

export function governanceApi(modules: GovernanceApiModules): GovernanceApi {
  const { context, self, ledger, store, submit, changes } = modules;
  return {
    dso: async () => dsoView(context, ledger.state, self),
    charter: async () => {
      await changes.settled();
      const blocks = changes.forecast().freeBlock - 1;
      const info = streetInfoOf(modules, changes.waitingOfGridAdmin());
      return blocks === 0 ? info : { ...info, blocksBeforeAdminTransaction: blocks };
    },
    evidence: () => evidenceViews(context, ledger.state, store),
    castBallot: async (candidate) => {
      const { members } = ledger.next.roster;
      const named = candidate && shortName(candidate, context.genesis);
      const voter = members.find(({ id, name, isVoter }) => isVoter && (name === named || id === named));
      if (candidate !== null && voter === undefined) return null;
      const signed = await submit({ kind: "ballot", candidate: voter?.id ?? null });
      return transactionView(signed, namesOf(ledger.next));
    },
    swapMeter: async (request) => {
      const stated = await swapMeter(ownerOf(request.oldSerial, modules), request);
      return stated.kind === "accept" ? accept(transactionView(stated.value, namesOf(ledger.next))) : stated;
    },
    take: async (signed, inVain = "refused", enclosure = null) => {
      const taken = await changes.submit([{ signed, enclosure }], { inVain });
      if (taken.kind !== "accept") return refusalWithPlainNames(context.genesis, taken);
      const what = transactionText(
        signed.transaction.content,
        namesOf(ledger.next),
        currencyOf(ledger.state),
      );
      return accept({
        ...transactionView(signed, namesOf(ledger.next)),
        what: resolveAliases(context.genesis, what),
      });
    },
  };
}

/** Returns the modules of the metering point that has the meter, or those of this gateway if none has it. */
function ownerOf(oldSerial: string, modules: GovernanceApiModules): MeterSwapModules {
  const { roster, genesis } = modules.ledger.next;
  for (const [self, { metering }] of modules.points?.metered ?? [])
    if (roster.byId.get(self)?.meters.some(({ serial }) => resolveAliases(genesis, serial) === oldSerial))
      return { ...modules, self, metering, submit: (content) => modules.submit(content, self) };
  return modules;
}
