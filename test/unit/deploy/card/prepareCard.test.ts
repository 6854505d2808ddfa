/** `npm run card` on the cards that installers have, and on the drives that they name by mistake. */
import { spawnSync } from "node:child_process";
import { createHash, createPublicKey } from "node:crypto";
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { renderSVG } from "uqr";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parse } from "yaml";
import { selfSigned } from "../../../../agent/app/access/selfSigned.ts";
import { keepLabel, labelText } from "../../../../deploy/card/label.ts";
import { prepareCard } from "../../../../deploy/card/prepareCard.ts";
import { readRecord } from "../../../../deploy/installer/installerFolder.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { writeImagerCard, writeInstallerFolder } from "../../../support/deploy/imagerCard.ts";

const URL = "https://example.org/edso.edso-update?a=b&c";

const test = suite("preparing a card");

function withCard(act) {
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, "bootfs");
    const folder = join(directory, "installer");
    writeImagerCard(path);
    const deb = writeInstallerFolder(folder, Buffer.from("first package"), URL);
    const read = (name) => readFileSync(join(path, name), "latin1");
    const write = (name, text) => writeFileSync(join(path, name), text);
    const names = () => readdirSync(path, { recursive: true, encoding: "utf8" }).sort();
    await act({
      path,
      folder,
      deb,
      read,
      write,
      remove: (name) => rmSync(join(path, name), { recursive: true }),
      edit: (name, from, to) => write(name, read(name).replace(from, to)),
      prepare: (...boards) => prepareCard(path, deb, boards),
      files: () => names().map((name) => [name, statSync(join(path, name)).isFile() && read(name)]),
    });
  });
}

async function refusalOf(act) {
  try {
    await act();
  } catch (error) {
    return `${error.code}: ${error.explanation.what}: ${error.explanation.why}`;
  }
  return "accepted";
}

