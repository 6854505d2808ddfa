/** `edso tariff`: the commands that show and change a street's currency and prices. */
import { Command } from "commander";
import type { CliDependencies } from "../shared/dependencies.ts";
import { datedCommand } from "./dated.ts";
import { importCommand } from "./import.ts";
import { setCommand } from "./set.ts";
import { showCommand } from "./show.ts";

export function tariffCommand(dependencies: CliDependencies): Command {
  const tariff = new Command();
  for (const command of [showCommand, setCommand, datedCommand, importCommand])
    tariff.addCommand(command(dependencies));
  return tariff;
}
