/** Starts what the gateways of a street with a treasurer share: the copy of the accounts, and the bills. */

import type { HoldersView } from "../../api/treasurer.ts";
import { isStopped } from "../../core/council/council.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Treasurer } from "../../core/ledger/state/treasurer.ts";
import { confirms } from "../../core/ledger/state/treasurerConfirmation.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { RunningLedger, TreasuryIo } from "../../ports/treasury.ts";
import { AccountsCopies } from "./accountsCopies.ts";
import { BillFetcher } from "./billFetcher.ts";
import { askStatus, type RequestModules } from "./billRequests.ts";
import { BillServer, type DeliveryModules } from "./billServer.ts";
import { type PeerModules, presentGateways } from "./peerRequests.ts";
import type { RecordsContext } from "./recordsContext.ts";
import { runningLedger } from "./runningLedger.ts";

export type Survey = {
  readonly changes: NonNullable<HoldersView["changes"]>;
  /** The gateways that have not shown that they check the confirmation. */
  readonly unprotected: readonly MemberId[];
};

export type AccountsSharing = {
  readonly copies: AccountsCopies;
  readonly fetcher: BillFetcher | null;
  readonly running: RunningLedger;
  /** Returns true if this gateway has the GridAdmin's signature for the treasurer. */
  isConfirmed(treasurer: Treasurer): Promise<boolean>;
  /** Asks every gateway that is online for its status. */
  survey(treasurer: Treasurer): Promise<Survey>;
  stop(): Promise<void>;
};

type Modules = Omit<DeliveryModules, "bills"> &
  PeerModules &
  TreasuryIo &
  Pick<RecordsContext, "clock" | "disk" | "refusals"> & {
    readonly expected: () => Treasurer | null;
    readonly onConfirmed: () => Promise<void>;
    readonly store: LedgerStore;
    readonly context: LedgerContext;
  };

export function startSharing({ bills, ...modules }: Modules): AccountsSharing {
  const running = runningLedger(modules);
  const server = bills ? new BillServer({ ...modules, bills, running }) : null;
  const fetcher = bills && server ? new BillFetcher({ ...modules, bills, server }) : null;
  const copies = new AccountsCopies({ ...modules, server });
  copies.start();
  const stop = async () => {
    copies.stop();
    await fetcher?.stop();
    await server?.stop();
  };
  return {
    copies,
    fetcher,
    running,
    stop,
    isConfirmed: async ({ gateway }) =>
      confirms(
        modules.ledger,
        gateway,
        (await bills?.confirmation(gateway === modules.self ? "own" : "received")) ?? null,
      ),
    survey: async (treasurer) =>
      server === null ? { changes: "unknown", unprotected: [] } : survey({ ...modules, server }, treasurer),
  };
}

async function survey(modules: RequestModules, { gateway, revisions: [newest] }: Treasurer): Promise<Survey> {
  const asked = [modules.self, ...presentGateways(modules)];
  const statuses = await Promise.all(asked.map((id) => askStatus(modules, id)));
  const protectedOnes = asked.filter((_, at) => statuses[at] !== null);
  const unprotected = gatewaysOf(modules.ledger.next.roster)
    .map(({ id }) => id)
    .filter((id) => !protectedOnes.includes(id) && !isStopped(modules.ledger.state, id));
  const status = statuses[asked.indexOf(gateway)];
  if (!status?.digest) return { changes: "unknown", unprotected };
  return { changes: status.digest === newest.digest ? "recorded" : "waiting", unprotected };
}
