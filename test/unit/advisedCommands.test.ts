/** Every command that a message, an error code, a screen or status.txt advises exists on a prepared card. */
import { readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { Command } from "commander";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { systemFiles } from "../../deploy/deb/systemFiles.ts";
import { inertProgram } from "../support/commands/commandLines.ts";
import { literals } from "../support/sources/literals.ts";
import { readRepository } from "../support/sources/readRepository.ts";
import { CARD_PACKAGES } from "../vectors/cardPrograms.ts";

const ROOT = resolve(import.meta.dirname, "../..");
const SOURCES = /^(agent|deploy|drivers|firmware-config|systemd)\//;
/** These run on a laptop or on a region's server, or only build the manual. */
const ELSEWHERE =
  /^(agent\/region|deploy\/(build|installer|region|release|sbom)|deploy\/(card|deb)(?=\/\w+\.ts$))\/|^(deploy\/install\.sh|firmware-config\/main\.ts)$/;
/** These messages say that their command belongs on the laptop that has the sources, or on a region's server. */
const FOR_ANOTHER_COMPUTER =
  /^(npm (ping|start|run (card|docs|package|sign))\b|(sudo -u edso-region )?edso region\b)/;

/** Code in backticks, in typographic quotes or in markup. */
const MARKED = /`([^`\n]+)`|[“„]([^“”\n]+)[”“]|<code>([^<{\n]+)/g;
/** Unmarked text is a command after `sudo`, or after "run" if an option, a path or a value follows. */
const UNMARKED = /\bsudo [^`,;)'"\\\n]+|(?<=\b[Rr]un:? )(?!at |from |on )[a-z][\w-]* [-/{][^`,;)'"\n]*/g;
const PROGRAM = /^(\/[\w/.-]+|[a-z][a-z\d-]*)( |$)/;
/** A single word is usually a setting or a value, unless the sentence treats it as a command. */
const COMMAND_BEFORE = /\b([Rr]un|[Cc]ompare|führen Sie) $/;
const COMMAND_AFTER = /^ (shows|lists|prints|zeigt)\b/;
/** These names of fields and values, and these sentences about sudo, only look like commands. */
const NO_COMMAND = /^(from|lost|not available|sudo (may )?record.*)$/;

const program = await inertProgram();
const repository = readRepository(ROOT);
const installed = [
  ...Object.values(CARD_PACKAGES).flat(),
  ...systemFiles(ROOT).flatMap(({ to }) => [
    `/${to}`,
    ...(to.includes("systemd/system/") ? [basename(to)] : []),
  ]),
  ...[...repository.keys()]
    .filter((path) => path.startsWith("deploy/deb/files/libexec/"))
    .map((path) => `/usr/lib/edso/libexec/${basename(path)}`),
  "edso-take-over",
];

