/** The Raspberry Pi files and their page in the manual agree with the table of boards. */

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { STICK_DIRECTORY } from "../../../agent/config/settings/secondCopy.ts";
import { BOARDS, type Board } from "../../../firmware-config/boards.ts";
import { lintBoot } from "../../../firmware-config/lint/lint.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const SYSTEM = "firmware-config/system/usr/lib";
const HEAD = [
  "| Board | Name | Port | Line in `config.txt` | Send/receive switching |",
  "|---|---|---|---|---|",
];
/** Seconds that the chip can count. @source linux, drivers/watchdog/bcm2835_wdt.c, PM_WDOG_TIME_SET */
const WATCHDOG_SECONDS = 0xfffff >> 16;
/** One rule of udev: keys with an operator and a quoted value, between commas. @source udev(7) */
const KEY = /(?:[A-Z]+(?:\{[^{}"]+\})?)(?:==|!=|\+=|-=|:=|=)"[^"]*"/;
const RULE = new RegExp(`^${KEY.source}(?:, ${KEY.source})*$`);

const read = (path: string) => readFileSync(join(ROOT, path), "utf8");
const linesOf = (path: string) =>
  read(path)
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"));

const boards = suite("boards");

for (const board of BOARDS) {
  boards(`the gateway's own files suit the ${board.name}`, () => {
    const { overlay } = board;
    const configTxt = read("firmware-config/boot/config.txt");
    const chosen = overlay === null ? configTxt : configTxt.replace(`\n#${overlay}\n`, `\n${overlay}\n`);
    const files = {
      configTxt: Buffer.from(chosen),
      cmdlineTxt: Buffer.from(read("firmware-config/boot/cmdline.txt")),
      overlaysReadme: null,
      overlayNames: [],
    };
    assert.equal(lintBoot(files, board), []);
    assert.equal(lintBoot(files), []);
  });
}

boards("the page lists each board as the table has it", () => {
  const [, table = ""] =
    /<!-- boards -->\n([\s\S]*?)<!-- \/boards -->/.exec(read("docs/reference/raspberry-pi.md")) ?? [];
  assert.is(table.trim(), [...HEAD, ...BOARDS.map(row)].join("\n"), "replace the table by the expected text");
});

boards("drivers of USB adapters are loaded early, others by their overlay", () => {
  const modules = BOARDS.flatMap(({ module }) => module ?? []);
  assert.equal(linesOf(`${SYSTEM}/modules-load.d/edso.conf`), modules);
});

boards("the rules are well formed, and give every kind of port to the group", () => {
  const rules = linesOf(`${SYSTEM}/udev/rules.d/70-edso-serial.rules`);
  assert.equal(malformed(rules), []);
  const [access = ""] = rules.filter((rule) => rule.includes('GROUP="edso"'));
  for (const { tty } of BOARDS) assert.ok(access.includes(`${tty}[0-9]`), tty);
});

boards("the rules for USB sticks are well formed, and mount them where the agent may write", () => {
  const rules = linesOf(`${SYSTEM}/udev/rules.d/70-edso-stick.rules`);
  assert.equal(malformed(rules), []);
  assert.match(rules.join("\n"), ` $devnode ${STICK_DIRECTORY}/$kernel"`);
  assert.ok(
    linesOf(`${SYSTEM}/../../../../systemd/edso.service`).includes(`ReadWritePaths=-${STICK_DIRECTORY}`),
  );
});

boards("a malformed rule and a jump to nowhere are found", () => {
  const wrong = [
    'KERNEL=="ttyUSB0" GROUP="edso"',
    'KERNEL=ttyUSB0, GROUP="edso"',
    'ACTION=="remove", GOTO="end"',
  ];
  assert.equal(malformed(wrong), wrong);
});

boards("the watchdog is asked for no more than the chip can count", () => {
  const asked = [
    ...read("firmware-config/settings/systemd/system.conf.d/30-edso-watchdog.conf").matchAll(
      /^\w+Sec=(\d+)s$/gm,
    ),
  ];
  assert.equal(
    asked.map(([, seconds]) => Number(seconds)),
    [WATCHDOG_SECONDS, WATCHDOG_SECONDS],
  );
});

boards.run();

function row({ id, name, ports, overlay, direction, sources }: Board): string {
  const links = sources.slice(1).map((source, index) => ` ([source ${index + 2}](${source}))`);
  const port = ports.map((path) => `\`${path}\``).join(", ");
  const line = overlay === null ? "None" : `\`${overlay}\``;
  return `| [${name}](${sources[0]})${links.join("")} | \`${id}\` | ${port} | ${line} | ${direction} |`;
}

function malformed(rules: readonly string[]): readonly string[] {
  const labels = rules.flatMap((rule) => /^LABEL="(.*)"$/.exec(rule)?.[1] ?? []);
  return rules.filter((rule) => {
    const target = /GOTO="([^"]*)"/.exec(rule)?.[1];
    return !RULE.test(rule) || (target !== undefined && !labels.includes(target));
  });
}
