/** `edso region publish-keys`: tells the service which public keys it offers to streets that connect. */
import { Command } from "commander";
import type { RegionIdentity } from "../../../api/regionIdentity.ts";
import { usageError } from "../../../app/failures/appError.ts";
import { publicKeyOption } from "../../../cli/shared/options/authority.ts";
import { collect } from "../../../cli/shared/options/values.ts";
import { print } from "../../../cli/shared/terminal/print.ts";
import { toHex } from "../../../core/bytes.ts";
import { apiClient } from "../../cli/apiClient.ts";
import type { RegionDependencies } from "../../cli/dependencies.ts";
import type { Publication } from "../publishedKeys.ts";
import { textOf } from "./deploymentLines.ts";
import { confirmPlan, keysOf, type SigningFlags, withKeyOptions } from "./signingOptions.ts";

export function publishKeysCommand(dependencies: RegionDependencies): Command {
  const command = new Command().option(
    "--regulator-key <key>",
    "public key of a separate Regulator, in place of --keys",
    collect,
  );
  return withKeyOptions(command, "Regulator", false).action(async (flags: SigningFlags) => {
    const keys = await publicKeysOf(flags, dependencies);
    const api = await apiClient(flags, dependencies);
    const before = await api.get<RegionIdentity>("/identity");
    const isNew = before.gridAdminKey !== keys.gridAdminKey || before.regulatorKey !== keys.regulatorKey;
    const warning =
      "warning: these replace the published keys; each street must delegate again before they can sign for it";
    const shown = [
      `the GridAdmin's public key is ${keys.gridAdminKey}`,
      `the Regulator's public key is ${keys.regulatorKey}`,
      ...(isNew && before.gridAdminKey !== null ? [warning] : []),
    ];
    const plan = { planned: isNew ? [keys] : [], shown, leftOut: [] };
    await confirmPlan(flags, dependencies, plan, "Publish these keys?");
    print(flags, dependencies, isNew ? await api.put<RegionIdentity>("/identity", keys) : before, () =>
      textOf([`The keys are ${isNew ? "now" : "already"} published. A street sees them when it connects.`]),
    );
  });
}

/** A separate Regulator gives only its public key, because its secret key stays on its own computer. */
async function publicKeysOf(flags: SigningFlags, dependencies: RegionDependencies): Promise<Publication> {
  const { own, admins } = await keysOf(flags, dependencies);
  const given = (flags.regulatorKey ?? []).map((key) =>
    publicKeyOption("--regulator-key", key, "regulator-key"),
  );
  const [admin] = admins;
  const regulators = [...own.map(({ publicKey }) => publicKey), ...given];
  if (admin === undefined || admins.length > 1 || regulators.length > 1)
    throw usageError(
      "a region publishes one key of its GridAdmin and one of its Regulator",
      "give --admin-key FILE or --admin-keys DIR once, and --keys DIR or --regulator-key KEY at most once",
    );
  return { gridAdminKey: toHex(admin.publicKey), regulatorKey: toHex(regulators[0] ?? admin.publicKey) };
}
