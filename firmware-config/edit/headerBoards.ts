/**
 * Lists the boards on the GPIO header that `edso board enable` sets up, with their lines for config.txt.
 *
 * @source raspberrypi/linux, arch/arm/boot/dts/overlays/README (commit 00467d4f); raspberrypi/documentation,
 *   configuration/uart.adoc
 */
import { BOARDS, type Board } from "../boards.ts";

/** A part of the Raspberry Pi that only one board can use. */
export type Resource = {
  readonly name: string;
  /** Matches the settings in config.txt that use this part for something else, or turn it off. */
  readonly takenBy: RegExp;
};

/** An RS-485 HAT or a real-time clock (RTC). */
export type HeaderBoard = {
  readonly id: string;
  readonly name: string;
  readonly resource: Resource;
  /** The lines for config.txt. They have a section for each model, so the SD card works in any of them. */
  readonly lines: readonly string[];
  /** The board's serial ports and driver, or null for an RTC. */
  readonly serial: Board | null;
};

const UART: Resource = {
  name: "the serial port on pins 8 and 10",
  takenBy:
    /^dtoverlay=((pi3-)?miniuart-bt|midi-uart0(-pi5)?)(,|$)|^dtoverlay=uart1$|^dtparam=(.*,)?uart0=off(,|$)/,
};
/** I2S uses the same pins as SPI1, which are GPIO 18 to 21. */
const SPI1: Resource = {
  name: "the second SPI bus",
  takenBy:
    /^dtoverlay=(spi1-\dcs|sc16is752-spi1)(,|$)|^dtoverlay=.*,spi1-0(,|$)|^dtparam=(.*,)?i2s(=on)?(,|$)/,
};
const RTC: Resource = {
  name: "the real-time clock on the I2C bus",
  takenBy: /^dtoverlay=i2c-rtc(-gpio)?(,|$)|^dtparam=(.*,)?i2c(_arm)?=off(,|$)/,
};

/**
 * Up to the Pi 4, Bluetooth must release the UART that supports parity. A Pi 5 has a UART for the header, and
 * `enable_uart` would move its console there. A Compute Module also reads its base model's section.
 */
const UART_LINES = [
  ...["pi3", "pi4", "pi02"].flatMap((model) => [`[${model}]`, "enable_uart=1", "dtoverlay=disable-bt"]),
  ...["[pi5]", "dtoverlay=uart0-pi5"],
  ...["cm3", "cm4"].flatMap((model) => [`[${model}]`, "dtoverlay=uart0"]),
];

/** The chips of common RTC modules, by their parameter of the overlay i2c-rtc. */
const RTC_CHIPS = ["ds1307", "ds3231", "pcf8523", "pcf85063a", "pcf8563"];

/** Every board that needs settings, in the order of `edso board list`. */
export const HEADER_BOARDS: readonly HeaderBoard[] = [
  ...BOARDS.filter(({ tty }) => tty !== "ttyUSB").map(hatOf),
  ...RTC_CHIPS.map(rtcOf),
];

function hatOf(serial: Board): HeaderBoard {
  const { id, name, overlay } = serial;
  return overlay === null
    ? { id, name, serial, resource: UART, lines: UART_LINES }
    : { id, name, serial, resource: SPI1, lines: [overlay] };
}

function rtcOf(chip: string): HeaderBoard {
  // The kernel and edso read the first RTC, which on a Pi 5 would be the built-in one.
  const lines = ["[pi5]", "dtparam=rtc=off", "[all]", `dtoverlay=i2c-rtc,${chip}`];
  return {
    id: `rtc-${chip}`,
    name: `RTC module with ${chip.toUpperCase()}`,
    serial: null,
    resource: RTC,
    lines,
  };
}
