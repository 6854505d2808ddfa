/**
 * Warns about every option on a command line that has no effect. Such a command still runs, because scripts may
 * rely on it. A new command should instead refuse a combination with Commander's `conflicts`.
 */
import type { Command, Option } from "commander";
import { escapeControls } from "../../../app/failures/escapeControls.ts";
import { isHttpMeter, isMbus, mayEncrypt } from "../../../core/membership/meterArrangement.ts";

/** The options that have no effect in one mode of some commands. Options are named without their hyphens. */
export type ModeRule = {
  /** Matches the words of a command after `edso`. */
  readonly commands: RegExp;
  readonly ignored: readonly string[];
  /** The mode applies if all of these are given. */
  readonly with?: readonly string[];
  /** The mode applies if none of these is given. */
  readonly without?: readonly string[];
  /** The mode applies if `--port` is a network address. */
  readonly onNetwork?: true;
  /** The mode applies if this accepts the meter's definition. A scan with `--mbus` counts as `mbus`. */
  readonly definition?: (id: string | undefined) => boolean;
  /** Replaces the reason that follows from the other fields. */
  readonly reason?: string;
};

/** An option as it was typed. A switch has its own flag as its value. */
type Typed = { readonly option: Option; readonly value: string };

const GATEWAY = ["config", "data"];
const FORMAT = ["parity", "stop-bits", "rs485"];
const SERIAL = ["baud", ...FORMAT];
const METER = ["unit", "definition", "key-file", "timeout-ms"];
const ADMIN_KEY = ["admin-key", "admin-keys", "passphrase-file"];
const SIGNING = /^(admin|regulator|supplier) /;

/** Every mode in which a command leaves an option unused. */
export const MODE_RULES: readonly ModeRule[] = [
  { commands: /./, ignored: ["data"], with: ["config"] },
  // The excluded commands also read the genesis or the keys of the gateway.
  {
    commands: /^(?!admin|regulator|supplier|submit|records (fetch|export)|access (?!list|audit))/,
    ignored: GATEWAY,
    with: ["socket"],
  },
  { commands: SIGNING, ignored: GATEWAY, with: ["socket", "genesis"] },
  { commands: /^(admin|regulator|supplier|policy) /, ignored: ["wait"], with: ["out"] },
  { commands: /^(regulator|supplier|policy) /, ignored: ADMIN_KEY, with: ["out", "keys"] },
  { commands: /^meter (test|read|monitor)$/, ignored: [...SERIAL, ...METER], without: ["port"] },
  { commands: /^meter scan$/, ignored: ["rs485"], without: ["port"] },
  {
    commands: /^meter (scan|test|read|monitor)$/,
    ignored: SERIAL,
    onNetwork: true,
    definition: (id) => !isMbus(id),
  },
  // The baud rate of the M-Bus behind a converter sets how long edso waits for it.
  { commands: /^meter (scan|test|read|monitor)$/, ignored: FORMAT, onNetwork: true, definition: isMbus },
  {
    commands: /^meter (test|read|monitor)$/,
    ignored: ["key-file"],
    with: ["definition"],
    definition: (id) => !mayEncrypt(id) && !isHttpMeter(id),
    reason: "for this definition, because its meters do not use keys",
  },
  {
    commands: /^meter test$/,
    ignored: ["key-file", "sign-seconds"],
    with: ["port"],
    without: ["definition"],
  },
  { commands: /^meter read$/, ignored: ["every"], without: ["repeat"] },
  { commands: /^meter monitor$/, ignored: [...METER, "every"], with: ["listen"] },
  { commands: /^street join$/, ignored: ["address"], with: ["from-page"] },
  { commands: /^site init$/, ignored: ["baud", "parity"], without: ["line"] },
  { commands: /^(site )?(pay|book)$/, ignored: ADMIN_KEY, with: ["cashier-keys"] },
  { commands: /^sepa details$/, ignored: ["dates"], without: ["file"] },
  { commands: /^trades$/, ignored: ["last"], with: ["height"] },
  { commands: /^trades$/, ignored: ["last"], with: ["interval"] },
  { commands: /^policy show$/, ignored: ["all"], with: ["interval"] },
  { commands: /^regulator report$/, ignored: ["genesis"], without: ["blocks"] },
  { commands: /^regulator report$/, ignored: GATEWAY, with: ["blocks"] },
  { commands: /^records fetch$/, ignored: ["via", "relay", "reason"], with: ["car"] },
];

