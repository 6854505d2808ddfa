/** Opens a street's accounts for the treasurer's commands. */

import type { Household } from "../../app/billing/street/households.ts";
import {
  isStreet,
  readStreetAccounts,
  type StreetAccounts,
} from "../../app/billing/street/streetAccounts.ts";
import { TreasuryError } from "../../app/billing/street/treasuryError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { wrapped } from "../shared/terminal/text.ts";

export type StreetSession = {
  readonly street: StreetAccounts;
  readonly dependencies: CliDependencies;
  /** Prints lines of text. It prints nothing with --json. */
  show(lines: readonly string[]): void;
};

/**
 * Runs `work` on the accounts of the gateway's street. On a site, it runs `onSite` instead.
 *
 * @throws TreasuryError `BOOKS_NO_STREET` on a site if `onSite` is not given
 */
export async function withStreetSession(
  flags: GatewayFlags & { readonly json?: boolean },
  dependencies: CliDependencies,
  work: (session: StreetSession) => Promise<void>,
  onSite: () => Promise<void> = () => Promise.reject(new TreasuryError("BOOKS_NO_STREET")),
): Promise<void> {
  const { terminal, env } = dependencies;
  const show = (lines: readonly string[]) => {
    if (flags.json !== true)
      terminal.out(wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
  };
  let isSite = false;
  await withLedger(flags, "agent-first", dependencies, async (ledger, context) => {
    isSite = !(await isStreet(ledger, context));
    if (isSite) return;
    const [agent, { dataDirectory }] = [agentOf(flags, dependencies), placesOf(flags, dependencies)];
    await work({
      street: await readStreetAccounts({ ledger, agent, context, dataDirectory, env }),
      dependencies,
      show,
    });
  });
  if (isSite) await onSite();
}

/** Formats a household as its account number, its home and its recipient. */
export function householdText({ tenants }: StreetAccounts, { account, name }: Household): string {
  return `${account} ${name} ${tenants[account]?.name ?? ""}`.trim();
}

/** Formats an amount in the currency's smallest unit, without the currency. */
export function centsText({ settings: { digits } }: StreetAccounts, cents: number): string {
  return (cents / 10 ** digits).toFixed(digits);
}
