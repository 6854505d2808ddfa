/** Adds the package and the files that install it to a card's boot partition. Running it again changes nothing. */
import { createPrivateKey, randomBytes, X509Certificate } from "node:crypto";
import { existsSync, readFileSync, rmSync, statfsSync, statSync } from "node:fs";
import { join } from "node:path";
import { selfSigned } from "../../agent/app/access/selfSigned.ts";
import { newSupportKey, supportIdOf } from "../../agent/app/support/supportKeys.ts";
import { type Hotspot, hotspotLine, readHotspot } from "../../agent/core/installation/wifi.ts";
import {
  readShortCode,
  SHORT_CODE_BYTES,
  shortCodeOf,
  showShortCode,
} from "../../agent/core/membership/shortCode.ts";
import { writeWhole } from "../bootPartition/smallFiles.ts";
import { sourceText } from "../deb/sourceText.ts";
import { DeployError } from "../deployError.ts";
import type { CardPackage } from "../installer/installerFolder.ts";
import { newHotspot } from "../wifi/newHotspot.ts";
import { type BootSettings, bootSettings, rtcOf } from "./bootSettings.ts";
import { CARD_FOLDER, cardText, HOOK, type ImagerCard, readImagerCard, SETTINGS } from "./imagerCard.ts";

const PACKAGE = `${CARD_FOLDER}/edso.deb`;
const SCRIPT = `${CARD_FOLDER}/install.sh`;
/** Every version of the hook has this text, by which it is told from a file of the installer's own. */
const OWN_HOOK = "/boot/firmware/edso/install.sh";
/** The small files need this much beside the package, with clusters of up to 32 KiB. */
const OTHER_BYTES = 1_000_000;
const BYTES_PER_MEGABYTE = 1e6;
const MODE = 0o644;
const UNFINISHED = "The preparation of this card did not finish. Run `npm run card` on it again.\r\n";
const PREPARED = `The card is prepared, and the installation of edso has not begun.\r
If the gateway has had power for ten minutes, its system has not started.\r
Check the power supply, and then write and prepare another card.\r
`;

const NO_SSH = `Warning: SSH is off on this card, so nobody can log in to the gateway over the network to repair it.
To turn it on, create an empty file called ssh on the card.`;
const NO_SSH_KEY = `Warning: the card has no SSH key, and a login from the internet accepts no password.
Save your public key as ssh-key.pub on the card, and log in with it as root.`;

/** A card that is ready for its first start. */
export type PreparedCard = ImagerCard &
  Pick<BootSettings, "boards" | "warnings"> & {
    /** The setup code, formatted for display. */
    readonly code: string;
    readonly hotspot: Hotspot;
    /** The certificate for HTTPS and its key. The card brings it, so that the label can show its fingerprint. */
    readonly pem: string;
    /** The gateway's private key for the support tunnel. */
    readonly supportKey: string;
  };

type Secrets = Pick<PreparedCard, "code" | "hotspot" | "pem" | "supportKey">;

/**
 * Prepares the boot partition at `path`. Everything is checked before the first write, and a card keeps its secrets.
 *
 * @param boardNames the boards that the gateway has; if it is empty, the card keeps those that it has
 * @throws DeployError `CARD_UNSUITABLE`, `CARD_IN_USE`, `CARD_BOARD`, `CARD_NOT_WRITTEN`
 */
export async function prepareCard(
  path: string,
  deb: CardPackage,
  boardNames: readonly string[],
): Promise<PreparedCard> {
  const card = readImagerCard(path);
  refuseForeignHook(path);
  const settings = bootSettings(card, boardNames);
  const secrets = secretsOf(card);
  try {
    requireSpace(path, deb);
    await writeCard(card, deb, settings, secrets);
  } catch (error) {
    if (error instanceof DeployError) throw error;
    const next = "check the card's write protection, insert the card again, and repeat the command";
    throw notWritten(path, (error as Error).message, next, error);
  }

  const warnings = [
    ...settings.warnings,
    ...(card.hasSsh ? [] : [NO_SSH]),
    ...(card.hasSshKey || existsSync(join(path, "ssh-key.pub")) ? [] : [NO_SSH_KEY]),
  ];
  return { ...card, ...secrets, boards: settings.boards, warnings };
}

