/** `edso surplus`: shows the surplus signal, and turns it on or off. */

import { Command } from "commander";
import type { SurplusConsent } from "../../api/surplus.ts";
import { usageError } from "../../app/failures/appError.ts";
import { surplusText } from "../gateway/surplusText.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { evccCommand, homeAssistantCommand } from "./controllers.ts";

type OnFlags = AgentFlags & { readonly sharePower?: boolean; readonly claims: boolean };

const CLAIMS_SHOW =
  "Every member can now see when a device here wants power, how much, and whether it runs.\n";
const POWER_SHOWS =
  "Every member can now see this home's power in steps of 500 W, up to once a minute.\nThat shows large appliances, and whether somebody is at home.\n";

export function surplusCommand(dependencies: BaseDependencies): Command {
  const show = async (flags: AgentFlags) => {
    const view = await agentOf(flags, dependencies).surplus();
    print(flags, dependencies, view, () => surplusText(view));
  };
  const choose = async (flags: AgentFlags, consent: SurplusConsent) => {
    const view = await agentOf(flags, dependencies).surplusConsent(consent);
    const shows = `${consent.claims ? CLAIMS_SHOW : ""}${consent.sharesPower ? POWER_SHOWS : ""}`;
    print(
      flags,
      dependencies,
      view,
      () => shows || "The surplus signal is off. This gateway sends no notes.\n",
    );
  };
  return new Command()
    .addCommand(
      withAgentOptions(new Command("show"), "show the street's surplus and what this home may draw").action(
        show,
      ),
      { isDefault: true },
    )
    .addCommand(
      withAgentOptions(new Command("on"), "let this home's devices claim the street's surplus")
        .option("--share-power", "also show this home's power to every member")
        .option("--no-claims", "only share this home's power, and let no device claim")
        .action((flags: OnFlags) => choose(flags, consentOf(flags))),
    )
    .addCommand(
      withAgentOptions(new Command("off"), "stop claiming and stop sharing this home's power").action(
        (flags: AgentFlags) => choose(flags, { claims: false, sharesPower: false }),
      ),
    )
    .addCommand(evccCommand(dependencies))
    .addCommand(homeAssistantCommand(dependencies));
}

function consentOf({ claims, sharePower = false }: OnFlags): SurplusConsent {
  if (!claims && !sharePower)
    throw usageError("--no-claims leaves nothing to turn on", "add --share-power, or run `edso surplus off`");
  return { claims, sharesPower: sharePower };
}
