/** `edso admin upgrade`: moves the street of a running gateway to the newest protocol version, in one step. */

import { Command } from "commander";
import type { TransactionView } from "../../api/governance.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { freeSequenceOf, submitChanges } from "../../app/admin/submitChanges.ts";
import {
  type Upgrade,
  type UpgradeState,
  upgradeContent,
  upgradeLines,
  upgradeState,
} from "../../app/admin/upgrade.ts";
import { AppError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { toHex } from "../../core/bytes.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import type { Identity } from "../../ports/signer.ts";
import { submitAndReport } from "../gateway/submit.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type AdminKeyFlags, loadAdminKey, withAdminKey } from "./adminKey.ts";
import { type SubmitFlags, withSubmitOptions } from "./confirmAndSubmit.ts";

type Flags = GatewayFlags & AdminKeyFlags & SubmitFlags;

export function upgradeCommand(dependencies: CliDependencies): Command {
  return withSubmitOptions(withAdminKey(withGateway(new Command("upgrade"))))
    .description("upgrade a running street to the newest protocol version")
    .action((flags: Flags) => upgradeStreet(flags, dependencies));
}

async function upgradeStreet(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const agent = agentOf(flags, dependencies);
  const streetInfo = await agent.charter();
  const status = await agent.status();
  const state = upgradeState(streetInfo, status);
  if (state.kind === "blocked") throw outdatedError(state.outdated, status.name);
  if (state.kind !== "possible")
    return terminal.out(wrapped(`${doneText(state, streetInfo)} Nothing was signed.\n`, terminal.columns));

  const { upgrade, unknown } = state;
  const admin = await gridAdminOf(streetInfo, flags, dependencies);
  const doubt = `The version of these gateways is not known; check that they are updated: ${unknown.join(", ")}.`;
  const lines = [...upgradeLines(upgrade), ...(unknown.length > 0 ? [doubt] : [])];
  terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
  if (!(await isConfirmed(terminal, "Sign this?", flags)))
    throw new AppError("UPGRADE_UNCONFIRMED", { why: "the answer was not yes" });
  const send = () => submitUpgrade(admin, upgrade, streetInfo, flags, dependencies);
  await submitAndReport(flags, dependencies, send, "upgrade");
  terminal.out(
    wrapped(
      "`edso status` shows the new version on its `protocol` line once a quorum has adopted it.\n",
      terminal.columns,
    ),
  );
}

function outdatedError(outdated: readonly string[], self: string): AppError {
  const version = `protocol version ${NEWEST_PROTOCOL_VERSION}`;
  return new AppError(
    "UPGRADE_GATEWAYS_OLD",
    outdated.includes(self)
      ? {
          why: `the running agent does not support ${version}`,
          fix: "restart the agent with this release, and try again",
        }
      : { why: `these gateways do not support ${version} yet: ${outdated.join(", ")}` },
  );
}

function doneText(
  state: Extract<UpgradeState, { kind: "in-force" | "signed" }>,
  { rules }: StreetInfoView,
): string {
  if (state.kind === "in-force") return `The street already uses protocol version ${rules.inForce.edition}.`;
  return state.fromHeight === null
    ? "The upgrade is already waiting for a block."
    : `The upgrade to protocol version ${rules.coming?.edition} is already scheduled for block ${state.fromHeight}.`;
}

async function gridAdminOf(
  { gridAdmin }: StreetInfoView,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<Identity> {
  const { dataDirectory } = placesOf(flags, dependencies);
  const { identity: admin, place } = await loadAdminKey(flags, dataDirectory, dependencies);
  if (toHex(admin.publicKey) === gridAdmin.key) return admin;
  throw new AppError("ADMIN_KEYS_OTHER", {
    why: `${place} does not contain the key of this street's GridAdmin`,
    fix: "use the GridAdmin key that `edso street-info` shows",
  });
}

async function submitUpgrade(
  admin: Identity,
  upgrade: Upgrade,
  streetInfo: StreetInfoView,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<TransactionView> {
  const context = await readGenesisFile(placesOf(flags, dependencies).genesisFile, dependencies.verify);
  const agent = agentOf(flags, dependencies);
  const overtaken = (cause: unknown) => new AppError("UPGRADE_WAITING", {}, cause);
  const [view] = await submitChanges(
    { agent, context, admin, sequence: freeSequenceOf(streetInfo), overtaken },
    [await upgradeContent(agent, upgrade)],
  );
  return view as TransactionView;
}