/** In these commands, each further occurrence of an option starts a group in which the others may be repeated. */
const GROUPED_BY: Readonly<Record<string, string>> = { init: "line" };

/** Makes every command of a program call `warn` for each ignored option, before the command acts. */
export function warnOfIgnoredOptions(program: Command, warn: (text: string) => void): void {
  const typed: Typed[] = [];
  const listen = (command: Command): void => {
    for (const option of command.options)
      command.on(`option:${option.name()}`, (value?: string | null) =>
        typed.push({ option, value: value ?? flagOf(option) }),
      );
    command.commands.forEach(listen);
  };
  listen(program);
  program.hook("preAction", (_, command) => {
    const path = pathOf(command);
    const given = typed.splice(0);
    const values = command.optsWithGlobals();
    const repeated = groupsOf(given, GROUPED_BY[path]).flatMap((group) => overridden(group, values));
    for (const text of [...repeated, ...outOfMode(path, given)]) warn(escapeControls(text));
  });
}

/** Returns the words of a command after `edso`. */
export function pathOf(command: Command): string {
  return command.parent?.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name();
}

function groupsOf(given: readonly Typed[], name: string | undefined): readonly (readonly Typed[])[] {
  const starts = [0, ...given.flatMap(({ option }, at) => (option.name() === name ? [at] : [])).slice(1)];
  return starts.map((start, at) => given.slice(start, starts[at + 1]));
}

/** Describes each value that a later one replaces. An option that collects its values replaces none. */
function overridden(given: readonly Typed[], values: Readonly<Record<string, unknown>>): readonly string[] {
  return given.flatMap((one) => {
    const key = one.option.attributeName();
    const last = given.findLast(({ option }) => option.attributeName() === key) ?? one;
    if (last.value === one.value || Array.isArray(values[key])) return [];
    return [`${textOf(one)} is ignored, because ${textOf(last)} follows it`];
  });
}

function outOfMode(path: string, given: readonly Typed[]): readonly string[] {
  const typedAs = (name: string) => given.findLast(({ option }) => option.name() === name);
  const reasons = new Map<string, string>();
  const id = typedAs("mbus") ? "mbus" : typedAs("definition")?.value;
  for (const rule of MODE_RULES) {
    const { commands, ignored, with: present = [], without: absent = [], onNetwork, definition } = rule;
    if (!commands.test(path) || !present.every(typedAs) || absent.some(typedAs)) continue;
    if (definition?.(id) === false || (onNetwork && !typedAs("port")?.value.includes("://"))) continue;
    for (const name of ignored) if (typedAs(name) && !reasons.has(name)) reasons.set(name, reasonOf(rule));
  }
  return [...reasons].map(([name, reason]) => `--${name} is ignored ${reason}`);
}

function reasonOf({ with: present = [], without: absent = [], onNetwork, reason }: ModeRule): string {
  if (reason !== undefined) return reason;
  const flags = (names: readonly string[]) => names.map((name) => `--${name}`).join(" and ");
  if (onNetwork) return "for a network address, because the device there has its own serial settings";
  return absent.length > 0 ? `without ${flags(absent)}` : `with ${flags(present)}`;
}

function textOf({ option, value }: Typed): string {
  return value === flagOf(option) ? value : `${flagOf(option)} ${value}`;
}

function flagOf(option: Option): string {
  return `--${option.name()}`;
}