function secretsOf({ path, hostName }: ImagerCard): Secrets {
  const earlier = (key: string) =>
    new RegExp(`^${key}=(.*)$`, "m").exec(cardText(path, SETTINGS) ?? "")?.[1] ?? "";
  const supportKey = Buffer.from(earlier("support"), "base64").toString();
  return {
    code: showShortCode(readShortCode(earlier("code")) ?? shortCodeOf(randomBytes(SHORT_CODE_BYTES))),
    hotspot: readHotspot(earlier("hotspot")) ?? newHotspot(hostName),
    pem: certificateIn(earlier("certificate")) ?? selfSigned(hostName),
    supportKey: supportIdOf(supportKey) === null ? newSupportKey() : supportKey,
  };
}

/** Returns null if the setting is missing or damaged. */
function certificateIn(base64: string): string | null {
  try {
    const pem = atob(base64);
    return new X509Certificate(pem).checkPrivateKey(createPrivateKey(pem)) ? pem : null;
  } catch {
    return null;
  }
}

function refuseForeignHook(path: string): void {
  const hook = cardText(path, HOOK) ?? "";
  if (hook.trim() === "" || hook.includes(OWN_HOOK)) return;
  throw new DeployError("CARD_UNSUITABLE", {
    what: `the card has a ${HOOK} file of its own`,
    why: "edso needs that file to start its installation",
    next: "move its settings to user-data, and delete the file",
  });
}

function requireSpace(path: string, deb: CardPackage): void {
  const { bavail, bsize } = statfsSync(path);
  const replaced = statSync(join(path, PACKAGE), { throwIfNoEntry: false })?.size ?? 0;
  const lacking = deb.bytes + OTHER_BYTES - replaced - bavail * bsize;
  if (lacking <= 0) return;
  const why = `the partition is too full by ${Math.ceil(lacking / BYTES_PER_MEGABYTE)} MB, so nothing was changed`;
  throw notWritten(path, why, "delete files of your own from it, and empty the computer's trash");
}

/** Nothing is installed before the script and the hook exist, and the script checks the package against the settings. */
async function writeCard(
  card: ImagerCard,
  deb: CardPackage,
  boot: BootSettings,
  { code, hotspot, pem, supportKey }: Secrets,
): Promise<void> {
  const { path, hostName, correctedUserData } = card;
  const { config, cmdline, boards } = boot;
  const write = (name: string, content: string | Buffer) => writeWhole(join(path, name), content, MODE);
  await write("status.txt", UNFINISHED);

  const own = `name=${hostName}\nrtc=${rtcOf(boards)?.id ?? ""}\n`;
  await write(
    SETTINGS,
    `sha256=${deb.sha256}\ncode=${code}\nurl=${deb.updateUrl ?? ""}\n${own}hotspot=${hotspotLine(hotspot)}\ncertificate=${btoa(pem)}\nsupport=${btoa(supportKey)}\n`,
  );
  if (correctedUserData !== null) await write("user-data", correctedUserData);

  const bytes = readFileSync(deb.path);
  const target = join(path, PACKAGE);
  // The partition may have no space for two packages.
  if (existsSync(target) && !readFileSync(target).equals(bytes)) rmSync(target);
  await write(PACKAGE, bytes);

  // config.txt records the consoles, so it must be written before they leave cmdline.txt.
  await write("config.txt", Buffer.from(config, "latin1"));
  await write("cmdline.txt", Buffer.from(cmdline, "latin1"));

  await write(SCRIPT, sourceText(join(import.meta.dirname, "files/install.sh")));
  await write(HOOK, sourceText(join(import.meta.dirname, "files", HOOK)));
  await write("status.txt", PREPARED);
}

function notWritten(path: string, why: string, next: string, cause?: unknown): DeployError {
  return new DeployError("CARD_NOT_WRITTEN", { what: `${path} cannot be written`, why, next }, cause);
}
