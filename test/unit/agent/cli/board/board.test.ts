/** `edso board` changes a boot partition reversibly, and refuses what would not work. */
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBootPartition } from "../../../../../firmware-config/bootPartition.ts";
import { HEADER_BOARDS } from "../../../../../firmware-config/edit/headerBoards.ts";
import { lintBoot } from "../../../../../firmware-config/lint/lint.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { type CliRun, edso } from "../../../../support/commands/cliWorld.ts";
import { CMDLINE_TXT, CONFIG_TXT, writeBootPartition } from "../../../../support/deploy/bootPartition.ts";

type Card = {
  readonly folder: string;
  board(...words: readonly string[]): Promise<CliRun>;
  texts(): readonly [config: string, cmdline: string];
};

const HAT = "rs485-can-hat";
const LIMITS = "memory-limits";
const WITHOUT_CONSOLE = "console=tty1 root=PARTUUID=0a1b2c3d-02 rootwait\n";

function withCard(use: (card: Card) => Promise<void>, config = CONFIG_TXT, cmdline = CMDLINE_TXT) {
  return withTemporaryDirectory((folder) => {
    writeBootPartition(folder, config, cmdline);
    const read = (name: string) => readFileSync(join(folder, name), "latin1");
    return use({
      folder,
      board: (...words) => edso(["board", ...words, "--boot", folder]),
      texts: () => [read("config.txt"), read("cmdline.txt")],
    });
  });
}

async function succeeds(card: Card, ...words: readonly string[]): Promise<string> {
  const { exit, out, error } = await card.board(...words);
  assert.is(exit, 0, error);
  return out;
}

/** Checks that a command fails with this code and text, and changes neither file. */
async function refuses(card: Card, words: readonly string[], code: string, text: string): Promise<void> {
  const before = card.texts();
  const { exit, error } = await card.board(...words);
  assert.is.not(exit, 0);
  assert.match(error, `code: ${code}`);
  assert.match(error.replace(/\s+/g, " "), text);
  assert.equal(card.texts(), before);
}

const test = suite("edso board");

for (const { id, serial } of HEADER_BOARDS)
  test(`${id} passes the linter when it is enabled, and leaves no trace when it is disabled`, () =>
    withCard(async (card) => {
      assert.match(await succeeds(card, "enable", id), `Enabled ${id}`);
      const enabled = card.texts();
      if (serial !== null) assert.equal(lintBoot(readBootPartition(card.folder), serial), []);
      assert.is(enabled[1], serial?.tty === "ttyAMA" ? WITHOUT_CONSOLE : CMDLINE_TXT);
      assert.match(await succeeds(card, "check"), "no problems found");
      assert.is(await succeeds(card, "enable", id), `${id} is already enabled.\n`);
      assert.equal(card.texts(), enabled);
      await succeeds(card, "disable", id);
      assert.equal(card.texts(), [CONFIG_TXT, CMDLINE_TXT]);
      assert.is(await succeeds(card, "disable", id), `${id} is not enabled.\n`);
      assert.equal(readdirSync(card.folder), ["cmdline.txt", "config.txt", "overlays"]);
    }));

test("an RTC replaces the Pi 5's own, and the list shows which boards are enabled", () =>
  withCard(async (card) => {
    await succeeds(card, "enable", "rtc-ds3231");
    assert.match(card.texts()[0], "[pi5]\ndtparam=rtc=off\n[all]\ndtoverlay=i2c-rtc,ds3231\n");
    const { boards } = (await card.board("list", "--json")).json() as {
      boards: { id: string; isEnabled: boolean }[];
    };
    assert.equal(
      boards.filter(({ isEnabled }) => isEnabled).map(({ id }) => id),
      ["rtc-ds3231"],
    );
    assert.match(await succeeds(card, "list"), /^rtc-ds3231 +yes/m);
  }));

const ODD_FILES = [
  ["no line break at their ends", "arm_64bit=1", "console=tty1 rootwait console=serial0,115200"],
  ["Windows line endings", "# caf\xe9\r\n[pi4]\r\narm_boost=1", "console=serial0  console=tty1\r\n"],
  ["no settings and several consoles", "", " earlycon\tconsole=ttyS0 console=tty1 console=ttyS0 quiet \n\n"],
] as const;

