/**
 * `edso records`: manages the encrypted daily load profiles (records) that are stored on this gateway and
 * with its neighbours.
 */

import { Command } from "commander";
import { AppError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { exportCommand, importCommand } from "./carCommands.ts";
import { type DayFlags, dayRangeOption, dayRangeText, withDays } from "./days.ts";
import { fetchCommand } from "./fetch.ts";
import { findCommand } from "./find.ts";
import { erasuresText, recordsText } from "./recordsText.ts";
import { sendOrder } from "./sendOrder.ts";

export function recordsCommand(dependencies: CliDependencies): Command {
  const fetchView = (flags: AgentFlags) => agentOf(flags, dependencies).records();
  return new Command()
    .addCommand(
      withAgentOptions(new Command("list"), "list your records and the gateways that hold them").action(
        async (flags: AgentFlags) => print(flags, dependencies, await fetchView(flags), recordsText),
      ),
    )
    .addCommand(findCommand(dependencies))
    .addCommand(fetchCommand(dependencies))
    .addCommand(
      withAgentOptions(
        new Command("seal"),
        "create a record of today so far, without waiting for midnight",
      ).action((flags: AgentFlags) =>
        sendOrder(
          flags,
          dependencies,
          { kind: "seal" },
          "the load profile so far will be stored as a record; see `edso records list`",
        ),
      ),
    )
    .addCommand(exportCommand(dependencies))
    .addCommand(importCommand(dependencies))
    .addCommand(eraseCommand(dependencies))
    .addCommand(
      withAgentOptions(new Command("receipts"), "list the gateways that have confirmed each erasure").action(
        async (flags: AgentFlags) =>
          print(
            flags,
            dependencies,
            { schema: "edso.erasures/1", erasures: (await fetchView(flags)).erasures },
            erasuresText,
          ),
      ),
    );
}

function eraseCommand(dependencies: CliDependencies): Command {
  return withDays(
    withAgentOptions(new Command("erase"), "permanently delete days of your load profile everywhere"),
  )
    .option("--yes", "do not ask for confirmation")
    .action(async (flags: AgentFlags & DayFlags & { readonly yes?: boolean }) => {
      const span = dayRangeOption(flags, dependencies.nowMs());
      if (flags.yes !== true) {
        const answer = await dependencies.terminal.ask(
          `type "erase" to permanently delete ${dayRangeText(span)} (UTC): `,
          "shown",
        );
        if (answer.text.trim() !== "erase")
          throw new AppError("RECORDS_UNCONFIRMED", { why: 'the answer was not "erase"' });
      }
      const follows = `erasing ${dayRangeText(span)}; copies that were already fetched or exported are not affected\n\`edso records receipts\` shows which gateways have deleted the records`;
      await sendOrder(flags, dependencies, { kind: "erase", span }, follows);
    });
}
