/**
 * Determines what only one home provides for its street, and what the street therefore loses when that home leaves.
 *
 * @source docs/guides/moves.md, "Replace what only this home provides"
 */
import type { StatusView } from "../../api/status.ts";
import { regulatorsPolicy } from "../../core/ledger/state/policyInForce.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { intervalIndex } from "../../core/units.ts";

/** `administration` means that the departure is being signed on that home's own gateway. */
export type SoleRole = "route" | "accounts" | "prices" | "uploads" | "administration";

type Ledger = { readonly genesis: GenesisBody; readonly state: LedgerState };

/** What the gateway knows. `ledger` is null if its state is unavailable. */
export type RoleFacts = {
  readonly status: Pick<StatusView, "name" | "now" | "routes" | "uploads">;
  readonly ledger: Ledger | null;
};

/** Returns the roles of the member with this name and id, most important first. */
export function soleRoles({ status, ledger }: RoleFacts, name: string, id: string): readonly SoleRole[] {
  // Every gateway uploads to a region that the GridAdmin has connected.
  const uploadsAlone = status.uploads?.recipients.some(
    ({ isDecided, gateways }) => !isDecided && gateways.length === 1 && gateways[0] === name,
  );

  const holds: readonly (readonly [SoleRole, boolean | undefined])[] = [
    ["route", status.routes.dependsOn.includes(name)],
    ["accounts", ledger?.state.treasurer?.gateway === id],
    ["prices", ledger !== null && publisherAt(ledger, status.now) === id],
    ["uploads", uploadsAlone],
    ["administration", status.name === name],
  ];
  return holds.flatMap(([role, isHeld]) => (isHeld ? role : []));
}

function publisherAt({ genesis, state }: Ledger, now: string): string | undefined {
  const interval = intervalIndex(Math.floor(Date.parse(now) / genesis.intervalMs));
  return regulatorsPolicy(genesis, state, interval)?.tariff?.dated?.publisher;
}
