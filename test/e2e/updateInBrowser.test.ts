/**
 * Updates from Chromium, with the real updater and dpkg in a copy of this machine's system. The test starts the updater
 * for each connection, as systemd does; the rig `systemd` uses the units themselves.
 */
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { socketUpdater } from "../../agent/adapters/systemd/socketUpdater.ts";
import { listAudit } from "../../agent/app/access/audit.ts";
import { RequestedUpdates } from "../../agent/app/update/requestedUpdates.ts";
import { bundleOf } from "../integration/deploy/smallPackage.ts";
import { OLD, privateKey, UPDATER, UpdateWorld } from "../integration/deploy/updateWorld.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { householdIn, OWN_CODE, withPage } from "../support/web/pageWorld.ts";

const world = await UpdateWorld.start();
if (typeof world === "string") leaveOut("updates in the browser", world);
else declare(world);
test.run();

function declare(world: UpdateWorld): void {
  const { system } = world;
  const environment: string[] = [];
  const activator = createServer({ pauseOnConnect: true }, (socket) => {
    system.spawnWith([socket, socket, "ignore"], ["env", ...environment, ...UPDATER, "--requested"]);
    socket.destroy();
  });
  const updater = socketUpdater(system.path("/"));
  test.before(async () => {
    await world.install();
    await once(activator.listen(system.path("/run/edso-update.sock")), "listening");
  });
  test.after(async () => {
    activator.close();
    await world.stop();
  });

  test("a request cannot name a path, and needs a configured URL to use one", async () => {
    await world.put("/root/newer", await bundleOf(await world.build("0.1.1", "sound"), world.keys[0]));
    for (const source of ["/root/newer", "file:///root/newer", "configured", "x".repeat(100_000)]) {
      const connection = updater.open(source);
      connection.end();
      assert.is((await connection.outcome).code, "UPDATE_USAGE");
    }
    await world.checkFiles(OLD);
  });

  test("the pieces of two browsers are not mixed, and a gateway without the updater says so", async () => {
    const updates = new RequestedUpdates(updater, OLD);
    const piece = (id: string, offset: number, isLast = false, to = updates) =>
      to.take({ id, offset, isLast, bytes: Uint8Array.of(101) }).catch(({ code }) => code);
    const codes = [await piece("a", 0), await piece("b", 0), await piece("b", 1), await piece("a", 2)];
    assert.equal(codes, [undefined, "UPDATE_BUSY", "UPDATE_ENDED", "UPDATE_ENDED"]);
    await piece("a", 1, true);
    while ((await updates.view()).step !== null) await new Promise((resolve) => setTimeout(resolve, 50));
    const without = new RequestedUpdates(socketUpdater(system.path("/root")), OLD);
    assert.is(await piece("a", 0, true, without), "UPDATE_NO_PACKAGE");
  });

  if (hasPrograms("updates in the browser", "chromium"))
    test("the owner installs a file and the newest release, but nothing that another key has signed", () =>
      withTemporaryDirectory(async (directory) => {
        const deb = await world.build("0.2.0", "sound");
        const signed = join(directory, "signed");
        const foreign = join(directory, "foreign");
        await writeFile(signed, await bundleOf(deb, world.keys[0]));
        // The updater refuses this file at its first piece, while the browser has several more to send.
        await writeFile(foreign, Buffer.concat([await bundleOf(deb, privateKey()), Buffer.alloc(2_000_000)]));
        const newest = await bundleOf(await world.build("0.3.0", "sound"), world.keys[1]);
        const server = createHttpServer((_, response) => response.end(newest)).listen(0, "127.0.0.1");
        await once(server, "listening");
        environment.push(`EDSO_UPDATE_URL=http://127.0.0.1:${(server.address() as AddressInfo).port}/secret`);
        await world.put("/etc/edso/update.conf", environment.join());
        await system.run("rm", "/run/edso-update/result.json");
        const household = householdIn(directory, { isInStreet: () => true });
        const browser = await Chromium.start();
        await withPage(
          { directory, household, updates: new RequestedUpdates(updater, OLD) },
          async ({ url }) => {
            const phone = await browser.open(`${url}/#/updates`, PHONE);
            await phone.does(["Setup code", OWN_CODE], "Sign in");
            await phone.does(["Update file", { file: foreign }], "Install this file");
            await phone.sees("not signed by a key that your installer has enrolled");
            assert.equal(await pageFlaws(phone), []);
            assert.not.match(await phone.evaluate("document.body.innerHTML"), "secret");
            assert.is(await updater.last(), null, "a wrong file is no fault of the gateway");
            await world.checkFiles(OLD);

            await phone.does(["Update file", { file: signed }], "Install this file");
            await phone.sees("Version 0.2.0 was installed");
            await phone.press("Install the newest version");
            await phone.sees("Version 0.3.0 was installed");
            await world.checkFiles("0.3.0");
            await phone.press("Install the newest version");
            await phone.sees("Version 0.3.0 is already installed");
            const requests = (await listAudit(directory)).filter(
              ({ action }) => action === "update-requested",
            );
            assert.is(requests.length, 4);

            const undone = { at: "2027-01-04T12:00:00Z", what: "An update was undone." };
            await world.put("/run/edso-update/system-undone.json", JSON.stringify(undone));
            await phone.sees("An update of the operating system was undone");
            assert.equal(await pageFlaws(phone), []);
          },
        ).finally(() => Promise.all([browser.close(), server.close()]));
      }));
}
