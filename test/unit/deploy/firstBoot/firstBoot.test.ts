/** Applies edso.toml to a system in a folder, and checks the result of the first start and of later ones. */

import { randomBytes } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { loadConfig } from "../../../../agent/config/settings/load.ts";
import { OwnerFiles } from "../../../../agent/config/stored/ownerFiles.ts";
import { keepOfferedTerms } from "../../../../agent/config/stored/recordConsentFiles.ts";
import { earlierReport } from "../../../../deploy/firstBoot/earlierReport.ts";
import { applyCard, type Report } from "../../../../deploy/firstBoot/firstBoot.ts";
import { gatewayFacts } from "../../../../deploy/firstBoot/gatewayFacts.ts";
import type { RunEdso } from "../../../../deploy/firstBoot/household.ts";
import { statusPage, statusText } from "../../../../deploy/firstBoot/statusText.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import { IMAGER_FILES, IMAGER_SECRETS } from "../../../support/deploy/imagerSettings.ts";

const ADAPTER = "/dev/serial/by-id/usb-FTDI_FT232R_USB_UART_A50285BI-if00-port0";
const KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMuaxbSQvCAvGOTTs3ZeFUPWE4GnQ8cRUcJ3LpKLEvS8 me@pc";
const CARD = `name = "dep1"
timezone = "Europe/Berlin"
[wifi]
ssid = "Home"
password = "correct horse"
country = "DE"
[ssh]
keys = ["${KEY}"]
[[meter]]
role = "generation"
definition = "sdm120"
unit = "1"
serial = "0012345"
fuel = "solar"
`;

/** Runs the real program with fake keys. */
const runEdso: RunEdso = async (_owner, args) => {
  const { exit, out, error } = await edso(args);
  if (exit !== 0) throw Object.assign(new Error(`exit code ${exit}`), { stderr: error });
  return out;
};

type System = {
  readonly root: string;
  readonly card: string;
  boot(text?: string): Promise<Report>;
  read(path: string): string;
};

async function withSystem(use: (system: System) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (root) => {
    for (const folder of [
      "boot/firmware",
      "etc",
      "var/lib/edso",
      "usr/share/zoneinfo/Europe",
      "dev/serial/by-id",
    ])
      mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, "usr/share/zoneinfo/Europe/Berlin"), "");
    writeFileSync(join(root, ADAPTER), "");
    // Uses the user that runs the test.
    writeFileSync(
      join(root, "etc/passwd"),
      `edso:x:${process.getuid?.()}:${process.getgid?.()}::/:/bin/false\n`,
    );
    const card = join(root, "boot/firmware/edso.toml");
    await use({
      root,
      card,
      boot: (text) => {
        if (text !== undefined) writeFileSync(card, text);
        return applyCard(root, runEdso);
      },
      read: (path) => readFileSync(join(root, path), "utf8"),
    });
  });
}

/** Every file's contents, and where links lead. */
function snapshot(root: string): Readonly<Record<string, string>> {
  const names = readdirSync(root, { recursive: true, encoding: "utf8" }).sort();
  const files = names.filter((name) => !statSync(join(root, name)).isDirectory());
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(root, name), "latin1")]));
}

/** Makes the system the ready-made image, on a board whose device tree names `model`. */
function asImage(root: string, model = "Raspberry Pi 4 Model B Rev 1.5"): void {
  for (const folder of ["usr/lib/edso-image", "sys/firmware/devicetree/base", "etc/chrony/sources.d"])
    mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, "sys/firmware/devicetree/base/model"), `${model}\0`);
}

const test = suite("first boot");

test("sets up the system and makes the household", () =>
  withSystem(async ({ root, boot, read }) => {
    const report = await boot(CARD);
    assert.equal(report.refusals, []);
    assert.is(read("etc/hostname"), "dep1\n");
    assert.match(read("etc/hosts"), /^127\.0\.1\.1\tdep1$/m);
    assert.is(readlinkSync(join(root, "etc/localtime")), "../usr/share/zoneinfo/Europe/Berlin");
    assert.match(read("etc/ssh/authorized_keys.d/installer"), KEY);
    const wifi = "etc/wpa_supplicant/wpa_supplicant-wlan0.conf";
    assert.match(
      read(wifi),
      /country=DE\nnetwork=\{\n\tssid=486f6d65\n\tscan_ssid=1\n\tpsk=[0-9a-f]{64}\n\}/,
    );
    assert.is(statSync(join(root, wifi)).mode & 0o777, 0o600);
    const config = loadConfig(join(root, "var/lib/edso/edso.yaml"), {});
    assert.equal(
      [config.name, config.lines[0]?.port, config.lines[0]?.meters[0]?.serial],
      ["dep1", ADAPTER, "0012345"],
    );
  }));

