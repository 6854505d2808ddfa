/**
 * Recognises the boot partition of a card that Raspberry Pi Imager 2 has written, and refuses everything else.
 *
 * @source RPi-Distro/pi-gen (commit 314262cb), and raspberrypi/rpi-imager, src/downloadthread.cpp (commit 72ad1179)
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readSource } from "../../agent/input/yamlSource.ts";
import { parametersOf } from "../../firmware-config/edit/kernelParameters.ts";
import { textIfAny } from "../bootPartition/smallFiles.ts";
import { DeployError } from "../deployError.ts";
import { NETWORK_CONFIG, networksIn } from "../wifi/networkConfig.ts";

/** The folder on the card from which the first start installs edso, and which it then deletes. */
export const CARD_FOLDER = "edso";
/** The file in that folder that holds the card's own values. */
export const SETTINGS = `${CARD_FOLDER}/settings`;
/** The file with which cloud-init starts the installation. Imager does not use it. */
export const HOOK = "vendor-data";

/** Imager's files have a few kB. */
const MAX_TEXT_BYTES = 65_536;
/** The 32-bit system has these kernels beside the 64-bit one. */
const KERNELS_32_BIT = ["kernel.img", "kernel7.img", "kernel7l.img"];
/** Raspberry Pi OS removes this parameter from cmdline.txt during its first start. */
const BEFORE_FIRST_START = "resize";
/** @source RFC 1123, section 2.1 */
const HOST_NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
/**
 * Matches every host name that cloud-init may read as a number, a date, a truth value or null, unless it is quoted.
 *
 * @source YAML 1.1, Language-Independent Types
 */
