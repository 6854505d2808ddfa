/**
 * `edso completion` prints a script that contains the whole command tree, because starting edso for each Tab
 * key would be too slow on a small board.
 */
import { Argument, Command, type Option } from "commander";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { commandTree, type Described } from "../shared/manual/commandTree.ts";

type Word = readonly [word: string, says: string];

const SCRIPTS = { bash, zsh, fish };

export function completionCommand({ terminal }: BaseDependencies): Command {
  return new Command()
    .addArgument(new Argument("<shell>", "the shell").choices(Object.keys(SCRIPTS)))
    .action((shell: keyof typeof SCRIPTS, _flags, command: Command) =>
      terminal.out(SCRIPTS[shell](commandTree(command))),
    );
}

/** Returns the script for bash. Every shell falls back to file names where its script offers nothing. */
function bash(tree: readonly Described[]): string {
  return `_edso() {
  local at=edso word offered=() typed=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]}
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
${choice(tree, ([word]) => word)}
  mapfile -t COMPREPLY < <(compgen -W "\${offered[*]}" -- "$typed")
}
complete -o default -F _edso edso
`;
}

function zsh(tree: readonly Described[]): string {
  return `#compdef edso
_edso() {
  local at=edso word offered=() typed=$words[CURRENT] before=$words[CURRENT-1]
  for word in $words[2,CURRENT-1]; do
${choice(tree, ([word, says]) => (says === "" ? word : `${word}:${says}`))}
  if (( $#offered )); then _describe edso offered; else _files; fi
}
if [[ $funcstack[1] == _edso ]]; then _edso "$@"; else compdef _edso edso; fi
`;
}

/** Returns the code that bash and zsh share. It finds the current command and the words to offer next. */
function choice(tree: readonly Described[], write: (word: Word) => string): string {
  const arm = (pattern: string, words: readonly Word[]) =>
    `    ${pattern}) offered=(${words.map((word) => quoted(write(word))).join(" ")}) ;;`;
  const arms = tree.flatMap((one) => [
    ...one.options
      .filter(({ required }) => required)
      .map((option) =>
        arm(
          flagsOf(option)
            .map((flag) => `${quoted(`${one.path},${flag},`)}*`)
            .join("|"),
          choicesOf(option),
        ),
      ),
    arm(
      `${quoted(`${one.path},`)}*,-*`,
      one.options.map((option) => [`--${option.name()}`, option.description]),
    ),
    arm(`${quoted(`${one.path},`)}*`, wordsOf(one)),
  ]);
  return `    case "$at $word" in ${tree.map(({ path }) => quoted(path)).join("|")}) at="$at $word" ;; esac
  done
  case "$at,$before,$typed" in
${arms.join("\n")}
  esac`;
}

function fish(tree: readonly Described[]): string {
  const lines = tree.flatMap((one) => {
    const complete = `complete -c edso -n "__edso_at '${one.path}'"`;
    const value = ({ required, argChoices }: Option) =>
      argChoices ? ` -x -a ${quoted(argChoices.join(" "))}` : required ? " -r" : "";
    return [
      ...wordsOf(one).map(([word, says]) => `${complete} -f -a ${word} -d ${quoted(says)}`),
      ...one.options.map(
        (option) => `${complete} -l ${option.name()}${value(option)} -d ${quoted(option.description)}`,
      ),
    ];
  });
  return `function __edso_at
  set -l at edso
  for word in (commandline -opc)
    contains -- "$at $word" ${tree.map(({ path }) => quoted(path)).join(" ")}; and set at "$at $word"
  end
  test "$at" = "$argv"
end
${lines.join("\n")}
`;
}

function wordsOf({ commands, operands }: Described): readonly Word[] {
  return [
    ...commands.map((inner): Word => [inner.name(), inner.description()]),
    ...operands.flatMap(choicesOf),
  ];
}

function choicesOf({ argChoices = [] }: Option | Argument): readonly Word[] {
  return argChoices.map((word) => [word, ""]);
}

function flagsOf({ long, short }: Option): readonly string[] {
  return [long, short].filter((flag) => flag !== undefined);
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
