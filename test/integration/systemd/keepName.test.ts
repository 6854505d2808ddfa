/** The script behind edso-name.timer and what status.txt then says, with real Avahi daemons that compete for a name. */
import { mkdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { gatewayFacts } from "../../../deploy/bootPartition/gatewayFacts.ts";
import { statusText } from "../../../deploy/bootPartition/statusText.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventually } from "../../support/base/until.ts";
import { AVAHI, type AvahiHost, avahiLanLack, withAvahiLan } from "../../support/network/avahiLan.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const SCRIPT = fileURLToPath(new URL("../../../systemd/bin/keep-name", import.meta.url));

/** Gives a host the files of a prepared card with this name on its label. */
function asGateway(host: AvahiHost, root: string, label: string) {
  for (const folder of ["etc/avahi", "run/edso-name", "var/lib/edso-card"])
    mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, "etc/passwd"), "");
  writeFileSync(join(root, "var/lib/edso-card/name"), `${label}\n`);
  const keep = () => host.run(SCRIPT, root);
  return {
    keep,
    // The timer repeats the script, because a name that has just become free can still be in Avahi's cache.
    keepUntil: (name: string) =>
      eventually(`the gateway is ${name}`, () => keep().then(async () => (await host.name()) === name)),
    status: async () => {
      writeFileSync(join(root, "etc/hostname"), await host.run("hostname"));
      const facts = await gatewayFacts(root, { addresses: [host.address], problems: [] });
      return statusText({ applied: [], refusals: [] }, facts);
    },
  };
}

const test = suite("the gateway's .local name");
const lack = avahiLanLack();

if (lack !== null) leaveOut("the gateway's .local name", lack);
else {
  test("a gateway that has lost its name reports that, frees its neighbour's name, and takes its own back", () =>
    withTemporaryDirectory((folder) =>
      withAvahiLan(async (start) => {
        // Avahi decides which of the two loses.
        const twins = [await start("oak-1"), await start("oak-1")];
        await eventually("one is renamed", async () => (await twins[0].name()) !== (await twins[1].name()));
        const [loser, winner] = (await twins[0].name()) === "oak-2" ? twins : twins.reverse();
        assert.equal([await loser.name(), await winner.name()], ["oak-2", "oak-1"]);
        const gateway = asGateway(loser, join(folder, "gateway"), "oak-1");

        await gateway.keep();
        assert.equal([await loser.name(), await winner.name()], ["oak-1-renamed", "oak-1"]);
        const status = await gateway.status();
        assert.match(status, /^One problem/);
        assert.match(status, `${loser.address}, oak-1-renamed.local\r\n`);
        assert.match(status, `the device at ${winner.address} has that name`);

        const record = () => statSync(join(folder, "gateway/run/edso-name/names")).ino;
        const before = record();
        assert.equal([await gateway.keep(), record()], ["", before], "a second run changes nothing");

        const neighbour = await start("oak-2");
        assert.is(await neighbour.name(), "oak-2");

        await winner.stopAvahi();
        await gateway.keepUntil("oak-1");
        assert.match(await gateway.status(), /^Everything is OK.*, oak-1\.local\r\n/s);
        await eventually("the neighbour finds the gateway under its name", async () =>
          (await neighbour.ask("ResolveHostName", "iisiu", "-1", "-1", "oak-1.local", "0", "0")).includes(
            loser.address,
          ),
        );
      }),
    ));

  test("a host name that is not the label's is reported until its remedy is applied, and so is a stopped Avahi", () =>
    withTemporaryDirectory((root) =>
      withAvahiLan(async (start) => {
        const host = await start("raspberrypi");
        const gateway = asGateway(host, root, "12");
        await gateway.keep();
        assert.match(await gateway.status(), /^One problem.*12\.local.*is raspberrypi.*set-hostname 12`/s);

        await host.run("hostname", "12");
        await gateway.keep();
        assert.is(await host.name(), "12");
        assert.match(await gateway.status(), /^Everything is OK.*, 12\.local\r\n/s);

        writeFileSync(
          join(root, "etc/avahi/avahi-daemon.conf"),
          "[server]\n#host-name=foo\nhost-name=Cellar\n",
        );
        await host.run("busctl", "call", ...AVAHI, "SetHostName", "s", "Cellar");
        assert.equal([await gateway.keep(), await host.name()], ["", "Cellar"], "a configured name stays");

        await host.stopAvahi();
        await gateway.keep();
        assert.match(await gateway.status(), /^One problem.*Address +[\d.]+\r\n.*Avahi.*does not respond/s);
      }),
    ));
}

test.run();
