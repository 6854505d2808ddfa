/** `edso access`: manages who may read a household's records, and shows pending requests and past access. */

import { existsSync } from "node:fs";
import { Command } from "commander";
import type { AccessView } from "../../api/records.ts";
import { downloadRecords } from "../../app/records/download.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { shortName } from "../../core/membership/address.ts";
import { fingerprint, formatReader, readerOf } from "../../core/records/reader.ts";
import { DAY_SECONDS, dayStart } from "../../core/records/timeRange.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions, withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { type DayFlags, dayOption, dayRangeOption, dayRangeText, instantText, withDays } from "./days.ts";
import { inquiriesCommand } from "./inquiries.ts";
import { keysOption, type ReaderFlags, readerContextOf, withReaderOptions } from "./readerContext.ts";
import { accessText, allowedText, auditText, recordEntryView } from "./recordsText.ts";
import { sendOrder } from "./sendOrder.ts";

/** How many days a grant lasts without `--until`. */
const DEFAULT_GRANT_DAYS = 30;

const READER_DESCRIPTION = "reader as shown by `edso access list`";

type GrantFlags = AgentFlags & DayFlags & { readonly until?: string };

export function accessCommand(dependencies: CliDependencies): Command {
  const showing = (name: string, description: string, toText: (view: AccessView) => string) =>
    withAgentOptions(new Command(name), description).action(async (flags: AgentFlags) =>
      print(flags, dependencies, await agentOf(flags, dependencies).access(), toText),
    );
  const denying = (kind: "revoke" | "refuse", description: string, follows: string) =>
    withAgentOptions(new Command(kind), description)
      .argument("<reader>", READER_DESCRIPTION)
      .action(async (typed: string, flags: AgentFlags) =>
        sendOrder(
          flags,
          dependencies,
          { kind, reader: await readerNamed(typed, flags, dependencies) },
          follows,
        ),
      );
  return new Command()
    .addCommand(showing("list", "list grants and pending access requests", accessText))
    .addCommand(
      withDays(granting("grant", "allow a reader to read your records for given days", dependencies)),
    )
    .addCommand(
      denying(
        "revoke",
        "revoke a grant",
        "revoked; this reader can fetch no more records, but keeps any already fetched",
      ),
    )
    .addCommand(granting("confirm", "approve a pending access request", dependencies))
    .addCommand(
      denying(
        "refuse",
        "refuse a pending access request",
        "refused; further requests from this reader are refused for 30 days",
      ),
    )
    .addCommand(showing("audit", "list past requests for your records and their outcomes", auditText))
    .addCommand(inquiriesCommand(dependencies))
    .addCommand(requestCommand(dependencies))
    .addCommand(keyCommand(dependencies));
}

function granting(kind: "grant" | "confirm", description: string, dependencies: CliDependencies): Command {
  return withAgentOptions(new Command(kind), description)
    .argument(
      "<reader>",
      kind === "grant" ? "reader key (reader1…) from `edso access key`, or a member" : READER_DESCRIPTION,
    )
    .option(
      "--until <day>",
      `day (UTC) at whose start the grant expires (default: in ${DEFAULT_GRANT_DAYS} days)`,
    )
    .action(async (typed: string, flags: GrantFlags) => {
      const nowMs = dependencies.nowMs();
      const usual = dayStart(Math.floor(nowMs / 1_000)) + DEFAULT_GRANT_DAYS * DAY_SECONDS;
      const untilSeconds = flags.until === undefined ? usual : dayOption("--until", flags.until, nowMs);
      const what = kind === "grant" ? { kind, span: dayRangeOption(flags, nowMs) } : { kind };
      const days = what.span === undefined ? "the requested days" : dayRangeText(what.span);
      const order = { ...what, untilSeconds, reader: await readerNamed(typed, flags, dependencies) };
      await sendOrder(
        flags,
        dependencies,
        order,
        `granted access to ${days} until ${instantText(untilSeconds)}; this replaces any earlier grant to this reader`,
      );
    });
}

function requestCommand(dependencies: CliDependencies): Command {
  return withReaderOptions(new Command("request"), "request access to another household's records").action(
    async (owner: string | undefined, flags: ReaderFlags) =>
      downloadRecords(
        await readerContextOf(owner, flags, dependencies),
        async ({ rule, inquiryRefusal, keyEnvelopes }) =>
          print(
            flags,
            dependencies,
            {
              schema: "edso.access-allowed/1",
              rule,
              inquiryRefusal,
              records: keyEnvelopes.map(recordEntryView),
            },
            allowedText,
          ),
      ),
  );
}

function keyCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("key"))
    .description("print your reader key, which owners grant access to")
    .option(
      "--keys <dir>",
      "directory with the reader's keys, created if missing (default: the gateway's keys)",
    )
    .option("--json", "print as JSON")
    .action(async (flags: ReaderFlags) => {
      if (flags.keys !== undefined && !existsSync(flags.keys)) await dependencies.createKeys(flags.keys);
      const reader = readerOf(await dependencies.loadIdentity(keysOption(flags, dependencies)));
      const view = {
        schema: "edso.reader-key/1",
        key: formatReader(reader),
        fingerprint: fingerprint(reader.key),
      };
      print(flags, dependencies, view, () => `key          ${view.key}\nfingerprint  ${view.fingerprint}\n`);
    });
}

/**
 * Normalises the reader that the user typed. A member may be given by its full address, which must belong to
 * this street.
 */
async function readerNamed(typed: string, flags: AgentFlags, dependencies: CliDependencies): Promise<string> {
  if (!typed.includes(".")) return typed.trim().toLowerCase();
  return shortName(
    typed,
    (await readGenesisFile(placesOf(flags, dependencies).genesisFile, dependencies.verify)).genesis,
  );
}