test("adds the package, its address and a code, and keeps Imager's settings byte for byte", () =>
  withCard(async ({ prepare, read, deb }) => {
    const kept = ["user-data", "meta-data", "network-config", "config.txt"];
    const before = kept.map(read);
    const cmdline = read("cmdline.txt");
    const { hostName, code, wifiNames, hotspot, pem, supportKey } = await prepare();
    assert.equal([hostName, wifiNames], ["oak-1", []]);
    assert.equal(kept.map(read), before);
    assert.is(read("cmdline.txt"), `${cmdline} cgroup_enable=memory`);
    assert.is(read("edso/edso.deb"), "first package");
    assert.is(
      read("edso/settings"),
      `sha256=${deb.sha256}\ncode=${code}\nurl=${URL}\nname=oak-1\nrtc=\nhotspot=edso-oak-1 ${hotspot.password}\ncertificate=${btoa(pem)}\nsupport=${btoa(supportKey)}\n`,
    );
    assert.match(read("vendor-data"), /^#cloud-boothook\n#!\/bin\/sh\n/);
    assert.match(read("status.txt"), /^The card is prepared/);
  }));

test("quotes a host name that cloud-init would not read as text, once", async () => {
  for (const name of ["12", "012", "0x1F", "2027-01-04", "No", "on", "null"])
    await withCard(async ({ prepare, edit, read }) => {
      edit("user-data", "oak-1", name);
      const expected = read("user-data").replace(`hostname: ${name}\n`, `hostname: "${name}"\n`);
      assert.equal([(await prepare()).hostName, read("user-data")], [name.toLowerCase(), expected]);
      assert.equal([(await prepare()).hostName, read("user-data")], [name.toLowerCase(), expected]);
      assert.is(parse(expected, { version: "1.1" }).hostname, name);
    });
});

test("warns of a card without SSH, until the file that turns it on is there, and of one without a key", () =>
  withCard(async ({ prepare, edit, write }) => {
    assert.equal((await prepare()).warnings, []);
    edit("user-data", "  - [ systemctl", "  # - [ systemctl");
    assert.match((await prepare()).warnings.join(), "SSH is off");
    write("ssh", "");
    assert.equal((await prepare()).warnings, []);
    edit("user-data", "ssh_authorized_keys", "groups");
    assert.match((await prepare()).warnings.join(), "has no SSH key");
    write("ssh-key.pub", "ssh-ed25519 AAAA");
    assert.equal((await prepare()).warnings, []);
  }));

test("tells the first start about a real-time clock for as long as the card has one", () =>
  withCard(async ({ prepare, read }) => {
    const rtcAfter = async (...boards) =>
      (await prepare(...boards)) && /^rtc=(.*)$/m.exec(read("edso/settings"))[1];
    assert.equal(
      [await rtcAfter("rtc-ds3231"), await rtcAfter(), await rtcAfter("rs485-can-hat")],
      ["rtc-ds3231", "rtc-ds3231", ""],
    );
  }));

test("two cards get different codes, and the same command twice changes nothing", () =>
  withCard(async (first) =>
    withCard(async (second) => {
      const { code } = await first.prepare("rs485-can-hat");
      const before = first.files();
      assert.is((await first.prepare("rs485-can-hat")).code, code);
      assert.equal(first.files(), before);
      assert.is.not((await second.prepare()).code, code);
    }),
  ));

test("a wrong board is corrected by naming the right one, and naming none keeps it", () =>
  withCard(async ({ prepare, read }) => {
    const config = read("config.txt");
    await prepare("rs485-can-hat", "rtc-ds3231");
    assert.match(read("config.txt"), /dtoverlay=disable-bt.*i2c-rtc,ds3231/s);
    assert.not.match(read("cmdline.txt"), "serial0");
    await prepare("2-ch-rs485-hat");
    assert.equal(
      (await prepare()).boards.map(({ id }) => id),
      ["2-ch-rs485-hat"],
    );
    assert.not.match(read("config.txt"), /disable-bt|i2c-rtc/);
    assert.match(read("cmdline.txt"), /^console=serial0/);
    await prepare("usb-ftdi");
    assert.is(read("config.txt"), config);
  }));

test("a card whose installation has failed gets a sound package, and keeps its code", () =>
  withCard(async ({ prepare, edit, write, read }) => {
    const { code } = await prepare();
    edit("cmdline.txt", " resize", "");
    write("edso/edso.deb", "first pack");
    assert.is((await prepare()).code, code);
    assert.is(read("edso/edso.deb"), "first package");
  }));

test("a preparation that fails starts no installation, says so on the card, and can be repeated", () =>
  withCard(async ({ prepare, path, read, remove, files }) => {
    mkdirSync(join(path, "edso/edso.deb.new/in-the-way"), { recursive: true });
    assert.match(await refusalOf(prepare), /^CARD_NOT_WRITTEN/);
    assert.match(read("status.txt"), "did not finish");
    assert.not.ok(files().some(([name]) => name === "vendor-data"));
    remove("edso/edso.deb.new");
    await prepare();
    assert.match(read("status.txt"), /^The card is prepared/);
  }));

const started = ({ edit }) => edit("cmdline.txt", " resize", "");
const REFUSED = {
  "a USB stick": [({ remove }) => remove("config.txt"), /^CARD_UNSUITABLE.*not the boot partition/],
  "another system": [
    (card) => [started(card), card.remove("issue.txt")],
    /^CARD_UNSUITABLE.*not hold Raspberry Pi OS/,
  ],
  "the 32-bit system": [({ write }) => write("kernel7.img", ""), /^CARD_UNSUITABLE.*32-bit/],
  "the legacy system": [
    ({ edit, remove }) => [edit("cmdline.txt", "resize", "init=/usr/lib/firstboot"), remove("meta-data")],
    /^CARD_UNSUITABLE.*legacy/,
  ],
  "the settings of Imager 1": [({ write }) => write("firstrun.sh", ""), /^CARD_UNSUITABLE.*Imager 1/],
  "settings for rpi-preseed": [({ write }) => write("rpi-preseed.toml", ""), /^CARD_UNSUITABLE.*cloud-init/],
  "no customisation": [
    ({ write }) => write("user-data", "#cloud-config\n"),
    /^CARD_UNSUITABLE.*no host name/,
  ],
  "no user": [({ edit }) => edit("user-data", /^user:\n( .*\n)+/m, ""), /^CARD_UNSUITABLE.*no user/],
  "markup as its name": [({ edit }) => edit("user-data", "oak-1", "<b>oak"), /^CARD_UNSUITABLE.*invalid/],
  "damaged settings": [({ edit }) => edit("user-data", "oak-1", "[oak"), /^CARD_UNSUITABLE.*damaged/],
  "the installer's own vendor-data": [
    ({ write }) => write("vendor-data", "#cloud-config\n"),
    /^CARD_UNSUITABLE.*of its own/,
  ],
  "a system that has run": [started, /^CARD_IN_USE.*may hold a gateway/],
  "a gateway": [(card) => [started(card), card.write("status.html", "")], /^CARD_IN_USE.*already holds/],
  "a gateway and its former settings": [
    async (card) => [await card.prepare(), card.write("status.html", "")],
    /^CARD_IN_USE/,
  ],
  "a gateway with another system": [
    (card) => [started(card), card.remove("issue.txt"), card.write("edso.toml", "")],
    /^CARD_IN_USE.*already holds/,
  ],
  "no space": [({ deb }) => Object.assign(deb, { bytes: 2 ** 52 }), /^CARD_NOT_WRITTEN.*too full/],
  "no overlay for its HAT": [({ remove }) => remove("overlays/uart0.dtbo"), /^CARD_BOARD.*uart0\.dtbo/],
  "a console on the HAT's port": [
    ({ path }) => appendFileSync(join(path, "user-data"), "rpi:\n  interfaces:\n    serial: true\n"),
    /^CARD_BOARD.*console/,
  ],
};

for (const [name, [change, expected]] of Object.entries(REFUSED))
  test(`a drive with ${name} is refused with the cause, and stays as it is`, () =>
    withCard(async (card) => {
      await change(card);
      const before = card.files();
      assert.match(await refusalOf(() => card.prepare("rs485-can-hat")), expected);
      assert.equal(card.files(), before);
    }));

test("two HATs on one port are refused", () =>
  withCard(async ({ prepare }) =>
    assert.match(await refusalOf(() => prepare("rs485-can-hat", "rs422-rs485-hat")), /^CARD_BOARD.*both use/),
  ));

const WIFI = {
  pem: selfSigned("oak-1"),
  wifiNames: [],
  hotspot: { name: "edso-oak-1", password: "abcd-efgh-jkmn" },
};

test("the label names Imager's Wi-Fi network as text, and has a password that no other card has", () =>
  withCard(async (first) =>
    withCard(async (second) => {
      const points = '{ "<b>Elm & Oak": { password: "a made-up phrase" }, "2024": {} }';
      first.write("network-config", `network:\n  wifis:\n    wlan0:\n      access-points: ${points}\n`);
      const card = await first.prepare();
      const { password } = card.hotspot;
      await keepLabel(first.folder, card, 0);

      const page = readFileSync(join(first.folder, "labels.html"), "utf8");
      assert.match(page, 'Wi-Fi "2024" or "&lt;b>Elm &amp; Oak"');
      assert.match(page, `<b>edso-oak-1</b> with the password <b>${password}</b>`);
      assert.match(labelText(card), 'Network      Wi-Fi "2024" or "<b>Elm & Oak"');
      assert.not.match(page + labelText(card), "made-up phrase");
      assert.match(password, /^[a-z]{4}-[a-z]{4}-[a-z]{4}$/);
      assert.is.not((await second.prepare()).hotspot.password, password);
    }),
  ));

test("the label has the fingerprint of the card's certificate, which changes only if it is damaged", () =>
  withCard(async ({ prepare, edit, read, folder }) => {
    const fingerprint = () => {
      const der = atob(
        /CERTIFICATE-+([^-]+)/.exec(atob(/certificate=(.*)/.exec(read("edso/settings"))[1]))[1],
      );
      return createHash("sha256").update(der, "latin1").digest("hex").toUpperCase().match(/../g).join(" ");
    };
    const card = await prepare();
    const first = fingerprint();
    await keepLabel(folder, card, 0);
    for (const label of [labelText(card), readFileSync(join(folder, "labels.html"), "utf8")])
      assert.match(label, first);

    await prepare();
    assert.is(fingerprint(), first);
    edit("edso/settings", /.{200}(?=\nsupport=)/, "");
    assert.match(labelText(await prepare()), fingerprint());
    assert.is.not(fingerprint(), first);
  }));

test("the page has each label once, and a name that Imager has remembered is reported", () =>
  withCard(async ({ folder }) => {
    const labels = [
      ["oak-1", "AAAA-1111"],
      ["oak-1", "AAAA-1111"],
      ["big-oak-1", "BBBB-2222"],
      ["oak-1", "CCCC-3333"],
    ];
    const taken = [];
    for (const [hostName, code] of labels)
      taken.push(await keepLabel(folder, { ...WIFI, hostName, code }, 0));
    assert.equal(taken, [false, false, false, true]);
    const path = join(folder, "labels.html");
    assert.equal(readFileSync(path, "utf8").match(/[A-C]{4}-\d{4}/g), [
      "AAAA-1111",
      "BBBB-2222",
      "CCCC-3333",
    ]);
    // The wizard signs in with the fragment of this link.
    assert.match(readFileSync(path, "utf8"), renderSVG("http://oak-1.local/#code=AAAA-1111", { border: 4 }));
    assert.is(statSync(path).mode & 0o077, 0);
  }));

test("a page of labels or a record of builds that is far too large is refused unread", () =>
  withCard(async ({ folder }) => {
    for (const name of ["labels.html", "builds.json"]) {
      writeFileSync(join(folder, name), "");
      truncateSync(join(folder, name), 40 * 2 ** 20);
    }
    const label = { ...WIFI, hostName: "oak-1", code: "AAAA-1111" };
    assert.match(
      await refusalOf(() => keepLabel(folder, label, 0)),
      /^CARD_NOT_WRITTEN: .* at most \d+ bytes$/,
    );
    assert.match(await refusalOf(() => readRecord(folder)), /^INSTALLER_FOLDER: .* at most \d+ bytes$/);
  }));

test("the command prints the label, and refuses a board that is unknown or that npm has kept", () =>
  withCard(async ({ path, folder, read }) => {
    const card = (words, env = {}) =>
      spawnSync(
        process.execPath,
        ["--import", "tsx", "deploy/card/main.ts", path, "--folder", folder, ...words],
        {
          env: { ...process.env, ...env },
          encoding: "utf8",
        },
      );
    assert.match(card(["--board", "rs485"]).stderr, /no board "rs485"; choose from rs485-can-hat/);
    assert.match(card([], { npm_config_board: "rs485-can-hat" }).stderr, "npm did not pass --board on");
    const [, code] = /^Address +http:..oak-1.local.\nSetup code +(\S+)$/m.exec(card([]).stdout) ?? [];
    assert.match(read("edso/settings"), `code=${code}\n`);

    // The card keeps its support key, and an earlier card keeps the name too.
    const list = join(folder, "support-ids.txt");
    const pem = atob(/^support=(.*)/m.exec(read("edso/settings"))[1]);
    const id = createPublicKey(pem).export({ type: "spki", format: "der" }).subarray(-32).toString("hex");
    const both = `oak-1 ${"5a".repeat(32)}\noak-1 ${id}\n`;
    assert.is(readFileSync(list, "utf8"), `oak-1 ${id}\n`);
    writeFileSync(list, both.replaceAll("\n", "\r\n"));
    card([]);
    assert.is(readFileSync(list, "utf8"), both);

    writeFileSync(list, `${both}oak-2\n`);
    assert.match(card([]).stderr, /^CARD_NOT_WRITTEN: .*line 3 of/s);
  }));

test.run();
