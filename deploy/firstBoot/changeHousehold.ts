/**
 * Applies a changed edso.toml to a household that already has its keys. The settings for reading the meters
 * can change, but the signed values cannot. A setting that was changed on the gateway in the meantime is kept
 * until its value in edso.toml changes.
 */
import { join } from "node:path";
import { parseDocument } from "yaml";
import { parseConfig } from "../../agent/config/settings/load.ts";
import { replaceDurably } from "../../agent/files/durableFile.ts";
import { ConfigError } from "../../agent/input/configError.ts";
import { asUser, type Owner } from "./asUser.ts";
import type { CardMeter, CardSettings, Placed } from "./cardSettings.ts";
import { textIfAny } from "./durableFile.ts";
import { portOfBoard } from "./findPort.ts";
import { type Household, kindOf, meterKinds, type RunEdso, STATE } from "./household.ts";
import type { Fault } from "./refusal.ts";
import type { SettingResults } from "./settingResults.ts";

/**
 * Records the values from edso.toml that were last applied. It is in the household's data directory, so it is
 * deleted with the household.
 */
const LAST_APPLIED = `${STATE}/edso.toml.json`;

type Made = Extract<Household, { readonly kind: "made" }>;
type System = { readonly root: string; readonly owner: Owner; readonly edso: RunEdso };
type Path = readonly (string | number)[];

/** One value from edso.toml, and the value that is currently in effect. */
type RequestedSetting = {
  /** A key that identifies the setting across boots. */
  readonly about: string;
  readonly line: number;
  readonly what: string;
  readonly wanted: string | number;
  readonly held: string | number | undefined;
  /** The path of the setting in edso.yaml, or null for a signed value. */
  readonly path: Path | null;
};

/**
 * Applies the bus and meter settings that have changed in edso.toml.
 *
 * @param root the root of the file system
 * @param work collects the result of each change
 */
export async function changeHousehold(
  root: string,
  owner: Owner,
  edso: RunEdso,
  household: Made,
  wanted: CardSettings,
  work: SettingResults,
): Promise<void> {
  const lastApplied = await asUser(owner, async () => parseLastApplied(textIfAny(join(root, LAST_APPLIED))));
  const now = new Map<string, string | number>();
  for (const requested of [
    ...requestedBusSettings(wanted, household),
    ...wanted.meters.flatMap((meter) => requestedMeterSettings(meter, household)),
  ]) {
    const isOld =
      requested.wanted === requested.held || lastApplied.get(requested.about) === requested.wanted;
    const holds = await work.try({ line: requested.line, value: requested }, requested.what, () =>
      isOld ? undefined : change({ root, owner, edso }, household, requested),
    );
    if (holds) now.set(requested.about, requested.wanted);
  }
  const text = JSON.stringify(Object.fromEntries(now));
  await asUser(owner, async () => {
    if (textIfAny(join(root, LAST_APPLIED)) !== text) await replaceDurably(join(root, LAST_APPLIED), text);
  });
}

function parseLastApplied(text: string | undefined): ReadonlyMap<string, unknown> {
  try {
    return new Map(Object.entries(JSON.parse(text ?? "{}")));
  } catch {
    return new Map();
  }
}

function requestedBusSettings({ rs485 }: CardSettings, { config }: Made): readonly RequestedSetting[] {
  const [line] = config.lines;
  const { board, baud, parity } = rs485;
  const ofBoard = portOfBoard(board?.value);
  const port = rs485.port ?? (board !== null && ofBoard !== undefined ? { ...board, value: ofBoard } : null);
  const requested = (
    key: "port" | "baudRate" | "parity",
    wanted: Placed<string | number> | null,
  ): readonly RequestedSetting[] =>
    wanted === null
      ? []
      : [
          {
            about: key,
            line: wanted.line,
            what: `${key === "baudRate" ? "baud" : key} = "${wanted.value}"`,
            wanted: wanted.value,
            held: line?.[key],
            path: ["lines", 0, key],
          },
        ];
  const rate = baud === null ? null : { ...baud, value: Number(baud.value) };
  return [...requested("port", port), ...requested("baudRate", rate), ...requested("parity", parity)];
}

function requestedMeterSettings(
  { role, fuel, definition, unit, serial, line }: CardMeter,
  { config, meters }: Made,
): readonly RequestedSetting[] {
  const enrolled = meters.find((meter) => meter.serial === serial);
  const places = config.lines.flatMap((one, lineIndex) =>
    one.meters.map((meter, index) => ({ meter, path: ["lines", lineIndex, "meters", index] })),
  );
  const place = places.find(({ meter }) => meter.serial === serial);
  const signed: RequestedSetting = {
    about: `meter ${serial}`,
    line,
    what: `${role} meter ${serial}`,
    wanted: `${role} ${fuel}`,
    held: enrolled === undefined ? undefined : `${enrolled.role} ${enrolled.fuel}`,
    path: null,
  };
  if (place === undefined) return [signed];
  const { path, meter } = place;
  const isShort = meter.definition.endsWith(`-${definition}`);
  return [
    signed,
    {
      about: `unit ${serial}`,
      line,
      what: `unit = ${unit} for meter ${serial}`,
      wanted: unit,
      held: meter.unitId,
      path: [...path, "unitId"],
    },
    {
      about: `definition ${serial}`,
      line,
      what: `definition = "${definition}" for meter ${serial}`,
      wanted: definition,
      held: isShort ? definition : meter.definition,
      path: [...path, "definition"],
    },
  ];
}

async function change(
  { root, owner, edso }: System,
  { configPath, name }: Made,
  { path, wanted }: RequestedSetting,
): Promise<Fault | undefined> {
  if (path === null) {
    const why = `${name} has already signed the serial number, role and fuel of its meters`;
    return {
      code: "CARD_SIGNED",
      why,
      next: "register a replacement meter with `edso meter swap`, then enter its serial number here",
    };
  }
  if (!configPath.startsWith(STATE)) {
    const next = `edit /${configPath}, or remove this line`;
    return { code: "CARD_NOT_APPLIED", why: "this gateway was configured manually", next };
  }
  const value = path.at(-1) === "definition" ? kindOf(String(wanted), await meterKinds(owner, edso)) : wanted;
  if (typeof value === "object") return value;
  return asUser(owner, async () => {
    const file = join(root, configPath);
    const document = parseDocument(textIfAny(file) ?? "");
    document.setIn(path, value);
    const text = document.toString({ lineWidth: 0 });
    const fault = faultIn(text, file);
    if (fault === undefined) await replaceDurably(file, text);
    return fault;
  });
}

function faultIn(text: string, file: string): Fault | undefined {
  try {
    parseConfig(text, file);
    return undefined;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const [fault] = error.faults;
    return {
      code: "CARD_VALUE",
      why: fault?.message ?? error.message,
      next: fault?.fix ?? "enter a different value",
    };
  }
}
