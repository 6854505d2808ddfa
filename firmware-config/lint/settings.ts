/** Parses config.txt into settings with their sections, and reports syntax problems. */
import { nearest } from "../../agent/input/nearest.ts";
import { type Fault, type FaultCode, faultOf, MAX_LINE_CHARACTERS } from "./fault.ts";
import { type Line, strangeCharacter } from "./lines.ts";
import { enter, type Filters, SECTION_NAMES } from "./section.ts";

/** One `name=value` setting. */
export type Setting = {
  readonly line: number;
  readonly key: string;
  readonly value: string;
  readonly filters: Filters;
};

/** Matches the settings that can appear several times with different values. */
const REPEATABLE = /^(dtoverlay|dtparam|gpio|include|initramfs)$/;
/**
 * Matches the two directives whose value follows a space.
 *
 * @source config_txt/what_is_config_txt.adoc, boot.adoc, "initramfs"
 */
const DIRECTIVE = /^(include|initramfs)\s+(.+)$/;
const SETTING = /^([^=\s]+)(\s*)=(\s*)(.*)$/;
/** The setting names in which a typo makes a meter unreadable. */
const VITAL = ["dtoverlay", "dtparam"];
const COMMENT_BEHIND = /\s#.*$/;

/** Returns the settings of config.txt and their syntax problems, in file order. */
export function readSettings(lines: readonly Line[]): {
  settings: readonly Setting[];
  faults: readonly Fault[];
} {
  const settings: Setting[] = [];
  const faults: Fault[] = [];
  let filters: Filters = new Map();
  for (const line of lines) {
    const content = line.text.trim();
    if (content === "" || content.startsWith("#")) continue;
    faults.push(...formFaults(line));
    if (content.startsWith("[")) {
      const entered = sectionOf(content, filters);
      if (entered === null) faults.push(unknownSection(line.number, content));
      filters = entered ?? new Map([...filters, ["model", content]]);
      continue;
    }
    const setting = settingOf(content, line.number, filters);
    if (setting === null)
      faults.push(config(line, "CONFIG_NOT_A_SETTING", `\`${content}\` is not a setting`));
    else settings.push(setting);
  }
  const own = settings.flatMap((setting) => [...misspelt(setting), ...included(setting)]);
  return { settings, faults: [...faults, ...own, ...duplicates(settings)] };
}

const withoutComment = (text: string) =>
  COMMENT_BEHIND.test(text) ? text.replace(COMMENT_BEHIND, "").trimEnd() : text;
const config = (line: Line, code: FaultCode, what: string) => faultOf("config.txt", line.number, code, what);

function formFaults(line: Line): readonly Fault[] {
  const { text } = line;
  const faults = [...strangeCharacter("config.txt", line)];
  if (text.length > MAX_LINE_CHARACTERS)
    faults.push(config(line, "CONFIG_LINE_TOO_LONG", `the line has ${text.length} characters`));
  if (COMMENT_BEHIND.test(text.trim()))
    faults.push(config(line, "CONFIG_COMMENT", "a comment follows a setting on the same line"));
  if (hasStraySpace(withoutComment(text)))
    faults.push(config(line, "CONFIG_SPACE", "the line has unexpected spaces or tabs"));
  return faults;
}

function hasStraySpace(text: string): boolean {
  if (text !== text.trim()) return true;
  const [, key = "", before = "", after = "", value = ""] = SETTING.exec(text) ?? [];
  return before !== "" || after !== "" || (VITAL.includes(key) && /\s/.test(value));
}

function sectionOf(content: string, filters: Filters): Filters | null {
  const [, name] = /^\[(.*)\]$/.exec(withoutComment(content)) ?? [];
  return name === undefined ? null : enter(filters, name);
}

function unknownSection(line: number, content: string): Fault {
  const name = withoutComment(content).replace(/[[\]\s]/g, "");
  const meant = SECTION_NAMES.includes(name) ? name : nearest(name, SECTION_NAMES);
  const next = meant === undefined ? undefined : `write [${meant}]`;
  return faultOf("config.txt", line, "CONFIG_SECTION_UNKNOWN", `there is no section ${content}`, next);
}

function settingOf(content: string, line: number, filters: Filters): Setting | null {
  const bare = withoutComment(content);
  const [, directive, argument] = DIRECTIVE.exec(bare) ?? [];
  if (directive !== undefined) return { line, key: directive, value: argument ?? "", filters };
  const [, key, , , value] = SETTING.exec(bare) ?? [];
  return key === undefined ? null : { line, key, value: value ?? "", filters };
}

function misspelt({ line, key }: Setting): readonly Fault[] {
  const meant = VITAL.includes(key) ? undefined : (nearest(key, VITAL) ?? meantUart(key));
  if (meant === undefined) return [];
  return [
    faultOf("config.txt", line, "CONFIG_KEY_MISSPELT", `there is no setting \`${key}\``, `write ${meant}=`),
  ];
}

function included({ line, key, value }: Setting): readonly Fault[] {
  return key === "include" ? [faultOf("config.txt", line, "CONFIG_INCLUDE", `${value} is included`)] : [];
}

/**
 * Recognises misspellings of `enable_uart`, such as `uart_enable`, `enable-uart` and `enableuart`. It is the
 * one name whose words people tend to swap.
 */
function meantUart(key: string): string | undefined {
  const letters = key.toLowerCase().replace(/[^a-z]/g, "");
  return key !== "enable_uart" && /^(enableuart|uartenabled?|enableduart)$/.test(letters)
    ? "enable_uart"
    : undefined;
}

function duplicates(settings: readonly Setting[]): readonly Fault[] {
  const first = new Map<string, number>();
  return settings.flatMap(({ line, key, value, filters }) => {
    const name = REPEATABLE.test(key) ? `${key}=${value}` : key;
    const place = JSON.stringify([name, ...filters]);
    const before = first.get(place);
    // An empty `dtoverlay=` ends the previous overlay, and can be repeated.
    if (before === undefined || name === "dtoverlay=") {
      first.set(place, before ?? line);
      return [];
    }
    return [faultOf("config.txt", line, "CONFIG_DUPLICATE", `\`${name}\` is already set in line ${before}`)];
  });
}
