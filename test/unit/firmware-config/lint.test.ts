/** Plants every fault of config.txt and cmdline.txt, and checks that valid variants pass. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { BOARDS } from "../../../firmware-config/boards.ts";
import { FAULT_CODES, type Fault, faultText } from "../../../firmware-config/lint/fault.ts";
import { type BootFiles, lintBoot } from "../../../firmware-config/lint/lint.ts";

/** A list of overlays in the form of the firmware's own. */
const README = `Introduction
============

Name:   <The base DTB>
Info:   Configures the board
Load:   <loaded automatically>
Params:
        watchdog                Set to "off" to do without (default "on")

        uart0                   Serial port
        N.B. Only what is needed should be on.


Name:   disable-bt
Info:   No Bluetooth
Load:   dtoverlay=disable-bt
Params: <None>


Name:   disable-bt-pi5
Info:   See disable-bt


Name:   i2c-bus
Info:   Not an overlay
Params: i2c1                    Choose the bus


Name:   i2c-rtc
Info:   A clock
Load:   dtoverlay=i2c-rtc,<param>=<val>
Params: addr                    Address
        i2c-bus                 Supports all bus parameters


Name:   display
Info:   A display
Load:   dtoverlay=display,<param>
Params:
        spi<n>-<m>              Where it is
`;

/** Form of a fault in the tables: line and code. */
type Place = readonly [line: number, code: string];
type Plant = readonly [name: string, text: string, faults: readonly Place[], readme?: string];