test("the password is erased everywhere, and the rest of the file is unchanged", () =>
  withSystem(async ({ root, card, boot }) => {
    await boot(CARD);
    assert.is(readFileSync(card, "utf8"), CARD.replace('"correct horse"', '"****"         '));
    for (const [name, text] of Object.entries(snapshot(root))) assert.not.match(text, "correct horse", name);
  }));

test("a second start changes nothing, and reports the same", () =>
  withSystem(async ({ root, boot }) => {
    const first = await boot(CARD);
    const before = snapshot(root);
    assert.equal(await boot(), first);
    assert.equal(snapshot(root), before);
  }));

test("a start that was interrupted anywhere is finished by the next one", () =>
  withSystem(async ({ root, boot, read }) => {
    await boot(CARD);
    const whole = snapshot(root);
    // This is what a power cut leaves: the configuration is written last, and files appear atomically.
    const lost = [
      "var/lib/edso/edso.toml.json",
      "var/lib/edso/edso.yaml",
      "var/lib/edso/enrolment.cbor",
      "etc/localtime",
      "etc/hostname",
    ];
    for (const [index] of lost.entries()) {
      for (const name of lost.slice(0, index + 1)) rmSync(join(root, name), { force: true });
      writeFileSync(join(root, "etc/hosts.new"), "half");
      assert.equal((await boot(CARD)).refusals, []);
      rmSync(join(root, "etc/hosts.new"), { force: true });
      assert.equal(snapshot(root), whole);
    }
    assert.match(read("var/lib/edso/edso.yaml"), "dep1");
  }));

test("a later file changes Wi-Fi, keys, time zone and how meters are read", () =>
  withSystem(async ({ root, boot, read }) => {
    await boot(CARD);
    const keyBefore = read("var/lib/edso/enrolment.cbor");
    const later = CARD.replace('"Home"', '"Office"')
      .replace('"1"', '"9"')
      .replace("sdm120", "sdm630")
      .replace("[[", '[line]\nbaud = "19200"\n[[');
    assert.equal((await boot(later)).refusals, []);
    assert.match(read("etc/wpa_supplicant/wpa_supplicant-wlan0.conf"), Buffer.from("Office").toString("hex"));
    const [line] = loadConfig(join(root, "var/lib/edso/edso.yaml"), {}).lines;
    const [meter] = line?.meters ?? [];
    assert.equal([line?.baudRate, meter?.unitId, meter?.definition], [19200, 9, "sdm630"]);
    assert.is(read("var/lib/edso/enrolment.cbor"), keyBefore);
  }));

test("a key that is taken out no longer logs in, and one that is misspelt still does", () =>
  withSystem(async ({ boot, read }) => {
    await boot(CARD);
    const keys = "etc/ssh/authorized_keys.d/installer";
    await boot(CARD.replace("keys =", "kyes ="));
    assert.match(read(keys), KEY);
    await boot(CARD.replace(KEY, ""));
    assert.not.match(read(keys), "ssh-ed25519");
  }));

test("what the household has signed stays, and each start says so", () =>
  withSystem(async ({ boot, read }) => {
    await boot(CARD);
    const before = read("var/lib/edso/edso.yaml");
    const later = CARD.replace("dep1", "dep2").replace("0012345", "777").replace('"correct horse"', '"****"');
    for (const text of [later, undefined]) {
      const { refusals } = await boot(text);
      assert.equal(
        refusals.map(({ line, code }) => [line, code]),
        [
          [1, "CARD_SIGNED"],
          [10, "CARD_SIGNED"],
        ],
      );
    }
    assert.equal([read("var/lib/edso/edso.yaml"), read("etc/hostname")], [before, "dep1\n"]);
  }));

test("what was changed on the gateway since stays until the file says something new", () =>
  withSystem(async ({ root, boot, read }) => {
    await boot(CARD);
    const path = join(root, "var/lib/edso/edso.yaml");
    writeFileSync(path, read("var/lib/edso/edso.yaml").replace("unitId: 1", "unitId: 5"));
    await boot();
    assert.match(read("var/lib/edso/edso.yaml"), "unitId: 5");
    await boot(CARD.replace('"1"', '"6"'));
    assert.match(read("var/lib/edso/edso.yaml"), "unitId: 6");
  }));

