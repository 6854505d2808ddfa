/** The command tree: commands, arguments, flags, their choices and defaults, and what may be left out. */
import type { Argument, Command, Option } from "commander";
import { createProgram, run } from "../../agent/cli/program.ts";
import type { CliDependencies } from "../../agent/cli/shared/dependencies.ts";
import { listValue, type Phrase, type Surface } from "./surface.ts";

/** Command lines that print help or the version. The tree does not list them. */
const HELP_FORMS = ["-h", "--help", "help", "help ledger show", "ledger help", "-v", "-V", "version"];

/** Returns the phrases of every command, hidden ones included. No command's action runs. */
export async function commandPhrases(): Promise<Surface> {
  const terminal = { out: () => {}, error: () => {} };
  const loaders = { loadVerify: async () => null, loadMeterCatalog: async () => ({}) };
  const dependencies = { version: "0.0.0", env: {}, terminal, ...loaders } as unknown as CliDependencies;
  const program = await createProgram(dependencies);
  const phrases = [...treePhrases(program, program.name())];
  for (const form of HELP_FORMS) {
    const exit = await run(["node", "edso", ...form.split(" ")], dependencies);
    phrases.push([`exit of edso ${form}`, String(exit)]);
  }
  return Object.fromEntries(phrases);
}

export function treePhrases(command: Command, name: string): readonly Phrase[] {
  const { registeredArguments, options, commands } = command;
  // Commander has no public accessor for the subcommand that runs when none is named.
  const defaultName = (command as { _defaultCommandName?: string | null })._defaultCommandName;
  const byDefault = commands.find((inner) => inner.name() === defaultName);
  return [
    [`command ${name}`, ""],
    [`required arguments of ${name}`, listValue(positionsOfRequired(registeredArguments))],
    [`least number of flags of ${name}`, String(options.filter(({ mandatory }) => mandatory).length)],
    ...registeredArguments.flatMap((argument, index) => argumentPhrases(argument, index + 1, name)),
    ...options.flatMap((option) => spellingsOf(option).flatMap((flag) => flagPhrases(option, flag, name))),
    ...(byDefault ? [[`leaving out subcommand ${byDefault.name()} of ${name}`, ""] as const] : []),
    ...commands.flatMap((inner) => treePhrases(inner, `${name} ${inner.name()}`)),
  ];
}

function spellingsOf({ long, short }: Option): readonly string[] {
  return [long, short].filter((flag) => flag !== undefined);
}

function positionsOfRequired(all: readonly Argument[]): readonly string[] {
  return all.flatMap(({ required }, index) => (required ? [String(index + 1)] : []));
}

function argumentPhrases(argument: Argument, position: number, name: string): readonly Phrase[] {
  const subject = `argument ${position} of ${name}`;
  return [
    [subject, argument.variadic ? "one or more" : "one"],
    ...(argument.required ? [] : [[`leaving out ${subject}`, ""] as const]),
    ...valuePhrases(subject, argument.defaultValue, argument.argChoices),
  ];
}

function flagPhrases(option: Option, flag: string, name: string): readonly Phrase[] {
  const subject = `${flag} of ${name}`;
  return [
    [`flag ${subject}`, whatFollows(option)],
    ...(option.mandatory ? [] : [[`leaving out ${subject}`, ""] as const]),
    ...valuePhrases(subject, option.defaultValue, option.argChoices),
  ];
}

function valuePhrases(
  subject: string,
  byDefault: unknown,
  choices: readonly string[] = [],
): readonly Phrase[] {
  return [
    ...(byDefault === undefined ? [] : [[`default of ${subject}`, String(byDefault)] as const]),
    ...choices.map((choice): Phrase => [`choice ${choice} for ${subject}`, ""]),
  ];
}

function whatFollows({ required, optional, variadic }: Option): string {
  if (variadic) return "with values";
  if (optional) return "with or without a value";
  return required ? "with a value" : "without a value";
}