const CONFIG: readonly Plant[] = [
  ["UTF-16", "\0d\0t", [[1, "FILE_ENCODING"]]],
  ["another file's length", "#".repeat(65_537), [[0, "FILE_TOO_LONG"]]],
  ["a byte-order mark", "\uFEFF# edso\narm_64bit=1", [[1, "FILE_BOM"]]],
  ["Windows' line ends", "arm_64bit=1\ndtparam=spi=on\r\notg_mode=1\r\n", [[2, "FILE_CRLF"]]],
  [
    "old Macs' line ends",
    "dtparam=spi=on\rnonsense",
    [
      [1, "FILE_CRLF"],
      [2, "CONFIG_NOT_A_SETTING"],
    ],
  ],
  ["a dash from a web page", "kernel=kernel\u20138.img", [[1, "FILE_CHARACTER"]]],
  ["a space from a web page", "kernel=a\u00A0b", [[1, "FILE_CHARACTER"]]],
  ["99 characters", `kernel=${"k".repeat(92)}`, [[1, "CONFIG_LINE_TOO_LONG"]]],
  ["98 characters, and a longer comment", `kernel=${"k".repeat(91)}\n#${"-".repeat(200)}`, []],
  ["a line without =", "watchdog on", [[1, "CONFIG_NOT_A_SETTING"]]],
  [
    "a misspelt directive",
    "dtoverly=disable-bt\nuart_enable=1",
    [
      [1, "CONFIG_KEY_MISSPELT"],
      [2, "CONFIG_KEY_MISSPELT"],
    ],
  ],
  ["a name that only resembles one", "enable_tvout=0\ndtdebug=1\nenable_gic=1", []],
  ["a tab before a setting", "\tarm_64bit=1", [[1, "CONFIG_SPACE"]]],
  ["spaces round =", "arm_64bit = 1", [[1, "CONFIG_SPACE"]]],
  ["a space in a parameter", "dtoverlay=uart0, pin_func=4", [[1, "CONFIG_SPACE"]]],
  ["a comment behind a setting", "dtparam=watchdog=on # feed it", [[1, "CONFIG_COMMENT"]]],
  ["a setting twice", "otg_mode=1\notg_mode=0", [[2, "CONFIG_DUPLICATE"]]],
  ["an overlay twice", "dtoverlay=uart0\ndtoverlay=uart0", [[2, "CONFIG_DUPLICATE"]]],
  ["a setting for two models", "[pi3]\notg_mode=1\n[pi4]\notg_mode=1\n[all]\notg_mode=1", []],
  ["overlays that end twice", "dtoverlay=uart0\ndtoverlay=\ndtoverlay=uart0-pi5\ndtoverlay=", []],
  ["a misspelt section", "[p4]\notg_mode=1", [[1, "CONFIG_SECTION_UNKNOWN"]]],
  ["a section in capitals", "[PI4]", [[1, "CONFIG_SECTION_UNKNOWN"]]],
  ["a section without its end", "[pi4", [[1, "CONFIG_SECTION_UNKNOWN"]]],
  [
    "every kind of section",
    "[board-type=0x14]\n[EDID=DEL-DELL_U2422H]\n[0x12345678]\n[gpio4=1]\n[boot_partition=2]\n[partition>31]\n[tryboot]\n[none]",
    [],
  ],
  ["another file", "include more.txt", [[1, "CONFIG_INCLUDE"]]],
  ["a file system for the start", "initramfs initrd.img followkernel", []],
  ["an overlay that nobody has", "dtoverlay=disable-tb", [[1, "CONFIG_OVERLAY_UNKNOWN"]], README],
  ["an overlay without the list", "dtoverlay=vc4-kms-v3d", [[1, "CONFIG_OVERLAY_UNCHECKED"]]],
  ["a malformed list", "dtoverlay=vc4-kms-v3d", [[1, "CONFIG_OVERLAY_UNCHECKED"]], "see the web page"],
  [
    "a parameter that the overlay lacks",
    "dtoverlay=sc16is752-spi1,int=24",
    [[1, "CONFIG_PARAMETER_UNKNOWN"]],
  ],
  [
    "a parameter of an overlay without any",
    "dtoverlay=disable-bt,on",
    [[1, "CONFIG_PARAMETER_UNKNOWN"]],
    README,
  ],
  ["a parameter that the board lacks", "dtparam=wacthdog=on", [[1, "CONFIG_PARAMETER_UNKNOWN"]], README],
  ["parameters below their overlay", "dtoverlay=sc16is752-spi1\ndtparam=int_pin=24\ndtparam=watchdog=on", []],
  [
    "parameters with a pattern, of a bus, and of an entry without a list",
    "dtoverlay=display,spi0-1\ndtoverlay=i2c-rtc,i2c1,addr=0x68\ndtoverlay=disable-bt-pi5,any\ndtparam=i2c1=on",
    [],
    README,
  ],
  ["the mini UART", "[pi4]\nenable_uart=1", [[2, "CONFIG_MINI_UART"]]],
  [
    "the mini UART and a Pi 5's console",
    "enable_uart=1",
    [
      [1, "CONFIG_MINI_UART"],
      [1, "CONFIG_UART_PI5"],
    ],
  ],
  ["a port that is off again", "[pi5]\nenable_uart=1\n[all]\nenable_uart=0", []],
  ["a firmware that talks", "uart_2ndstage=1", [[1, "CONFIG_CONSOLE"]]],
  ["a kernel that talks", "dtparam=uart0_console", [[1, "CONFIG_CONSOLE"]]],
];

const CMDLINE: readonly Plant[] = [
  ["nothing", "\n\n", [[1, "CMDLINE_EMPTY"]]],
  ["two lines", "console=tty1\nroot=/dev/sda2 rootwait\n", [[2, "CMDLINE_LINES"]]],
  ["an empty first line", "\nroot=/dev/sda2\n", [[2, "CMDLINE_LINES"]]],
  ["a comment", "root=/dev/sda2 #quiet", [[1, "CMDLINE_COMMENT"]]],
  ["the usual console", "console=serial0,115200 console=tty1 root=/dev/sda2", [[1, "CMDLINE_CONSOLE"]]],
  [
    "consoles by other names",
    "console=ttyAMA0 earlycon kgdboc=ttyS0,115200",
    [1, 1, 1].map((line) => [line, "CMDLINE_CONSOLE"]),
  ],
  ["consoles elsewhere", "console=tty1 console=ttyAMA10,115200 console=null", []],
  ["a quote from a web page", "root=\u201C/dev/sda2\u201D", [[1, "FILE_CHARACTER"]]],
  ["tabs and Windows' line end", "root=/dev/sda2\trootwait\r\n", [[1, "FILE_CRLF"]]],
];

