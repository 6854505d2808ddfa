/** `edso community init` and `serve`: create a community, and show its accounts in a browser. */

import { basename, resolve } from "node:path";
import { Command, Option } from "commander";
import { parseTenantText } from "../../app/accounts/site/typedValues.ts";
import { createCommunity, type NewCommunity, openCommunity } from "../../app/community/community.ts";
import { usageError } from "../../app/failures/appError.ts";
import { SCHEMES } from "../../app/operator/schemes/schemes.ts";
import { isCommunity } from "../../config/stored/communityFile.ts";
import { canonicalTimeZone, isNamedTimeZone, timeZoneFix } from "../../input/localTime.ts";
import { isCurrency } from "../../input/writtenAmount.ts";
import { optionOf } from "../accounts/optionValues.ts";
import { printLines, warn } from "../accounts/session.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { watchParent } from "../shared/terminal/parentWatch.ts";

type Flags = Partial<NewCommunity> & { readonly data: string; readonly port: string };

/** The scheme of a country whose rule edso does not know. */
const OTHER = "other";
const PORT = { usual: 8480, most: 65_535 } as const;
const CREATING = ["scheme", "name", "timeZone", "currency"] as const;

export function withDirectory(command: Command): Command {
  return command.requiredOption("--data <dir>", "the community's directory");
}

export function initCommand(dependencies: CliDependencies): Command {
  return withScheme(withDirectory(new Command("init")))
    .description("create a community without members")
    .action(async (flags: Flags) => {
      await createCommunity(resolve(flags.data), newCommunity(flags));
      printLines({ flags: {}, dependencies }, [
        `created the community in ${flags.data}`,
        "next: set issuer, buyerPrice and sellerPrice in its bill.yaml, and run `edso community members FILE`",
      ]);
    });
}

export function serveCommand(dependencies: CliDependencies): Command {
  return withScheme(withDirectory(new Command("serve")))
    .description(
      "show the accounts in this computer's browser; with --scheme, create the community if it is new",
    )
    .option("--port <port>", "TCP port", `${PORT.usual}`)
    .action((flags: Flags) => serve(flags, dependencies));
}

function withScheme(command: Command): Command {
  return command
    .addOption(
      new Option("--scheme <country>", "the country's scheme").choices([...Object.keys(SCHEMES), OTHER]),
    )
    .option("--name <name>", "name of the community (default: the directory's)")
    .option("--time-zone <zone>", "time zone of the operator's days (default: the scheme's)")
    .option("--currency <code>", "currency of the bills (default: the scheme's)");
}

async function serve(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const dataDirectory = resolve(flags.data);
  const dialogue = { flags: {}, dependencies };
  const port = wholeNumber("--port", flags.port, 1, PORT.most);
  const isNew = flags.scheme !== undefined && !isCommunity(dataDirectory);
  if (isNew) await createCommunity(dataDirectory, newCommunity(flags));
  const community = await openCommunity(dataDirectory, dependencies.nowMs);
  const stored = { ...community, currency: community.settings.currency };
  const ignored = CREATING.filter(
    (name) => !isNew && flags[name] !== undefined && flags[name] !== stored[name],
  );
  warn(
    dialogue,
    ignored.map((name) => `the community exists, and keeps its ${name} ${stored[name]}`),
  );
  const server = await dependencies.serveCommunity(dataDirectory, port);
  // A wrapped line would break the link.
  dependencies.terminal.out(
    `Open this link in a browser on this computer. Press Ctrl-C to stop.\n${server.url}\n`,
  );
  await new Promise<void>((stop) => {
    const stopListening = dependencies.terminal.onSignal(() => {
      stopListening();
      stop();
    });
    watchParent(dependencies.env, stop);
  });
  await server.stop();
}

function newCommunity(flags: Flags): NewCommunity {
  if (flags.scheme === undefined)
    throw usageError(
      "--scheme is missing",
      `add --scheme with one of ${Object.keys(SCHEMES).join(", ")} or ${OTHER}`,
    );
  const [, scheme] = Object.entries(SCHEMES).find(([name]) => name === flags.scheme) ?? [];
  const { timeZone = scheme?.timeZone, currency = scheme?.currency } = flags;
  if (timeZone === undefined || currency === undefined)
    throw usageError(`--scheme ${OTHER} needs a time zone and a currency`, "add --time-zone and --currency");
  if (!isNamedTimeZone(timeZone))
    throw usageError("--time-zone is not a known time zone", timeZoneFix(timeZone));
  if (!isCurrency(currency.toUpperCase()))
    throw usageError("--currency is not a currency", "use an ISO 4217 code, such as EUR");
  return {
    name: optionOf("--name", parseTenantText(flags.name ?? basename(resolve(flags.data)))),
    scheme: flags.scheme,
    timeZone: canonicalTimeZone(timeZone),
    currency: currency.toUpperCase(),
  };
}
