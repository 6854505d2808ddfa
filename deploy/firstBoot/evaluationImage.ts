/** Recognises the ready-made SD card image, and describes the hardware that its Debian kernel cannot drive. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { BOARDS } from "../../firmware-config/boards.ts";
import type { BusSettings } from "./cardSettings.ts";
import { textIfAny } from "./durableFile.ts";
import type { Problem, Refusal } from "./refusal.ts";

/** The advice for all hardware that the image does not support. */
export const USE_RASPBERRY_PI_OS = "install edso on Raspberry Pi OS, as described in docs/guides/install.md";

/** Only the image has this folder. */
const MARKER = "usr/lib/edso-image";
/** @source Devicetree Specification 0.4, section 2.3.2 */
const MODEL = "sys/firmware/devicetree/base/model";
const SUPPORTED_MODEL = /^Raspberry Pi [34] Model /;
/** The serial ports of the GPIO header, and of the chips on HATs. */
const HEADER_PORT = /^\/dev\/(ttyAMA|ttySC|ttyS|serial)\d+$/;
const NO_OVERLAYS = "this image has neither the overlays nor the drivers for hardware on the GPIO header";

/** Returns true if the system at `root` was flashed from the ready-made image. */
export function isEvaluationImage(root: string): boolean {
  return existsSync(join(root, MARKER));
}

/**
 * Returns the problem if the image runs on a Raspberry Pi that it does not support. Other computers, such as
 * an emulator, are not refused.
 */
export function unsupportedModel(root: string): Problem | undefined {
  if (!isEvaluationImage(root)) return undefined;
  const model = (textIfAny(join(root, MODEL)) ?? "").replaceAll("\0", "").trim();
  if (!model.startsWith("Raspberry Pi") || SUPPORTED_MODEL.test(model)) return undefined;
  const why = model.includes("Zero 2")
    ? "it lacks the firmware for one of the two Wi-Fi chips that this board is made with"
    : "it supports only the Raspberry Pi 3 and 4";
  return { what: `this image does not support the ${model}`, why, next: USE_RASPBERRY_PI_OS };
}

/** Removes a board or port on the GPIO header from the settings of the bus, and reports each. */
export function withoutHeaderPorts(bus: BusSettings): {
  readonly rs485: BusSettings;
  readonly refusals: readonly Refusal[];
} {
  const isOnHeader = {
    board: BOARDS.some(({ id, tty }) => id === bus.board?.value && tty !== "ttyUSB"),
    port: HEADER_PORT.test(bus.port?.value ?? ""),
  };
  const refusals = (["board", "port"] as const).flatMap((key): readonly Refusal[] => {
    const setting = bus[key];
    if (setting === null || !isOnHeader[key]) return [];
    const what = `${key} = "${setting.value}" cannot be used`;
    const next = `use a USB RS-485 adapter and write ${key} = "", or ${USE_RASPBERRY_PI_OS}`;
    return [{ line: setting.line, code: "CARD_NOT_APPLIED", what, why: NO_OVERLAYS, next }];
  });
  const board = isOnHeader.board ? null : bus.board;
  const port = isOnHeader.port ? null : bus.port;
  return { rs485: { ...bus, board, port }, refusals };
}

/** Explains why `rtc` is never applied. Users expect the setting, so it gets more than "no such setting". */
export function refusedRtc(root: string, line: number): Refusal {
  const enable = "enable the clock with `sudo edso board enable`";
  const [why, next] = isEvaluationImage(root)
    ? [NO_OVERLAYS, `remove the line and set ntp, or ${USE_RASPBERRY_PI_OS}`]
    : ["this file does not change config.txt", `remove the line, and ${enable}`];
  return { line, code: "CARD_NOT_APPLIED", what: "the real-time clock was not enabled", why, next };
}