test("a file that a PC renamed is found, and one of two is named", () =>
  withSystem(async ({ root, card, boot, read }) => {
    writeFileSync(`${card}.txt`, CARD);
    assert.is((await boot('name = ""\n')).file, "edso.toml.txt");
    assert.is(read("etc/hostname"), "dep1\n");
    const { file, refusals } = await boot('name = "dep1"\n');
    assert.equal(
      [file, refusals[0]?.code, refusals[0]?.what],
      ["edso.toml", "CARD_DUPLICATE", "edso.toml.txt was ignored"],
    );
    rmSync(`${card}.txt`);
    renameSync(card, join(root, "boot/firmware/EDSO.TOML"));
    assert.is((await boot()).file, "EDSO.TOML");
  }));

test("a missing, empty or endless file leaves the gateway unchanged", () =>
  withSystem(async ({ root, boot }) => {
    const before = Object.keys(snapshot(root));
    assert.equal(await boot(), { file: null, applied: [], refusals: [] });
    assert.equal((await boot("")).refusals, []);
    assert.equal(
      (await boot("x".repeat(70_000))).refusals.map(({ code }) => code),
      ["CARD_TOO_LARGE"],
    );
    assert.equal(Object.keys(snapshot(root)), ["boot/firmware/edso.toml", ...before].sort());
  }));

test("an unknown meter definition is reported with its line, and no key is made", () =>
  withSystem(async ({ root, boot }) => {
    const { refusals, applied } = await boot(CARD.replace("sdm120", "sdm121"));
    assert.equal(
      refusals.map(({ line, next }) => [line, next]),
      [[10, 'write definition = "sdm120"']],
    );
    assert.ok(applied.some(({ what }) => what.includes("Wi-Fi")));
    assert.not.ok(existsSync(join(root, "var/lib/edso/keys")));
  }));

test("a board gets its port, and a missing line of config.txt is named", () =>
  withSystem(async ({ root, boot }) => {
    const text = `${CARD}[line]\nboard = "2-ch-rs485-hat"\n`;
    const { refusals } = await boot(text);
    assert.match(refusals[0]?.next ?? "", "dtoverlay=sc16is752-spi1,int_pin=24");
    writeFileSync(join(root, "boot/firmware/config.txt"), "[all]\r\ndtoverlay=sc16is752-spi1,int_pin=24\r\n");
    assert.equal((await boot()).refusals, []);
    assert.is(loadConfig(join(root, "var/lib/edso/edso.yaml"), {}).lines[0]?.port, "/dev/ttySC0");
  }));

test("the image refuses every port on the GPIO header, names Raspberry Pi OS, and uses the USB adapter", () =>
  withSystem(async ({ root, boot }) => {
    asImage(root);
    const boards = ["rs485-can-hat", "2-ch-rs485-hat", "rs422-rs485-hat"].map((id) => `board = "${id}"`);
    for (const line of [...boards, 'port = "/dev/ttyAMA0"', 'port = "/dev/serial0"']) {
      const { refusals } = await boot(`${CARD}[line]\n${line}\n`);
      assert.equal(
        refusals.map(({ what }) => what),
        [`${line} cannot be used`],
      );
      assert.match(refusals[0]?.next ?? "", "Raspberry Pi OS");
      assert.is(loadConfig(join(root, "var/lib/edso/edso.yaml"), {}).lines[0]?.port, ADAPTER);
    }
    assert.equal((await boot(`${CARD}[line]\nboard = "usb-ftdi"\n`)).refusals, []);
  }));

test("a prepared card's status has no edso.toml, names a failed system update, and hides the code after a password", () =>
  withSystem(async ({ root }) => {
    const status = async () =>
      statusText(earlierReport(root), await gatewayFacts(root, { addresses: ["192.0.2.7"], problems: [] }));
    for (const folder of ["var/lib/edso-card", "run/edso-update"])
      mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, "var/lib/edso-card/begun"), "");
    assert.match(await status(), /^Everything is OK\.\r\n[\s\S]*Setup code/);
    assert.not.match(await status(), /Owner code|edso\.toml|evaluation/);
    writeFileSync(
      join(root, "run/edso-update/system.json"),
      '{"what":"no update","why":"no internet","next":"wait"}',
    );
    assert.match(await status(), /^One problem[\s\S]*no update\r\n +no internet\r\n +wait/);
    writeFileSync(
      join(root, "run/edso-update/system-undone.json"),
      '{"what":"was undone","why":"","next":""}',
    );
    assert.match(await status(), /was undone[\s\S]*no update/);
    const password = { salt: "00".repeat(16), hash: "00".repeat(32) };
    await new OwnerFiles(join(root, "var/lib/edso"), randomBytes).choose({ password });
    assert.not.match(await status(), /code/i);
  }));

