/** The package takes what lies in systemd/ and firmware-config/, by folder. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { settingsOf, systemFiles, unitsOf } from "../../../deploy/deb/systemFiles.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const INSTALL = "[Install]\nWantedBy=multi-user.target\n";
const FILES: Readonly<Record<string, string>> = {
  "systemd/edso.service": `[Service]\nType=notify\n${INSTALL}`,
  "systemd/edso-access.service": `[Service]\nType=oneshot\n${INSTALL}`,
  "systemd/edso-page.service": `[Service]\nType=exec\n${INSTALL}`,
  "systemd/edso-return.service": `[Service]\nType=oneshot\n${INSTALL}`,
  "systemd/README.md": "",
  "systemd/sysusers.d/edso.conf": "",
  "firmware-config/system/usr/lib/udev/rules.d/70-edso-serial.rules": "",
  "firmware-config/settings/systemd/system.conf.d/30-edso-watchdog.conf": "",
  "firmware-config/boot/config.txt": "",
};

const test = suite("files of the system");

test("are installed at their paths, with the Raspberry Pi's settings where they have no effect yet", () =>
  withTemporaryDirectory(async (root) => {
    assert.equal(systemFiles(root), []);
    for (const [path, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    assert.equal(
      systemFiles(root).map(({ to }) => to),
      [
        "usr/lib/systemd/system/edso-access.service",
        "usr/lib/systemd/system/edso-page.service",
        "usr/lib/systemd/system/edso-return.service",
        "usr/lib/systemd/system/edso.service",
        "usr/lib/sysusers.d/edso.conf",
        "usr/lib/udev/rules.d/70-edso-serial.rules",
        "usr/share/edso/raspberry-pi/systemd/system.conf.d/30-edso-watchdog.conf",
      ],
    );
    assert.equal(settingsOf(root), ["systemd/system.conf.d/30-edso-watchdog.conf"]);
    assert.equal(unitsOf(root), {
      all: ["edso-access.service", "edso-page.service", "edso-return.service", "edso.service"],
      enabled: ["edso-return.service", "edso.service"],
      started: ["edso.service"],
      web: ["edso-page.service"],
    });
  }));

test.run();
