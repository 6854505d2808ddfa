/**
 * Applies each setting in edso.toml independently. A setting that fails is reported, and the others are still
 * applied.
 */

import { join } from "node:path";
import { CLAIM_CODE_FILE_NAME } from "../../agent/config/stored/claimCodeFile.ts";
import { showShortCode } from "../../agent/core/membership/shortCode.ts";
import { replaceDurably } from "../../agent/files/durableFile.ts";
import { asUser, type Owner, ownerIn } from "./asUser.ts";
import { type CardFile, findCardFile } from "./cardFile.ts";
import { type CardSettings, type Placed, readCardSettings } from "./cardSettings.ts";
import { changeHousehold } from "./changeHousehold.ts";
import { textIfAny } from "./durableFile.ts";
import { isEvaluationImage, refusedRtc, unsupportedModel, withoutHeaderPorts } from "./evaluationImage.ts";
import { missingOverlay } from "./findPort.ts";
import { createHousehold, type Household, type RunEdso, readHousehold, STATE, USER } from "./household.ts";
import { refuseImagerSettings } from "./imagerFiles.ts";
import { maskValue, overwrite } from "./maskValue.ts";
import { applyRecordConsent } from "./recordConsent.ts";
import type { Fault, Refusal } from "./refusal.ts";
import { type Applied, SettingResults } from "./settingResults.ts";
import {
  applyName,
  applySshKeys,
  applyTimeServers,
  applyTimeZone,
  applyUpdateUrl,
  applyWifi,
  nameUnnamed,
} from "./system.ts";
import { MASK } from "./values.ts";

/** The mount point of the boot partition, relative to the root of the file system. */
export const BOOT = "boot/firmware";

/**
 * The image creates this file if the data partition is unusable, so that nothing persists. It contains the
 * reason.
 */
const IN_MEMORY = "run/edso-image/no-data";

/** The result of applying edso.toml. */
export type Report = {
  /** The name of the file that was used, or null if there was none. */
  readonly file: string | null;
  readonly applied: readonly Applied[];
  readonly refusals: readonly Refusal[];
  /** True if the file configured Wi-Fi. */
  readonly hasWifi?: boolean;
};

/**
 * Applies edso.toml, and reports what was applied and what was not. Running it again gives the same result.
 *
 * @param root the root of the file system, which is `/` for the running system
 */
export async function applyCard(root: string, edso: RunEdso): Promise<Report> {
  const file = findCardFile(join(root, BOOT));
  const { wanted, refusals } = supportedSettings(root, readCardSettings(file?.card.text ?? ""));
  const work = new SettingResults([...wanted.refusals, ...refusals]);
  if (isEvaluationImage(root)) await refuseImagerSettings(join(root, BOOT), work);
  if (wanted.name === null)
    await work.guard(null, "the default host name could not be set", () => nameUnnamed(root));
  if (file === undefined) return { file: null, applied: [], refusals: work.refusals };
  work.refusals.push(...faultsOfFile(file));
  const owner = ownerIn(root, USER);
  const household: Household = owner === undefined ? { kind: "none" } : await readHousehold(root, owner);
  await applySystem(root, wanted, household, work);
  const password = wanted.wifi?.value.password;
  const hasWifi = await applyNetwork(root, wanted, work);
  if (hasWifi && password?.value.kind === "new")
    await maskSecret(root, file, "password", password.line, work);
  // An unsupported board gets no new household. One that already exists keeps working.
  const isRefused = household.kind === "none" && unsupportedModel(root) !== undefined;
  if (owner !== undefined && !isRefused) {
    if ((await applyCode(root, owner, wanted, work)) && wanted.code?.value != null)
      await maskSecret(root, file, "code", wanted.code.line, work);
    await applyRecordConsent(root, owner, wanted.recordConsent, work);
    await work.guard(wanted.meters[0]?.line ?? null, "the household could not be set up", () =>
      applyHousehold(root, owner, edso, household, wanted, work),
    );
  }
  const byLine = (one: Applied, other: Applied) => (one.line ?? 0) - (other.line ?? 0);
  const applied = work.applied.sort(byLine);
  return { file: file.name, applied, refusals: work.refusals.sort(byLine), hasWifi };
}

/** Removes the settings for hardware that this system cannot drive, and reports them. */
function supportedSettings(
  root: string,
  written: CardSettings,
): { readonly wanted: CardSettings; readonly refusals: readonly Refusal[] } {
  const { rs485, refusals } = isEvaluationImage(root)
    ? withoutHeaderPorts(written.rs485)
    : { rs485: written.rs485, refusals: checkBoard(root, written.rs485.board) };
  const rtc = written.rtcLine === null ? [] : [refusedRtc(root, written.rtcLine)];
  return { wanted: { ...written, rs485 }, refusals: [...refusals, ...rtc] };
}