for (const [name, config, cmdline] of ODD_FILES)
  test(`files with ${name} are restored after three boards, which are disabled in the same order`, () =>
    withCard(
      async (card) => {
        const ids = [HAT, "rtc-pcf8523", "2-ch-rs485-hat"];
        for (const id of ids) await succeeds(card, "enable", id);
        assert.not.match(card.texts()[1], /serial0|ttyS0|earlycon/);
        await succeeds(card, "disable", HAT);
        assert.is(card.texts()[1], cmdline);
        for (const id of ids.slice(1)) await succeeds(card, "disable", id);
        assert.equal(card.texts(), [config, cmdline]);
      },
      config,
      cmdline,
    ));

for (const [name, config, cmdline] of [["the usual lines", CONFIG_TXT, CMDLINE_TXT], ...ODD_FILES] as const)
  test(`memory-limits adds one parameter to files with ${name}, and leaves no trace`, () =>
    withCard(
      async (card) => {
        assert.match(await succeeds(card, "enable", LIMITS), "sudo reboot");
        assert.is(card.texts()[0], config);
        assert.match(card.texts()[1], /^[^\r\n]*\S cgroup_enable=memory\s*$/);
        assert.is(await succeeds(card, "enable", LIMITS), `${LIMITS} is already enabled.\n`);
        assert.match(await succeeds(card, "list"), /^memory-limits +yes/m);
        await succeeds(card, "disable", LIMITS);
        assert.equal(card.texts(), [config, cmdline]);
        assert.is(await succeeds(card, "disable", LIMITS), `${LIMITS} is not enabled.\n`);
      },
      config,
      cmdline,
    ));

test("memory-limits and a HAT are disabled independently of each other", () =>
  withCard(async (card) => {
    for (const id of [LIMITS, HAT]) await succeeds(card, "enable", id);
    assert.match(await succeeds(card, "check"), "no problems found");
    await succeeds(card, "disable", LIMITS);
    assert.is(card.texts()[1], WITHOUT_CONSOLE);
    await succeeds(card, "enable", LIMITS);
    await succeeds(card, "disable", HAT);
    assert.equal(card.texts(), [CONFIG_TXT, CMDLINE_TXT.replace("\n", " cgroup_enable=memory\n")]);
  }));

for (const [cmdline, text] of [
  ["rootwait cgroup_disable=cpu,memory\n", "`cgroup_disable=cpu,memory`"],
  ["\nrootwait\n", "the first line of cmdline.txt is empty"],
] as const)
  test(`memory-limits is refused for the parameters ${JSON.stringify(cmdline)}`, () =>
    withCard((card) => refuses(card, ["enable", LIMITS], "BOARD_CONFLICT", text), CONFIG_TXT, cmdline));

test("disabling keeps what was added in the meantime, and it still applies to every model", () =>
  withCard(async (card) => {
    await succeeds(card, "enable", HAT);
    appendFileSync(join(card.folder, "config.txt"), "dtparam=spi=on\n");
    writeFileSync(join(card.folder, "cmdline.txt"), WITHOUT_CONSOLE.replace("\n", " quiet\n"));
    await succeeds(card, "disable", HAT);
    assert.equal(card.texts(), [
      "[pi4]\narm_boost=1\n[all]\ndtparam=spi=on\n",
      CMDLINE_TXT.replace("\n", " quiet\n"),
    ]);
  }, "[pi4]\narm_boost=1\n"));

for (const [first, second] of [
  ["enable", "cmdline.new"],
  ["disable", "config.new"],
] as const)
  for (const again of ["enable", "disable"])
    test(`after ${first} has written only one file, ${again} leads to a consistent state`, () =>
      withCard(async (card) => {
        if (first === "disable") await succeeds(card, "enable", HAT);
        mkdirSync(join(card.folder, second));
        assert.match((await card.board(first, HAT)).error, "code: BOARD_NOT_WRITTEN");
        assert.match(card.texts()[0], "# BEGIN edso board");
        rmSync(join(card.folder, second), { recursive: true });
        await succeeds(card, again, HAT);
        assert.is(card.texts()[1], again === "enable" ? WITHOUT_CONSOLE : CMDLINE_TXT);
        await succeeds(card, "disable", HAT);
        assert.equal(card.texts(), [CONFIG_TXT, CMDLINE_TXT]);
      }));

