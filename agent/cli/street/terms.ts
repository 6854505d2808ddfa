/** `edso street terms`: explains a street's terms for records, and accepts them before the home joins. */

import { existsSync } from "node:fs";
import { Command, Option } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { keepRecordConsent, readOfferedTerms } from "../../config/stored/recordConsentFiles.ts";
import {
  type ConsentNeed,
  type RecordOffer,
  recordOfferLines,
  recordOfferOf,
} from "../../core/membership/recordOffer.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type StreetFlags, withStreetCommandOptions } from "./withFounding.ts";

type Flags = StreetFlags & { readonly genesis?: string; readonly accept?: boolean };
type Terms = {
  readonly source: "genesis" | "ledger" | "offer" | "none";
  readonly records: RecordOffer | null;
  readonly isAccepted?: boolean;
};

/** The option with which a script asks for the consent that a command in a terminal needs by default. */
export const ASK_TERMS_OPTION = [
  "--ask-terms",
  "stop until the home has accepted the street's terms for load profiles, if its release can show them (default in a terminal, for a street founded with protocol version 5 or later)",
] as const;

/** Returns in which streets a home must accept the terms before it joins. `--json` marks a script, even in a terminal. */
export function needsConsent(
  { askTerms, json }: StreetFlags & { readonly askTerms?: boolean },
  { terminal }: BaseDependencies,
): ConsentNeed {
  return askTerms ?? (terminal.isAttended === true && json !== true && "in-new-streets");
}

export function termsCommand(dependencies: BaseDependencies): Command {
  return withStreetCommandOptions(
    new Command("terms"),
    "explain who may keep and read this home's load profile",
  )
    .option("--genesis <file>", "explain the terms in this genesis file")
    .addOption(
      new Option("--accept", "accept the terms that a street has offered to this home").conflicts("genesis"),
    )
    .action(async (flags: Flags) => {
      if (flags.accept === true) await acceptOffer(flags, dependencies);
      const terms = await termsOf(flags, dependencies);
      print(flags, dependencies, { schema: "edso.street-terms/1", ...terms }, () =>
        wrapped(`${termsLines(terms).join("\n")}\n`, dependencies.terminal.columns),
      );
    });
}

async function acceptOffer(flags: Flags, dependencies: BaseDependencies): Promise<void> {
  const { dataDirectory: path, genesisFile } = placesOf(flags, dependencies);
  const offered = existsSync(genesisFile) ? null : await readOfferedTerms(path);
  if (offered === null)
    throw usageError(
      "no terms are waiting for this home's answer",
      "run this after `edso street join`, or the gateway that adds this home, has asked for it",
    );
  await keepRecordConsent(path, offered).catch((cause: Error) => {
    throw new AppError("CLI_FILE_UNWRITABLE", { path, why: cause.message }, cause);
  });
}

async function termsOf(flags: Flags, dependencies: BaseDependencies): Promise<Terms> {
  if (flags.genesis !== undefined) {
    const { genesis } = await readGenesisFile(flags.genesis, await dependencies.loadVerify());
    return { source: "genesis", records: recordOfferOf(genesis.records, genesis.regulatorKey) };
  }
  const { dataDirectory, genesisFile } = placesOf(flags, dependencies);
  if (existsSync(genesisFile))
    return { source: "ledger", records: (await agentOf(flags, dependencies).charter()).records ?? null };
  const offered = await readOfferedTerms(dataDirectory);
  if (offered === null) return { source: "none", records: null };
  const { isAccepted, ...records } = offered;
  return { source: "offer", records, isAccepted };
}

function termsLines({ source, records, isAccepted }: Terms): readonly string[] {
  if (source === "none") return ["no street has offered terms for load profiles to this home"];
  const lines = recordOfferLines(records);
  if (source === "ledger") return lines;
  if (source === "genesis")
    return [
      ...lines,
      "note: a running street may have changed its terms; `edso street terms` on any of its gateways shows them",
    ];
  return [
    ...lines,
    isAccepted === true
      ? "accepted\nnext: run `edso street join` again, or tell the person who adds this home"
      : "next: if the household agrees, run `edso street terms --accept`",
  ];
}
