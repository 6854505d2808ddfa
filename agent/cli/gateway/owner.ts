/**
 * `edso owner`: manages access to the household's web UI and its API. Changes apply at once to a running web
 * UI.
 */

import { Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { KEY_NAME, type KeyRight, type OwnerFiles } from "../../config/stored/ownerFiles.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { deviceOption, ownerFilesOf } from "../shared/options/ownerFilesOption.ts";

type KeyFlags = GatewayFlags & {
  readonly change?: boolean;
  readonly light?: boolean;
  readonly device?: string;
};

export function ownerCommand(dependencies: BaseDependencies): Command {
  const code = withGateway(new Command("code"))
    .description("print a one-time owner code for setting the password")
    .action((flags: GatewayFlags) => printCode(ownerFilesOf(flags, dependencies, "owner"), dependencies));
  const reset = withGateway(new Command("reset"))
    .description("remove password, sessions and API keys; print a new code")
    .action(async (flags: GatewayFlags) => {
      const files = ownerFilesOf(flags, dependencies, "owner");
      await files.choose({ password: null, keys: [], isOpen: false });
      await printCode(files, dependencies);
    });
  const key = withGateway(new Command("key"))
    .description("create and print an API key for a program")
    .argument("<name>", "name of the program; replaces its previous key")
    .option("--change", "also allow bids, votes and transactions (default: read-only)")
    .addOption(
      new Option("--light", "for a light node: only headers and votes, no household data").conflicts(
        "change",
      ),
    )
    .addOption(
      new Option(
        "--device <device>",
        "for a controller: only this device's claim on the surplus, and prices",
      ).conflicts(["change", "light"]),
    )
    .action((name: string, flags: KeyFlags) => printKey(name, flags, dependencies));
  return new Command().addCommand(code).addCommand(reset).addCommand(key);
}

async function printCode(files: OwnerFiles, { terminal }: BaseDependencies): Promise<void> {
  terminal.out(`${await files.newCode()}\n`);
  terminal.error("Open the web UI and set a password with this one-time owner code.\n");
}

async function printKey(name: string, flags: KeyFlags, dependencies: BaseDependencies): Promise<void> {
  if (!KEY_NAME.test(name)) throw usageError("invalid key name", "use 1 to 60 characters on one line");
  const key = await ownerFilesOf(flags, dependencies, "owner").newKey(name, rightOf(flags));
  dependencies.terminal.out(`${key}\n`);
  dependencies.terminal.error('Send it as "Authorization: Bearer KEY". It will not be shown again.\n');
}

function rightOf({ device, light, change }: KeyFlags): KeyRight {
  if (device !== undefined) return { device: deviceOption(device) };
  if (light === true) return "light";
  return change === true ? "change" : "look";
}