for (const [id, line] of [
  [HAT, "dtoverlay=miniuart-bt"],
  [HAT, "dtparam=audio=off,uart0=off"],
  ["2-ch-rs485-hat", "dtoverlay=spi1-1cs"],
  ["2-ch-rs485-hat", "dtparam=i2s=on"],
  ["rtc-ds3231", "dtoverlay=i2c-rtc,ds1307"],
] as const)
  test(`${id} is refused beside ${line}, and the line is named`, () =>
    withCard(
      (card) => refuses(card, ["enable", id], "BOARD_CONFLICT", `line 11 of config.txt, \`${line}\``),
      CONFIG_TXT + line,
    ));

test("a second board for the same port or clock is refused", () =>
  withCard(async (card) => {
    for (const id of [HAT, "rtc-ds1307"]) await succeeds(card, "enable", id);
    await refuses(card, ["enable", "rs422-rs485-hat"], "BOARD_CONFLICT", `edso board disable ${HAT}`);
    await refuses(card, ["enable", "rtc-ds3231"], "BOARD_CONFLICT", "rtc-ds1307 is enabled");
  }));

test("a block that someone has changed is left alone", () =>
  withCard(async (card) => {
    await succeeds(card, "enable", HAT);
    const [config] = card.texts();
    for (const [changed, text] of [
      [config.replace("[pi5]\n", "[pi5]\ndtparam=spi=on\n"), "`dtparam=spi=on`, which edso did not write"],
      [config.replace("# END edso board\n", ""), "line 11 of config.txt does not belong to one block"],
      [config + config, "does not belong to one block"],
      [config.replace(`: ${HAT}`, ": newer-hat"), 'unknown board "newer-hat"'],
    ] as const) {
      writeFileSync(join(card.folder, "config.txt"), changed);
      await refuses(card, ["disable", HAT], "BOARD_CONFLICT", text);
    }
  }));

test("the only console is not removed", () =>
  withCard(
    (card) => refuses(card, ["enable", HAT], "BOARD_CONFLICT", "add console=tty1"),
    CONFIG_TXT,
    "console=serial0,115200 rootwait\n",
  ));

test("files that would not pass the linter are not written, and the check finds a console that is back", async () => {
  await withCard(
    (card) =>
      refuses(card, ["enable", HAT], "BOARD_FILES_INVALID", "line 1 of config.txt: the firmware writes"),
    "uart_2ndstage=1\n",
  );
  await withCard(async (card) => {
    await succeeds(card, "enable", HAT);
    writeFileSync(join(card.folder, "cmdline.txt"), CMDLINE_TXT);
    const checked = await card.board("check", "--json");
    assert.equal([checked.exit, checked.json().ok], [78, false]);
  });
});

test("an overlay of another maker is accepted, although overlays/README does not list it", () =>
  withCard(async (card) => {
    writeFileSync(join(card.folder, "overlays/README"), "Name:   <The base DTB>\nParams: spi   On\n");
    writeFileSync(join(card.folder, "overlays/display.dtbo"), "");
    await succeeds(card, "enable", HAT);
  }, "dtoverlay=display\n"));

test("a system without Raspberry Pi's overlays or boot files is refused, as is an unknown board", () =>
  withCard(async (card) => {
    await refuses(card, ["enable", "usb-ftdi"], "CLI_USAGE", HAT);
    rmSync(join(card.folder, "overlays/disable-bt.dtbo"));
    await refuses(card, ["enable", HAT], "BOARD_NO_OVERLAY", "overlays/disable-bt.dtbo");
    rmSync(join(card.folder, "cmdline.txt"));
    assert.match((await card.board("list")).error, "code: BOARD_NO_BOOT_FILES");
  }));

test.run();