const CLEAN: BootFiles = {
  configTxt: Buffer.from("arm_64bit=1"),
  cmdlineTxt: Buffer.from("root=/dev/sda2"),
  overlaysReadme: null,
  overlayNames: [],
};
const placesOf = (faults: readonly Fault[]) => faults.map(({ line, code }) => [line, code]);
const boardOf = (id: string) => BOARDS.find((board) => board.id === id) ?? null;
const config = (text: string) => ({ ...CLEAN, configTxt: Buffer.from(text) });

const lint = suite("firmware lint");

for (const [name, text, faults, overlaysReadme = null] of CONFIG) {
  lint(`config.txt with ${name}`, () => {
    assert.equal(placesOf(lintBoot({ ...config(text), overlaysReadme })), faults);
  });
}

for (const [name, text, faults] of CMDLINE) {
  lint(`cmdline.txt with ${name}`, () => {
    assert.equal(placesOf(lintBoot({ ...CLEAN, cmdlineTxt: Buffer.from(text) })), faults);
  });
}

lint("a file that is missing", () => {
  const faults = lintBoot({ ...CLEAN, configTxt: null, cmdlineTxt: null });
  assert.equal(placesOf(faults), [
    [0, "FILE_MISSING"],
    [0, "FILE_MISSING"],
  ]);
});

lint("an overlay whose file is not there, where no list says more", () => {
  const files = {
    ...config("dtoverlay=disable-bt\ndtoverlay=mine,any=1\ndtparam=watchdog=on"),
    overlayNames: ["mine"],
  };
  const [fault, ...others] = lintBoot(files);
  assert.equal([fault?.line, fault?.code, others], [1, "CONFIG_OVERLAY_UNKNOWN", []]);
  assert.match(fault?.next ?? "", "Raspberry Pi OS");
});

lint("a board whose port never appears", () => {
  const faultsOf = (text: string, id: string) => placesOf(lintBoot(config(text), boardOf(id)));
  assert.equal(faultsOf("arm_64bit=1", "2-ch-rs485-hat"), [[0, "CONFIG_PORT_OFF"]]);
  assert.equal(faultsOf("dtoverlay=sc16is752-spi1", "2-ch-rs485-hat"), []);
  assert.equal(faultsOf("arm_64bit=1", "rs485-can-hat"), [[0, "CONFIG_PORT_OFF"]]);
  assert.equal(faultsOf("[pi4]\ndtoverlay=disable-bt", "rs485-can-hat"), [[0, "CONFIG_PORT_OFF_SOME"]]);
  assert.equal(faultsOf("dtoverlay=disable-bt\ndtparam=uart0=on", "rs485-can-hat"), []);
  assert.equal(faultsOf("arm_64bit=1", "usb-ftdi"), []);
});

lint("a console on the header does not disturb a meter on USB, one on USB does", () => {
  const faultsOf = (cmdline: string) =>
    placesOf(
      lintBoot({ ...config("uart_2ndstage=1"), cmdlineTxt: Buffer.from(cmdline) }, boardOf("usb-ftdi")),
    );
  assert.equal(faultsOf("console=serial0,115200"), []);
  assert.equal(faultsOf("console=ttyUSB0"), [[1, "CMDLINE_CONSOLE"]]);
});

lint("a misspelling gets a suggestion", () => {
  const [fault] = lintBoot(config("[all]\ndtoverlay=sc16is752-spi1,int_pni=24"));
  assert.is(
    fault && faultText(fault),
    "config.txt:2 error: the overlay `sc16is752-spi1` has no parameter `int_pni`: the parameter has no effect, so the default applies – write int_pin if that is what you meant [CONFIG_PARAMETER_UNKNOWN]",
  );
});

lint("every code is planted somewhere above", () => {
  const planted = [...CONFIG, ...CMDLINE].flatMap(([, , faults]) => faults.map(([, code]) => code));
  const elsewhere = ["FILE_MISSING", "CONFIG_PORT_OFF", "CONFIG_PORT_OFF_SOME"];
  const missing = FAULT_CODES.filter((code) => !planted.includes(code) && !elsewhere.includes(code));
  assert.equal(missing, []);
});

lint.run();
