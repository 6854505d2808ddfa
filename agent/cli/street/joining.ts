/** `edso street joining`: lists the homes that were invited or admitted on this gateway. */

import { Command } from "commander";
import type { JoiningHome, JoiningView } from "../../api/joining.ts";
import { localTime } from "../../app/doctor/statusText.ts";
import { codeText } from "../../codes/codes.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, findAgent, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { wrapped } from "../shared/terminal/text.ts";

export function joiningCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command("joining"))
    .description("show the progress of invited and admitted homes")
    .action(async (flags: AgentFlags) => {
      const view = await (await findAgent(flags, dependencies)).joining();
      print(flags, dependencies, view, () => wrapped(joiningText(view), dependencies.terminal.columns));
    });
}

/** Returns the text of `edso street joining`. */
export function joiningText({ homes }: JoiningView): string {
  if (homes.length === 0) return "no home was invited or admitted on this gateway recently\n";
  return homes.map((home) => `${home.name}: ${stateText(home)}\n${adviceText(home)}`).join("");
}

function stateText({ state, at }: JoiningHome): string {
  const time = at && localTime(at).slice(0, -":SS".length);
  if (state === "voting") return `accepted, and the households vote on it${time ? ` until ${time}` : ""}`;
  if (time === null) return state;
  return state === "invited" ? `invited until ${time}` : `accepted, active from about ${time}`;
}

function adviceText({ name, state, code, change }: JoiningHome): string {
  if (code === null) return "";
  const again = change === null ? `edso street invite ${name}` : `edso changes sign ${change}`;
  const command = state === "failed" ? `${again} --admin-key FILE` : "edso changes";
  return `  why: ${codeText(code)?.what ?? "unknown to this release"} [${code}]\n  next: run \`${command}\`\n`;
}
