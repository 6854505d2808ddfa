/** `edso records find`: lists the records that a light node has pointers to, without contacting the street. */
import { existsSync } from "node:fs";
import { Command } from "commander";
import { AppError } from "../../app/failures/appError.ts";
import { LightNode } from "../../app/proofs/lightNode.ts";
import { LightPointers, type Pointer } from "../../app/proofs/lightPointers.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { isMemberId, shortName } from "../../core/membership/address.ts";
import { cidOf } from "../../core/records/entry.ts";
import { overlaps } from "../../core/records/timeRange.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { print } from "../shared/terminal/print.ts";
import { type DayFlags, dayRangeOption, withDays } from "./days.ts";
import { pointersText } from "./recordsText.ts";

type Flags = DayFlags & { readonly light: string; readonly genesis: string; readonly json?: boolean };

export function findCommand(dependencies: CliDependencies): Command {
  return withDays(new Command("find"))
    .description("list the records that a light node has pointers to")
    .argument("[owner]", "owner's address (default: all households, and all days unless --from is given)")
    .requiredOption("--light <dir>", "data directory of `edso light`")
    .requiredOption("--genesis <file>", "the street's genesis file")
    .option("--json", "print as JSON")
    .action(async (typed: string | undefined, flags: Flags) => {
      const days =
        (flags.from ?? flags.to) === undefined ? null : dayRangeOption(flags, dependencies.nowMs());
      const context = await readGenesisFile(flags.genesis, dependencies.verify);
      const wanted = typed === undefined ? null : shortName(typed, context.genesis);
      if (wanted !== null && !isMemberId(wanted))
        throw new AppError("MEMBER_UNKNOWN", {
          why: `${wanted} is not a member's address, and a light node knows no names`,
          fix: "leave out the owner to see the addresses of all households",
        });
      const pointers = await openPointers(flags.light, context);
      const found = await pointers.find(
        ({ owner, span }) => (wanted ?? owner) === owner && overlaps(days ?? span, span),
      );
      const records = found.map(({ digest, ...pointer }) => ({ ...pointer, cid: `${cidOf(digest)}` }));
      print(
        flags,
        dependencies,
        { schema: "edso.record-pointers/1", height: pointers.height, records },
        pointersText,
      );
    });
}

/**
 * Returns a light node's pointer to the record with this CID.
 *
 * @throws AppError `LIGHT_NO_RECORD`, `LIGHT_DAMAGED`, `CLI_FILE_MISSING`
 */
export async function pointerTo(cid: string, directory: string, context: LedgerContext): Promise<Pointer> {
  const pointers = await openPointers(directory, context);
  // A member can register a CID that it has seen on the ledger, so the first registration counts.
  const [first] = (await pointers.find(({ digest }) => `${cidOf(digest)}` === cid)).toSorted(
    (one, other) => one.height - other.height,
  );
  if (first === undefined) throw new AppError("LIGHT_NO_RECORD", { cid, newestHeight: pointers.height });
  return first;
}

async function openPointers(directory: string, context: LedgerContext): Promise<LightPointers> {
  if (!existsSync(directory)) throw new AppError("CLI_FILE_MISSING", { path: directory });
  return LightPointers.open(directory, await LightNode.open(directory, context));
}