test("the image sets up no household on a board that it does not support, and keeps one that exists", () =>
  withSystem(async ({ root, boot }) => {
    const status = async (model: string) => {
      asImage(root, model);
      const report = await boot(CARD);
      const facts = await gatewayFacts(root, { addresses: ["192.0.2.7"], problems: [] });
      return statusPage(statusText(report, facts), facts);
    };
    for (const model of ["Zero 2 W Rev 1.0", "5 Model B Rev 1.0", "Compute Module 4 Rev 1.1"]) {
      const text = await status(`Raspberry Pi ${model}`);
      assert.match(text, `does not support the Raspberry Pi ${model}\r\n`);
      assert.match(text, /One problem[\s\S]*install edso on Raspberry Pi OS/);
      assert.not.match(text, /Setup code|#code=|<svg/);
      assert.not.ok(existsSync(join(root, "var/lib/edso/keys")));
    }
    for (const model of ["Raspberry Pi 3 Model B Plus Rev 1.3", "linux,dummy-virt"])
      assert.match(await status(model), "Everything is OK.");
    assert.match(await status("Raspberry Pi Zero 2 W Rev 1.0"), /One problem[\s\S]*waiting to join a street/);
  }));

test("Imager's settings are erased in place on the image only, and reported until their files are deleted", () =>
  withSystem(async ({ root, boot }) => {
    const paths = Object.entries(IMAGER_FILES).map(([name, text]) => {
      writeFileSync(join(root, "boot/firmware", name), text);
      return join(root, "boot/firmware", name);
    });
    const secrets = () => IMAGER_SECRETS.filter((one) => Object.values(snapshot(root)).join().includes(one));
    const inodes = paths.map((path) => statSync(path).ino);
    assert.equal([(await boot(CARD)).refusals, secrets()], [[], IMAGER_SECRETS]);
    asImage(root);
    const first = await boot();
    assert.is(first.refusals.length, 1);
    assert.match(first.refusals[0]?.next ?? "", /in edso\.toml, and delete firstrun\.sh and user-data and /);
    assert.equal([secrets(), paths.map((path) => statSync(path).ino)], [[], inodes]);
    assert.equal(await boot(), first);
    for (const path of paths) rmSync(path);
    assert.equal((await boot()).refusals, []);
  }));

test("time servers reach chrony, a wrong one changes nothing, and rtc is refused with the cause", () =>
  withSystem(async ({ root, boot, read }) => {
    const servers = () => read("etc/chrony/sources.d/edso.sources").split("\n").slice(1, -1);
    assert.match((await boot('ntp = "fritz.box"')).refusals[0]?.why ?? "", "does not use chrony");
    asImage(root);
    const both = ["server fritz.box iburst", "server 2001:db8::1 iburst"];
    for (const value of ['"fritz.box, 2001:db8::1"', '["fritz.box", "2001:db8::1"]'])
      assert.equal([(await boot(`ntp = ${value}`)).refusals, servers()], [[], both]);
    for (const value of ["192.168.1", "ntp://router", "a#b", "a b c d e f g h i"])
      assert.equal([(await boot(`ntp = "${value}"`)).refusals[0]?.code, servers()], ["CARD_VALUE", both]);
    const { refusals } = await boot('ntp = "none"\nrtc = "ds3231"');
    assert.equal([servers(), refusals.map(({ line }) => line)], [[], [2]]);
    assert.match(`${refusals[0]?.why} ${refusals[0]?.next}`, /overlays.*Raspberry Pi OS/);
  }));

test("a program that does not start affects only the household setup", () =>
  withSystem(async ({ root, card, read }) => {
    writeFileSync(card, CARD);
    const { refusals } = await applyCard(root, async () => Promise.reject(new Error("spawn edso ENOENT")));
    assert.equal(
      refusals.map(({ line, code }) => [line, code]),
      [[10, "CARD_NOT_APPLIED"]],
    );
    assert.is(read("etc/hostname"), "dep1\n");
  }));

test("the setup code is the one in the file, until another one is written there", () =>
  withSystem(async ({ card, boot, read, root }) => {
    const text = `code = "k7qm 2x9f" # dice\n${CARD}`;
    const first = await boot(text);
    assert.equal(first.refusals, []);
    assert.is(read("var/lib/edso/claim-code"), "K7QM-2X9F\n");
    assert.match(readFileSync(card, "utf8"), /^code = "\*{4}" {5} # dice\nname/);
    // A gateway that joined a street generates a new code.
    writeFileSync(join(root, "var/lib/edso/claim-code"), "0000-1234\n");
    assert.equal(await boot(), first);
    assert.is(read("var/lib/edso/claim-code"), "0000-1234\n");
    assert.is((await boot('code = "AAAA-AAAA"\n')).refusals[0]?.code, "CARD_VALUE");
  }));

test("cards that nobody named get names of their own, which stay", () =>
  withSystem(async ({ root, boot, read }) => {
    const names = [];
    for (const machine of ["a".repeat(32), "b".repeat(32)]) {
      writeFileSync(join(root, "etc/hostname"), "edso\n");
      writeFileSync(join(root, "etc/machine-id"), `${machine}\n`);
      await boot();
      names.push(read("etc/hostname"));
      assert.match(names.at(-1) ?? "", /^edso-[0-9a-f]{4}\n$/);
    }
    assert.is.not(names[0], names[1]);
    writeFileSync(join(root, "etc/machine-id"), "another\n");
    await boot('name = ""\n');
    assert.is(read("etc/hostname"), names[1]);
  }));

test("nothing is created on storage that is not persistent", () =>
  withSystem(async ({ root, boot }) => {
    mkdirSync(join(root, "run/edso-image"), { recursive: true });
    writeFileSync(join(root, "run/edso-image/no-data"), "no partition edso-data\n");
    assert.equal(
      (await boot(CARD)).refusals.map(({ why }) => why),
      ["the data partition cannot be used: no partition edso-data"],
    );
    assert.equal(readdirSync(join(root, "var/lib/edso")), []);
  }));

test("a folder that cannot be written affects only that setting", () =>
  withSystem(async ({ root, boot, read }) => {
    writeFileSync(join(root, "etc/ssh"), "a file where a folder belongs");
    const { refusals } = await boot(CARD);
    assert.equal(
      refusals.map(({ line, code }) => [line, code]),
      [[8, "CARD_NOT_APPLIED"]],
    );
    assert.is(read("etc/hostname"), "dep1\n");
  }));

test("an update address configures the service and starts its timer, removing it stops the timer, and a wrong one changes nothing", () =>
  withSystem(async ({ root, boot, read }) => {
    const timer = new URL("../../../../systemd/edso-update.timer", import.meta.url);
    cpSync(timer, join(root, "usr/lib/systemd/system/edso-update.timer"));
    const isOn = () =>
      readdirSync(join(root, "etc"), { recursive: true }).some((name) => name.includes(".timer"));
    const url = "https://updates.test/edso_arm64.edso-update";
    assert.equal((await boot(`[update]\nurl = "${url}"`)).refusals, []);
    for (const wrong of ["yes", "example.org/edso", "https://updates.test/a b", "https://example.org/edso"]) {
      assert.is((await boot(`[update]\nurl = "${wrong}"`)).refusals[0]?.code, "CARD_VALUE");
      assert.equal([read("etc/edso/update.conf"), isOn()], [`EDSO_UPDATE_URL=${url}\n`, true]);
    }
    await boot('[update]\nurl = "none"');
    assert.not(isOn());
  }));

test("the card accepts load profiles in advance, up to a number of days, and can withdraw that", () =>
  withSystem(async ({ root, boot }) => {
    const acceptedAfter = async (lines: string) => {
      const { refusals } = await boot(`[records]\n${lines}\n`);
      const accepted: number[] = [];
      for (const inquiryDays of [0, 30, 31])
        if (
          await keepOfferedTerms(join(root, "var/lib/edso"), {
            copies: 3,
            inquiryDays,
            regulatorKey: "02".repeat(33),
          })
        )
          accepted.push(inquiryDays);
      return [accepted, refusals.map(({ code }) => code)];
    };
    assert.equal(await acceptedAfter('inquiry = "30"'), [[], ["CARD_MISSING"]]);
    assert.equal(await acceptedAfter('accept = "perhaps"'), [[], ["CARD_VALUE"]]);
    assert.equal(await acceptedAfter('accept = "yes"\ninquiry = "401"'), [[0], ["CARD_VALUE"]]);
    assert.equal(await acceptedAfter('accept = "Yes"\ninquiry = "30"'), [[0, 30], []]);
    assert.equal(await acceptedAfter('accept = "no"'), [[], []]);
  }));

test.run();
