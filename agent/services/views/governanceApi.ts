/** Implements the local API for the DSO, evidence and transactions. */

import type { GovernanceApi } from "../../api/agentView.ts";
import { transactionText } from "../../core/ledger/reports/transactionText.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import { currencyOf } from "../../core/market/policy.ts";
import { type MemberId, shortName } from "../../core/membership/address.ts";
import { refusalWithPlainNames, resolveAliases } from "../../core/membership/aliases.ts";
import { learnSealed } from "../../core/membership/sealedDirectory.ts";
import { accept } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { type MeterSwapModules, type SwappedMetering, swapMeter } from "../duties/meterSwaps.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { MeteringPoints } from "../metering/meteringPoints.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import { dsoView, evidenceViews, namesOf, transactionView } from "./governanceView.ts";
import { streetInfoOf } from "./streetInfoView.ts";
import { takeSubmitted } from "./submission.ts";

/** The dependencies of the governance API. */
export type GovernanceApiModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly releases: Releases;
  readonly store: LedgerStore;
  readonly transactionPool: TransactionPool;
  readonly submit: (content: TransactionContent, signer?: MemberId) => Promise<SignedTransaction>;
  readonly clock: Clock;
  readonly metering: SwappedMetering;
  readonly points?: Pick<MeteringPoints, "metered">;
  /** Sends a transaction to the other gateways. */
  readonly publish: (signed: SignedTransaction) => void;
};

export function governanceApi(modules: GovernanceApiModules): GovernanceApi {
  const { context, self, ledger, store, submit, publish } = modules;
  return {
    dso: async () => dsoView(context, ledger.state, self),
    charter: async () => streetInfoOf(modules, modules.transactionPool.next(ledger.state)),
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
    take: (signed, inVain = "refused", enclosure = null) => {
      learnSealed(context.genesis, enclosure);
      const taken = takeSubmitted(modules, signed, inVain);
      if (taken.kind !== "accept") return refusalWithPlainNames(context.genesis, taken);
      publish(signed);
      const nameOf = namesOf(ledger.next);
      const what = resolveAliases(
        context.genesis,
        transactionText(signed.transaction.content, nameOf, currencyOf(ledger.state)),
      );
      return accept({ ...transactionView(signed, nameOf), what });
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