async function applySystem(
  root: string,
  wanted: CardSettings,
  household: Household,
  work: SettingResults,
): Promise<void> {
  const { name, timezone, timeServers, sshKeys, updateUrl } = wanted;
  await work.try(name, `name = "${name?.value}"`, (value) =>
    household.kind !== "made" || household.name === value
      ? applyName(root, value)
      : signedName(household.name),
  );
  await work.try(timezone, `timezone = "${timezone?.value}"`, (zone) => applyTimeZone(root, zone));
  const servers = `time servers: ${timeServers?.value.join(", ") || "none"}`;
  await work.try(timeServers, servers, (value) => applyTimeServers(root, value));
  const keys = sshKeys?.value.length === 1 ? "1 SSH key" : `${sshKeys?.value.length} SSH keys`;
  await work.try(sshKeys, keys, (value) => applySshKeys(root, value));
  // Removing all keys means that nobody should be able to log in. After any error, the keys may only be
  // mistyped, so the earlier ones are kept.
  if (sshKeys === null && wanted.refusals.length === 0)
    await work.guard(null, "the earlier SSH keys can still log in", () => applySshKeys(root, []));
  const updates = `automatic updates: ${updateUrl?.value ?? "none"}`;
  await work.try(updateUrl, updates, (url) => applyUpdateUrl(root, url));
}

/**
 * Reports a board whose driver is not enabled. The household is still created, because the port will appear
 * once the driver is loaded.
 */
function checkBoard(root: string, board: Placed<string> | null): readonly Refusal[] {
  if (board === null) return [];
  const overlay = missingOverlay(textIfAny(join(root, BOOT, "config.txt")) ?? "", board.value);
  if (overlay === undefined) return [];
  const next = `add ${overlay} after the last [all] line in config.txt, then restart the gateway`;
  const what = `board = "${board.value}" has no driver yet`;
  return [
    {
      line: board.line,
      code: "CARD_MISSING",
      what,
      why: "its driver is not enabled in config.txt, which is next to this file",
      next,
    },
  ];
}

function applyNetwork(root: string, { wifi }: CardSettings, work: SettingResults): Promise<boolean> {
  return work.try(wifi, `settings for Wi-Fi "${wifi?.value.ssid}"`, (value) => applyWifi(root, value));
}

function applyCode(
  root: string,
  owner: Owner,
  { code }: CardSettings,
  work: SettingResults,
): Promise<boolean> {
  return work.try(code, "setup code", async (value) => {
    const path = join(root, STATE, CLAIM_CODE_FILE_NAME);
    if (value !== null) await asUser(owner, () => replaceDurably(path, `${showShortCode(value)}\n`));
    return undefined;
  });
}

function signedName(name: string): Fault {
  const why = `the household has already signed its name, which is ${name}`;
  return { code: "CARD_SIGNED", why, next: `write name = "${name}"` };
}

/** Masks a secret in edso.toml. Call this only after the gateway has stored the secret durably. */
async function maskSecret(
  root: string,
  file: CardFile,
  key: string,
  line: number,
  work: SettingResults,
): Promise<void> {
  await work.guard(line, `the ${key} is still in the file`, () => {
    const masked = maskValue(file.card, key, line);
    if (masked !== undefined) {
      overwrite(join(root, BOOT, file.name), masked);
      return undefined;
    }
    const next = `write ${key} = "${MASK}"; the gateway has already stored it`;
    return { code: "CARD_NOT_APPLIED", why: "anyone who has the SD card can read it", next };
  });
}

async function applyHousehold(
  root: string,
  owner: Owner,
  edso: RunEdso,
  household: Household,
  wanted: CardSettings,
  work: SettingResults,
): Promise<Fault | undefined> {
  const { name, meters } = wanted;
  const inMemory = textIfAny(join(root, IN_MEMORY));
  if (inMemory !== undefined) return withoutData(inMemory);
  if (household.kind === "none" && name !== null && meters.length > 0)
    work.refusals.push(...(await createHousehold(root, owner, edso, { ...wanted, name: name.value })));
  const made = await readHousehold(root, owner);
  if (made.kind === "made") await changeHousehold(root, owner, edso, made, wanted, work);
  return undefined;
}

function withoutData(why: string): Fault {
  const next =
    "restart the gateway; if this happens again, flash the image to another SD card and restore the backup";
  return { code: "CARD_NOT_APPLIED", why: `the data partition cannot be used: ${why.trim()}`, next };
}

/** Reports a settings file that is too large, and the other files that were ignored for it. */
export function faultsOfFile({ name, isTooLarge, others }: CardFile): readonly Refusal[] {
  const large: Refusal = {
    line: null,
    code: "CARD_TOO_LARGE",
    what: `${name} was ignored`,
    why: "it is larger than 64 KiB, which is too large for a settings file",
    next: "start again from the file that came with the image",
  };
  const ignored = others.map(
    (other): Refusal => ({
      line: null,
      code: "CARD_DUPLICATE",
      what: `${other} was ignored`,
      why: `${name} also contains settings, and takes precedence`,
      next: "put all settings in one of the two files, and delete the other",
    }),
  );
  return [...(isTooLarge ? [large] : []), ...ignored];
}
