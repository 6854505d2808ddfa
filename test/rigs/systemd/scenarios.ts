/** What the owner does in the browser, and what must follow from it under systemd. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { eventually } from "../../support/base/until.ts";
import { MAIL_LOGIN, withMailServer } from "../../support/network/mailServer.ts";
import { PASSWORD } from "../../support/web/accessWorld.ts";
import type { Notes } from "../emulated/notes.ts";
import { PUBLIC_HOST } from "../publicHost.ts";
import { FILES, type Gateway, LATER_VERSION } from "./gateway.ts";

export const SCENARIOS: Readonly<Record<string, (gateway: Gateway, notes: Notes) => Promise<void>>> = {
  settings,
  restore,
  update,
  site,
};

/** This replaces the street's gateway, so it comes last. */
async function site(gateway: Gateway, notes: Notes): Promise<void> {
  await notes.test("a site's agent writes its summaries in a child process, within its sandbox", async () => {
    await gateway.install();
    await gateway.sh(`systemctl stop edso.path edso-page.socket edso-page
      find /var/lib/edso -mindepth 1 -delete
      cd / && runuser -u edso -- edso site demo --points 2 --days 3 --no-live --data /var/lib/edso
      rm -r /var/lib/edso/accounts/sheets
      systemctl start edso`);
    const logged = () => gateway.sh("journalctl --unit edso --output cat | grep summaries || true");
    await eventually("the job has ended", async () => (await logged()) !== "", {
      limitMs: 180_000,
      everyMs: 2_000,
    });
    assert.match(await logged(), /summaries\.updated.*days"?[:=][1-9]/);
  });
}

async function settings(gateway: Gateway, notes: Notes): Promise<void> {
  await notes.test("a server on the internet is tested and used, but the web UI itself cannot reach it", () =>
    notify(gateway),
  );
  await notes.test("a mail server gets the test message", () =>
    withMailServer(async ({ port, received }) => {
      // The web UI opens the accounts of a street without a treasurer only on a gateway that has some.
      await gateway.sh("runuser -u edso -- touch /var/lib/edso/bill.yaml");
      const phone = await gateway.open("#/accounts/settings/mail");
      await phone.does(
        ["Sender’s address", "bills@example.org"],
        ["Server", "127.0.0.1"],
        ["Port", `${port}`],
      );
      await phone.does(["User name", MAIL_LOGIN.user], ["Password of the mailbox", MAIL_LOGIN.password]);
      await phone.does(["Your password", PASSWORD], "Save", "Send a test e-mail");
      await phone.sees("has accepted a test e-mail");
      assert.is(received.length, 1);
    }),
  );
  await notes.test(
    "the agent takes a change over without systemd, and undoes one that it cannot start with",
    async () => {
      const processId = () => gateway.sh("systemctl show --value --property MainPID edso");
      const before = await processId();
      const phone = await gateway.open("#/settings/evcc");
      await phone.does(["Address of evcc", "127.0.0.1:7070"], "Save");
      await phone.sees("The settings are saved.");
      assert.match(
        await gateway.sh("edso config set listen /ip4/127.0.0.1/tcp/80 2>&1 || true"),
        "SETTINGS_UNDONE",
      );
      await phone.sees("The last change was undone");
      await gateway.settles();
      assert.is(await processId(), before);
      await phone.press("Turn off");
      await phone.sees("It is turned off.");
    },
  );
  await notes.test("the package serves its manual", async () => {
    const phone = await gateway.open("manual");
    await phone.press("Troubleshoot a gateway");
    await phone.sees("First checks");
  });
  await notes.test("the support report is downloaded", async () => {
    const phone = await gateway.open("#/settings/report");
    await phone.does("Create report", "Download");
    assert.match(readFileSync(await phone.saveDownload(gateway.work), "utf8"), '"voters.total": 1');
  });
}

async function notify(gateway: Gateway): Promise<void> {
  let messages = 0;
  const server = createServer((_, response) => response.end(`${++messages}`)).listen(0, PUBLIC_HOST);
  await once(server, "listening");
  const url = `http://${PUBLIC_HOST}:${(server.address() as AddressInfo).port}/topic`;
  try {
    const phone = await gateway.open("#/settings/notifications");
    await phone.does(["Address", url], "Test");
    await phone.sees("accepted a test message");
    await phone.press("Save");
    await eventually("the agent's first message", async () => messages === 2, { limitMs: 60_000 });
    const request = `fetch("${url}", { signal: AbortSignal.timeout(3000) }).then(() => "reached", ({ name }) => name).then(console.log)`;
    const join = "echo $$ >/sys/fs/cgroup/system.slice/edso-page.service/cgroup.procs";
    assert.is(await gateway.sh(`${join}; /usr/lib/edso/bin/node --eval '${request}'`), "TimeoutError");
  } finally {
    server.close();
  }
}

async function restore(gateway: Gateway, notes: Notes): Promise<void> {
  const backup = await notes.test("a backup is downloaded while the agent runs", async () => {
    const phone = await gateway.open("#/backup");
    await phone.does(["Your password", PASSWORD], "Make a backup", "Download the backup");
    const file = await phone.saveDownload(gateway.work);
    return {
      file,
      code: await phone.evaluate("document.querySelector('.backup-code').textContent"),
      ...(await gateway.json("status")),
    };
  });
  if (backup === null) return;
  await notes.test(
    "an empty system becomes the same gateway, which settles again, also after a boot",
    async () => {
      await gateway.install();
      const phone = await gateway.open(`#${(await gateway.json("street code")).code}`);
      await phone.does(
        "Restore a backup",
        ["Backup file", { file: backup.file }],
        ["Backup code", backup.code],
      );
      await phone.does("Open the backup", "The old gateway is switched off", "Restore this gateway");
      await phone.sees("The gateway is restored");
      await phone.does("No other home has ever joined this street", "Continue alone");
      await gateway.settles();
      assert.is((await gateway.json("status")).address, backup.address);
      await gateway.container.kill();
      await gateway.container.boot();
      await gateway.settles();
      await gateway.setPassword();
    },
  );
}

async function update(gateway: Gateway, notes: Notes): Promise<void> {
  const phone = await gateway.open("#/updates");
  await notes.test("a file that is no update is refused, and the gateway reports no fault", async () => {
    await phone.does(["Update file", { file: join(gateway.work, FILES.deb) }], "Install this file");
    await phone.sees("This is not an update file");
    assert.not.match(JSON.stringify(await gateway.json("status")), "UPDATE_");
  });
  await notes.test("a signed file is installed, although a second update is started meanwhile", async () => {
    await phone.does(["Update file", { file: join(gateway.work, FILES.update) }], "Install this file");
    await eventually("the trial", () => gateway.sh("test -e /run/edso-update/on-trial").then(() => true));
    assert.match(await gateway.sh("edso update /root/edso.deb 2>&1 || true"), "UPDATE_BUSY");
    await eventually("the end", () => gateway.sh("test ! -e /run/edso-update-request").then(() => true));
    await phone.sees(`Version ${LATER_VERSION} was installed`);
    assert.match(await gateway.sh("dpkg-query --show edso"), LATER_VERSION);
    await gateway.settles();
  });
}
