/**
 * `edso regulator supplier|request-feed-in` and `edso supplier state`: sign grid instructions, which the
 * GridAdmin then submits to the street.
 */

import { Command } from "commander";
import type { InstructionView } from "../../api/printed/grid.ts";
import type { SigningStreet } from "../../app/admin/signingStreet.ts";
import { freeSequenceOf } from "../../app/admin/submitChanges.ts";
import {
  type PeriodTable,
  readFeedInRequestTable,
  readSupplyTable,
  type TableClock,
} from "../../config/policy/instructionTable.ts";
import { encode } from "../../core/codec.ts";
import {
  cborSignedInstruction,
  type Instruction,
  type InstructionContent,
  instructionSignBytes,
  type Party,
  partyOf,
  type SignedInstruction,
} from "../../core/grid/instruction.ts";
import type { GridPeriod } from "../../core/grid/periods.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import type { Identity } from "../../ports/signer.ts";
import {
  type ForwardingFlags,
  forwarderOf,
  ownKeysOf,
  REGULATOR_KEYS_HELP,
  regulatorKeysOf,
  withForwarding,
} from "../admin/forwarding.ts";
import { instructionDecision } from "../admin/instruction.ts";
import { regulatorOf, signDecision } from "../admin/signing.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { checkedKeys, publicKeyOption, streetOf, withStreetOptions } from "../shared/options/authority.ts";
import { timeOf } from "../shared/options/period.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { instructionLines } from "../shared/terminal/instructionLines.ts";
import { print } from "../shared/terminal/print.ts";
import { printColumns } from "../shared/terminal/printColumns.ts";

type Flags = ForwardingFlags & { readonly number?: string; readonly timeZone?: string };

const TIME_ZONE = [
  "--time-zone <zone>",
  "time zone of the times in the table (default: this computer's)",
] as const;

export function regulatorInstructionCommands(dependencies: CliDependencies): readonly Command[] {
  return [
    withSigningOptions(new Command("supplier"), "Regulator")
      .description("set or replace the base-load supplier's key")
      .argument("<key>", "public key printed by `edso admin supplier-key`")
      .action((key: string, flags: Flags) =>
        signInstruction(flags, dependencies, async () => ({
          kind: "supplier",
          key: publicKeyOption("the key", key, "supplier-key"),
        })),
      ),
    withSigningOptions(new Command("request-feed-in"), "Regulator")
      .description("ask the street to feed energy into the grid")
      .argument("<table>", "CSV file with the columns from, to, wh (per interval) and price (per kWh)")
      .option(...TIME_ZONE)
      .action((path: string, flags: Flags) =>
        signInstruction(flags, dependencies, async (clock) => ({
          kind: "call",
          spans: reported(await readFeedInRequestTable(path, clock), dependencies),
        })),
      ),
  ];
}

export function supplierCommand(dependencies: CliDependencies): Command {
  return new Command().addCommand(
    withSigningOptions(new Command("state"), "supplier")
      .description("declare the supplier's deficit and tariff for given times")
      .argument(
        "<table>",
        "CSV file with the columns from, to, deficit (Wh per interval), sells and buys (prices per kWh)",
      )
      .option(...TIME_ZONE)
      .action((path: string, flags: Flags) =>
        signInstruction(flags, dependencies, async (clock) => ({
          kind: "supply",
          spans: reported(await readSupplyTable(path, clock), dependencies),
        })),
      ),
  );
}

/** Shows how the table's columns were understood, and returns its periods. */
function reported<Some extends GridPeriod>(
  table: PeriodTable<Some>,
  { terminal }: CliDependencies,
): readonly Some[] {
  // The table has only times and numbers, which are the same in both code pages.
  printColumns(terminal, { columns: table.columns, guessedEncoding: null });
  for (const text of table.warnings) terminal.error(`edso: warning: ${text}\n`);
  return table.spans;
}

function withSigningOptions(command: Command, party: "Regulator" | "supplier"): Command {
  return withStreetOptions(
    withForwarding(
      command,
      party === "Regulator" ? REGULATOR_KEYS_HELP : "directory with the supplier's keys",
    ),
    "write the instruction to this file for `edso admin instruction`, instead of submitting it",
    [
      "--number <n>",
      `offline: number of this instruction among the ${party}'s, from 1; \`edso grid\` shows the next`,
    ],
  );
}

async function signInstruction(
  flags: Flags,
  dependencies: CliDependencies,
  contentOf: (clock: TableClock) => Promise<InstructionContent>,
): Promise<void> {
  const street = await streetOf(flags, { name: "--number", value: flags.number }, dependencies);
  const clock = { time: timeOf(flags, dependencies, "local"), intervalMs: street.context.genesis.intervalMs };
  const content = await contentOf(clock);
  const party = partyOf(content);
  const instruction = { ...content, number: await nextNumber(street, party, flags) };
  const { gateway } = street;
  if (flags.out !== undefined || gateway === null)
    return writeInstruction({ street, instruction, clock }, flags, dependencies);
  const signing = await forwarderOf(
    { ...street, sequence: freeSequenceOf(gateway.streetInfo) },
    flags,
    party === "supplier" ? "supplier" : "Regulator",
    dependencies,
  );
  const signer =
    party === "supplier"
      ? (await ownKeysOf(flags, "supplier", dependencies)).identity
      : await regulatorOf(signing, flags.keys);
  await signDecision(
    signing,
    instructionDecision(instruction, clock, street.charter.currency, () =>
      signed(instruction, signer, street),
    ),
  );
}

/** Returns the party's next instruction number. It counts the instructions that are waiting for a block. */
async function nextNumber({ gateway }: SigningStreet, party: Party, flags: Flags): Promise<number> {
  if (gateway === null) return wholeNumber("--number", flags.number ?? "", 1, Number.MAX_SAFE_INTEGER);
  const waiting = gateway.waiting
    .flatMap(({ content }) =>
      content.kind === "grid" && content.request.kind === "word" ? content.request.signed.word : [],
    )
    .filter((instruction) => partyOf(instruction) === party);
  const { nextNumbers } = await gateway.agent.grid();
  return Math.max(nextNumbers[party], ...waiting.map(({ number }) => number + 1));
}

async function signed(
  instruction: Instruction,
  signer: Identity,
  { context }: SigningStreet,
): Promise<SignedInstruction> {
  const signature = await signer.sign(instructionSignBytes(chainIdOf(context.genesis), instruction));
  return { word: instruction, signature };
}

async function writeInstruction(
  draft: { readonly street: SigningStreet; readonly instruction: Instruction; readonly clock: TableClock },
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const { street, instruction, clock } = draft;
  const isSupplier = partyOf(instruction) === "supplier";
  const { identity, place } = await (isSupplier
    ? ownKeysOf(flags, "supplier", dependencies)
    : regulatorKeysOf(flags, dependencies));
  if (!isSupplier) checkedKeys(identity, place, { ...street, authority: "regulator", as: "key" });
  const file = String(flags.out);
  await writeNewFile(file, encode(cborSignedInstruction(await signed(instruction, identity, street))));
  const { kind, number } = instruction;
  const view: InstructionView = {
    schema: "edso.word/1",
    kind,
    number,
    file,
    shown: instructionLines(instruction, clock, street.charter.currency),
  };
  print(flags, dependencies, view, ({ shown }) =>
    [
      `signed for ${street.context.genesis.microgridId}:`,
      ...shown.map((line) => `  ${line}`),
      `wrote ${file}`,
      "next: the GridAdmin runs `edso admin instruction FILE`\n",
    ].join("\n"),
  );
}