const NOT_PLAIN_TEXT = /^(\d|(true|false|yes|no|on|off|null)$)/;
/** Imager has enabled SSH with a command since its key `enable_ssh` was dropped. */
const ENABLES_SSH = /^enable_ssh: *true\b|^[^#\n]*\bsystemctl\b.*\benable\b.*\bssh\b/m;
/** Raspberry Pi OS enables SSH if one of these files is on the boot partition. */
const SSH_SWITCHES = ["ssh", "ssh.txt"];
const WRITE_AGAIN =
  "in Imager 2, choose Raspberry Pi OS Lite (64-bit) from the list, because Use custom offers no Customisation; " +
  "fill in Hostname and User, and write the card again";

/** What Imager has set up on a card. */
export type ImagerCard = {
  readonly path: string;
  readonly hostName: string;
  /** The text that user-data needs for cloud-init to set that name, or null if it can stay as it is. */
  readonly correctedUserData: string | null;
  readonly hasSsh: boolean;
  readonly hasSshKey: boolean;
  /** The names of the Wi-Fi networks that the gateway will join. */
  readonly wifiNames: readonly string[];
  /** True if Imager's settings turn on the console on the serial port at the first start. */
  readonly hasSerialConsole: boolean;
};

/**
 * Reads a card that is new, or whose installation of edso has not finished. It changes nothing.
 *
 * @throws DeployError `CARD_UNSUITABLE`, `CARD_IN_USE`
 */
export function readImagerCard(path: string): ImagerCard {
  requireBootPartition(path);
  refuseUsedCard(path);
  requireSupportedSystem(path);

  const text = cardText(path, "user-data") ?? "";
  const userData = readSource(text);
  const [fault] = userData.faults;
  if (fault !== undefined)
    throw unsuitable("Imager's settings are damaged", `line ${fault.line} of user-data: ${fault.message}`);
  const hostName = userData.textAt(["hostname"])?.toLowerCase();
  if (hostName === undefined)
    throw unsuitable("the card has no host name", "the label needs a name that no other gateway has");
  if (!HOST_NAME.test(hostName))
    throw unsuitable("the card's host name is invalid", "it may have only letters, digits and inner hyphens");
  if (!userData.has(["user"]) && !userData.has(["users"]))
    throw unsuitable("the card has no user", "Raspberry Pi OS would wait for somebody to type one");

  const serial = ["rpi", "interfaces", "serial"];
  return {
    path,
    hostName,
    correctedUserData: NOT_PLAIN_TEXT.test(hostName)
      ? withQuotes(text, userData.rangeOf(["hostname"]))
      : null,
    hasSsh: ENABLES_SSH.test(text) || SSH_SWITCHES.some((name) => existsSync(join(path, name))),
    hasSshKey: text.includes("ssh_authorized_keys"),
    wifiNames: (networksIn(cardText(path, NETWORK_CONFIG) ?? "") ?? []).map(({ name }) => name),
    hasSerialConsole: [serial, [...serial, "console"]].some((key) => userData.textAt(key) === "true"),
  };
}

/**
 * Returns the text of a small file on the card, or undefined if there is none.
 *
 * @throws DeployError `CARD_UNSUITABLE`
 */
export function cardText(path: string, name: string): string | undefined {
  const file = join(path, name);
  try {
    return textIfAny(file, MAX_TEXT_BYTES);
  } catch (error) {
    throw unsuitable(`${file} cannot be read`, (error as Error).message);
  }
}

/**
 * Puts the scalar in the range into quotes, or returns null if it has them. Imager writes the host name without quotes,
 * and cloud-init leaves the gateway's name unchanged if the value is not text.
 *
 * @source canonical/cloud-init, cloudinit/util.py, get_hostname_fqdn (commit 04eacd06)
 */
function withQuotes(text: string, [from, to]: readonly [number, number] = [0, 0]): string | null {
  const written = text.slice(from, to);
  return HOST_NAME.test(written.toLowerCase()) ? `${text.slice(0, from)}"${written}"${text.slice(to)}` : null;
}

function requireBootPartition(path: string): void {
  const missing = ["config.txt", "cmdline.txt"].filter((name) => !existsSync(join(path, name)));
  if (missing.length === 0) return;
  throw new DeployError("CARD_UNSUITABLE", {
    what: `${path} is not the boot partition of a Raspberry Pi`,
    why: existsSync(path) ? `it has no ${missing.join(" and no ")}` : "it does not exist",
    next: "Imager ejects the card, so insert it again, and name the drive that is called bootfs",
  });
}

/** The keys are on a partition that a laptop may not be able to read, so any card that has run may hold them. */
function refuseUsedCard(path: string): void {
  const parameters = parametersOf(cardText(path, "cmdline.txt") ?? "");
  const isGateway = ["status.html", "edso.toml"].some((name) => existsSync(join(path, name)));
  const isUnused = existsSync(join(path, SETTINGS)) || parameters.includes(BEFORE_FIRST_START);
  // Earlier releases of Raspberry Pi OS and other systems never had the parameter, and are refused as such.
  const isOtherSystem =
    parameters.some((parameter) => parameter.startsWith("init=")) || !existsSync(join(path, "issue.txt"));
  if (!isGateway && (isUnused || isOtherSystem)) return;
  throw new DeployError("CARD_IN_USE", {
    what: isGateway
      ? "this card already holds a gateway"
      : "this card has been started, and may hold a gateway",
    why: "only a new card can be prepared, so nothing was changed",
    next: "update a gateway in its web UI; write the card again with Imager only if it holds no household's keys",
  });
}

function requireSupportedSystem(path: string): void {
  if (!cardText(path, "issue.txt")?.startsWith("Raspberry Pi reference"))
    throw unsuitable("the card does not hold Raspberry Pi OS", "issue.txt does not name that system");
  if (KERNELS_32_BIT.some((name) => existsSync(join(path, name))))
    throw unsuitable("the card holds the 32-bit system", "edso needs the 64-bit system");
  if (existsSync(join(path, "rpi-preseed.toml")))
    throw unsuitable(
      "Imager has written its settings to rpi-preseed.toml",
      "edso needs a system with cloud-init",
    );
  if (!existsSync(join(path, "meta-data")))
    throw unsuitable("the card holds a legacy release of Raspberry Pi OS", "it has no cloud-init");
  if (existsSync(join(path, "firstrun.sh")))
    throw unsuitable("Imager 1 has written the card", "the current system does not apply its settings");
}

function unsuitable(what: string, why: string): DeployError {
  return new DeployError("CARD_UNSUITABLE", { what, why, next: WRITE_AGAIN });
}