/** Returns the texts of a file that a user can see. A script's are its quoted ones. */
function textsOf(path: string): readonly string[] {
  const source = repository.get(path) || readFileSync(join(ROOT, path), "utf8");
  if (path.endsWith(".ts"))
    return /\\`|".*`|[“„]|sudo |[Rr]un:? /.test(source) ? literals(source).map(({ text }) => text) : [];
  if (/\.(tsx|html)$/.test(path)) return source.match(/<code>[^<]*|[“„].*|sudo .*/g) ?? [];
  if (path.endsWith(".yml")) return source.split("\n");
  if (!source.startsWith("#!")) return [];
  return source.replace(/^\s*#.*/gm, "").match(/'[^'\n]*'|"[^"\n]*"/g) ?? [];
}

function commandsIn(text: string): readonly string[] {
  const marked = [...text.matchAll(MARKED)].flatMap(
    ({ 0: whole, 1: ticked, 2: quoted, 3: tagged, index }) => {
      const code = (ticked ?? quoted ?? tagged).trim();
      const isCalled =
        COMMAND_BEFORE.test(text.slice(0, index)) || COMMAND_AFTER.test(text.slice(index + whole.length));
      // Quotes also hold the words of buttons and columns.
      const hasArguments = quoted === undefined ? code.includes(" ") : /^(sudo|edso) | --?[a-z]/.test(code);
      return PROGRAM.test(code) && (hasArguments || isCalled) ? [code] : [];
    },
  );
  const unmarked = text.replace(MARKED, "").match(UNMARKED) ?? [];
  return [...marked, ...unmarked].filter(
    (command) => !NO_COMMAND.test(command) && !FOR_ANOTHER_COMPUTER.test(command),
  );
}

/** Returns the programs, units, subcommands and options of a command line that a prepared card lacks. */
function missingParts(line: string): readonly string[] {
  return line.split(/ (?:&&|\|\|?) |; /).flatMap((command) => {
    const [name = "", ...args] = command
      .replace(/^sudo( -u( \S+)?)?( |$)/, "")
      .trim()
      .split(/ +/);
    if (!PROGRAM.test(name)) return [];
    if (name === "edso") return unknownWords(program, args);
    // Help texts leave out `edso` before a neighbouring subcommand.
    if (args.length > 0 && program.commands.some((one) => one.name() === name))
      return unknownWords(program, [name, ...args]);
    return [name, ...unitsIn(name, args)].filter((part) => !installed.includes(part));
  });
}

function unitsIn(name: string, args: readonly string[]): readonly string[] {
  const operands = args.filter((word) => !word.startsWith("-")).slice(1);
  const logged = args.filter((_, at) => args[at - 1] === "-u");
  return ({ systemctl: operands, journalctl: logged }[name] ?? [])
    .map((unit) => unit.replaceAll("'", "").replace(/@.*/, "@"))
    .filter((unit) => /^[A-Za-z]/.test(unit))
    .map((unit) => (unit.includes(".") ? unit : `${unit}.service`));
}

function unknownWords(command: Command, words: readonly string[]): readonly string[] {
  const [word = "", ...rest] = words;
  const inner = command.commands.find((one) => [one.name(), ...one.aliases()].includes(word));
  if (inner !== undefined) return unknownWords(inner, rest);

  const takesWords = command.commands.length === 0 || command.registeredArguments.length > 0;
  if (!takesWords && /^[a-z][a-z-]*$/.test(word) && word !== "help") return [word];
  // A value that the message fills in can be any subcommand.
  if (command.commands.length > 0 && /^[^-]/.test(word)) return [];

  const options = (one: Command | null): readonly string[] =>
    one === null ? ["--help"] : [...one.options.map(({ long }) => long ?? ""), ...options(one.parent)];
  return words.filter((one) => /^--[a-z-]+$/.test(one) && !options(command).includes(one));
}

test("every advised command exists on a prepared card", () => {
  const paths = [...repository.keys()].filter((path) => SOURCES.test(path) && !ELSEWHERE.test(path));
  const advised = paths.flatMap((path) =>
    textsOf(path)
      .flatMap(commandsIn)
      .map((line) => ({ path, line })),
  );

  const faults = advised.flatMap(({ path, line }) =>
    missingParts(line).map((part) => `${path}: ${line}: ${part}`),
  );
  assert.equal([...new Set(faults)], [], "change the advice, or complete test/vectors/cardPrograms.ts");

  for (const place of [
    "agent/codes/",
    "agent/cli/",
    "agent/ui/",
    "deploy/bootPartition/",
    "deploy/deb/files/",
  ])
    assert.ok(
      advised.some(({ path }) => path.startsWith(place)),
      `no advice was found in ${place}`,
    );
});

test("finds a missing program, unit, subcommand or option in each way that messages write a command", () => {
  const planted = {
    "reach a time server (`chronyc tracking`)": "chronyc",
    "run `sudo systemctl restart chrony`": "chrony.service",
    "see `journalctl -u edso-nothing`": "edso-nothing.service",
    "`hwclock` shows the time": "hwclock",
    "run `sudo dmesg | ack error`": "ack",
    "Führen Sie „sudo hwclock --systohc“ aus.": "hwclock",
    "Run “avahi-browse --all” on the gateway.": "avahi-browse",
    "<code>mbpoll -a 1</code>": "mbpoll",
    "to continue, run: sudo /usr/lib/edso/libexec/nothing": "/usr/lib/edso/libexec/nothing",
    "if it remains, run ntpq -p": "ntpq",
    "run `sudo -u edso edso clock mend`": "mend",
    "run `edso clock confirm --date {0}`": "--date",
  };
  for (const [text, part] of Object.entries(planted))
    assert.equal(commandsIn(text).flatMap(missingParts), [part], text);
});

test.run();
