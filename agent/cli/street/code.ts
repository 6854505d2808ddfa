/** `edso street code`: prints the setup code, also on a gateway that has no configuration yet. */
import { randomBytes } from "node:crypto";
import { Command, Option } from "commander";
import { AppError } from "../../app/failures/appError.ts";
import { ownClaimCode } from "../../config/stored/claimCodeFile.ts";
import { SHORT_CODE_BYTES, showShortCode } from "../../core/membership/shortCode.ts";
import type { FoundingState } from "../../ports/founding.ts";
import { dataDirectoryOf, pageUrls, SERVICE_PAGE, welcomeText } from "../gateway/pageWelcome.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { print } from "../shared/terminal/print.ts";
import { type StreetFlags, withStreetCommandOptions } from "./withFounding.ts";

type CodeFlags = StreetFlags & { readonly welcome?: boolean };
type OwnCode = FoundingState & { readonly code: string };

export function codeCommand(dependencies: BaseDependencies): Command {
  return withStreetCommandOptions(new Command("code"), "print this gateway's setup code")
    .addOption(
      new Option(
        "--welcome",
        "for installation scripts: print the wizard's addresses, and the code only on a terminal; print nothing once the gateway is in a street",
      ).conflicts("json"),
    )
    .action((flags: CodeFlags) => printCode(flags, dependencies));
}

async function printCode(flags: CodeFlags, dependencies: BaseDependencies): Promise<void> {
  const { terminal } = dependencies;
  const directory = dataDirectoryOf(flags, dependencies);
  const own = await ownCode(directory, dependencies);
  const urls = pageUrls(SERVICE_PAGE.port, null);
  if (flags.welcome !== true) {
    // Only the service's port is known here.
    const known = directory === SERVICE_PAGE.dataDirectory ? urls : [];
    print(flags, dependencies, { schema: "edso.street-code/1", ...own }, () => codeText(own, known));
  } else if (own.kind !== "member")
    terminal.out(welcomeText(urls, terminal.isTerminal ? own.code : "run `sudo edso street code`"));
}

async function ownCode(directory: string, dependencies: BaseDependencies): Promise<OwnCode> {
  const isReadOnly = true;
  const { founding, stop } = await dependencies.openFounding(directory, isReadOnly);
  const own = await founding.own().finally(stop);
  if (own.kind !== "new") return own;
  const code = await ownClaimCode(directory, () => randomBytes(SHORT_CODE_BYTES)).catch((cause: Error) => {
    throw new AppError("CLI_FILE_UNWRITABLE", { path: directory, why: cause.message }, cause);
  });
  return { ...own, code: showShortCode(code) };
}

/** Returns the next step, which is `usual` unless a street waits for this home to accept its terms. */
function nextText(own: OwnCode, usual: string): string {
  const isOpen = "offered" in own && own.offered?.isAccepted === false;
  return isOpen
    ? "next: run `edso street terms`; the street keeps load profiles, and waits for this home to accept that"
    : `next: ${usual}`;
}

function codeText(own: OwnCode, urls: readonly string[]): string {
  switch (own.kind) {
    case "new":
      return urls.length > 0
        ? welcomeText(urls, own.code)
        : `Setup code: ${own.code}\nnext: enter it in the setup wizard, which \`edso page\` serves\n`;
    case "waiting":
      return [
        `${own.name}  ${own.code}`,
        nextText(
          own,
          "enter this setup code on the gateway that creates the street; to create the street here, run `edso street find`",
        ),
        "",
      ].join("\n");
    case "confirmed":
      return [
        `${own.name}  ${own.code}`,
        `confirmed by ${own.founder} for the street ${own.microgridId}; the genesis arrives once ${own.founder} creates the street`,
        nextText(
          own,
          "nothing to do here; if that gateway fails, another one can confirm this one with the same setup code",
        ),
        "",
      ].join("\n");
    case "member":
      return `${own.name} is in the street ${own.microgridId}, which has ${own.members.length} members; the setup code for its web UI is ${own.code}\n`;
    default:
      return own satisfies never;
  }
}
