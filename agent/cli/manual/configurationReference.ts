/** Generates the configuration reference of the manual from the schema of `edso.yaml`. */
import { environmentSettings } from "../../config/settings/environment.ts";
import { type SettingSchema, settingAt } from "../../config/settings/schema.ts";
import { markdownTable } from "../shared/manual/markdownTable.ts";

const PAGE_HEAD = `# Configuration reference

A gateway's settings are in \`edso.yaml\`. The service reads \`/etc/edso/edso.yaml\`, or \`/var/lib/edso/edso.yaml\` if that does not exist. It never merges them, and commands warn if both exist. \`edso config path\` prints the file to edit. The agent reads the file when it starts, so restart it after a change. Run \`edso config check\` to validate the file, and \`edso config show --origin\` to see the value and origin of every setting.

An environment variable overrides the file. In the tables, \`[]\` marks an entry of a list. [File formats](file-formats.md) explains how to write numbers, paths and variables. \`npm run docs\` generates this page.
`;
const HEADINGS = ["Setting", "Description", "Values", "Default", "Environment variable"];

/** Returns the page as Markdown, with one table for each group of settings. */
export function configurationReference(): string {
  return [PAGE_HEAD, ...sections(settingAt([]) ?? {}, "")].join("\n");
}

/** Returns the table of a group's own settings, followed by the sections of the groups within it. */
function sections(group: SettingSchema, path: string): readonly string[] {
  const entry = group.items ?? group;
  const prefix = path === "" ? "" : `${path}${group.items === undefined ? "" : "[]"}.`;
  const settings = Object.entries(entry.properties ?? {});
  const isGroup = ({ properties, items }: SettingSchema) => (properties ?? items?.properties) !== undefined;
  const rows = settings
    .filter(([, setting]) => !isGroup(setting))
    .map(([key, setting]) => row(`${prefix}${key}`, setting, entry.required?.includes(key) === true));
  return [
    `## ${path === "" ? "General" : `\`${path}\``}\n`,
    ...(group.description === undefined ? [] : [`${group.description}${entryLimit(group)}\n`]),
    ...(rows.length === 0 ? [] : [markdownTable(HEADINGS, rows)]),
    ...settings.flatMap(([key, setting]) => (isGroup(setting) ? sections(setting, `${prefix}${key}`) : [])),
  ];
}

function entryLimit({ maxItems }: SettingSchema): string {
  return maxItems === undefined ? "" : ` The list holds at most ${maxItems} entries.`;
}

function row(path: string, setting: SettingSchema, isRequired: boolean): readonly string[] {
  const variable = environmentSettings().find((one) => one.path.join(".") === path)?.variable;
  const withoutDefault = isRequired ? "required" : "";
  return [
    `\`${path}\``,
    setting.description ?? "",
    values(setting),
    setting.default === undefined ? withoutDefault : code(setting.default),
    variable === undefined ? "" : code(variable),
  ];
}

function values(setting: SettingSchema): string {
  const { type, items, form, minimum, maximum, maxItems, unit, examples = [] } = setting;
  if (items !== undefined)
    return `a list${maxItems === undefined ? "" : ` of up to ${maxItems}`}, each ${values(items)}`;
  if (setting.enum !== undefined) return setting.enum.map(code).join(", ");
  if (type === "boolean") return "`true`, `false`";
  if (minimum !== undefined) return `${minimum} to ${maximum}${unit === undefined ? "" : ` ${unit}`}`;
  return form ?? (examples.length === 0 ? "text" : `text, such as ${code(examples[0])}`);
}

function code(value: unknown): string {
  return `\`${typeof value === "string" ? value : JSON.stringify(value)}\``;
}
