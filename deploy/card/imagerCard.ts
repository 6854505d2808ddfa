/**
 * Recognises the boot partition of a card that Raspberry Pi Imager 2 has written, and refuses everything else.
 *
 * @source RPi-Distro/pi-gen (commit 314262cb), and raspberrypi/rpi-imager, src/downloadthread.cpp (commit 72ad1179)
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readSource } from "../../agent/input/yamlSource.ts";
import { parametersOf } from "../../firmware-config/edit/kernelParameters.ts";
import { DeployError } from "../deployError.ts";
import { textIfAny } from "../firstBoot/durableFile.ts";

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
const WRITE_AGAIN =
  "write Raspberry Pi OS Lite (64-bit) with Imager 2, and fill in Hostname and User under Customisation";

/** What Imager has set up on a card. */
export type ImagerCard = {
  readonly path: string;
  readonly hostName: string;
  readonly hasWifi: boolean;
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
  const userData = readSource(cardText(path, "user-data") ?? "");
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
    hasWifi: /^\s+wifis:/m.test(cardText(path, "network-config") ?? ""),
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
