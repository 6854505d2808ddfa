/** What the operator does on the server, by set-up.md. */
import { appendFileSync, copyFileSync } from "node:fs";
import * as assert from "uvu/assert";
import { guideBlock } from "../../support/guides/guideCommands.ts";
import type { Notes } from "../emulated/notes.ts";
import type { Container } from "../systemd/container.ts";
import { follow, type, withPackage } from "./guides.ts";
import { FILES, type Network } from "./network.ts";

export const LATER_VERSION = "99.0.0";
/** The parties share the computer `office`, which has only the package `edso-region`. */
export type Region = { readonly server: Container; readonly office: Container };

const SET_UP = "docs/guides/region/set-up.md";
const DATA = "/var/lib/edso-region";
const BACKUPS = "/var/backups/edso-region";
const CREATE_DATABASE = `cd /tmp
sudo -u postgres psql --quiet --command "create user edso password 'only-for-this-rig'"
sudo -u postgres createdb --owner=edso --template=template0 --encoding=UTF8 edso
echo postgresql://edso:only-for-this-rig@localhost/edso >/etc/edso-region/url.txt`;

export async function setUpRegion(network: Network): Promise<Region> {
  const [server, office] = await Promise.all([
    network.add("server", FILES.serverSystem, [FILES.region, FILES.laterRegion, FILES.gateway]),
    network.add("office", FILES.serverSystem, [FILES.region]),
  ]);
  await office.sh("systemctl stop 'postgresql*'");
  await Promise.all(
    [server, office].map((one) => follow(one, "set-up", "apt install", withPackage(FILES.region))),
  );
  for (const words of ["region init", "openssl req"]) await follow(server, "set-up", words);
  await start(server);
  await follow(server, "set-up", "login add");
  for (const file of ["region-ca.pem", "grid-office.token", "authority.token", "north-power.token"])
    copyFileSync(server.path(`root/${file}`), office.path(`root/${file}`));
  appendFileSync(
    office.path("root/.profile"),
    `${/^export .*$/m.exec(guideBlock(SET_UP, "export "))?.[0]}\n`,
  );
  for (const words of ["supplier-key", "publish-keys"]) await follow(office, "set-up", words);
  return { server, office };
}

/** Leaves the service running on PostgreSQL. */
export async function maintain({ server }: Region, notes: Notes): Promise<void> {
  const update = (words: string) => follow(server, "set-up", words);
  await notes.test("the unit runs on PGlite, reloads its certificate, and returns after a boot", async () => {
    await server.sh("systemctl reload edso-region");
    await server.kill();
    await server.boot();
    await isReady(server, "pglite");
  });
  await notes.test(
    "an upgrade saves the region and restarts the service, and the backup can be restored",
    async () => {
      await follow(server, "set-up#update", "apt install", withPackage(FILES.laterRegion));
      assert.match(await newest(server, "region.started"), LATER_VERSION);
      await update("systemctl stop");
      await follow(server, "set-up", "database.old", (block) => block.replace("monday", "before-upgrade"));
      await update("systemctl start");
      await isReady(server, "pglite");
    },
  );
  await notes.test(
    "`edso region` works while the gateway's package is installed, and after its purge",
    async () => {
      await type(server, `apt install --yes ./${FILES.gateway}`);
      assert.match(await server.sh("edso --help"), "status");
      assert.match(await update("login list"), "north-power");
      await server.sh("apt purge --yes edso");
      assert.match(await update("login list"), "north-power");
    },
  );
  await notes.test(
    "a purge stops the service and keeps the region, which a new installation serves",
    async () => {
      await server.sh("apt purge --yes edso-region");
      await server.sh(
        `! systemctl is-active edso-region && test -d ${DATA}/database -a -s ${BACKUPS}/before-upgrade.backup`,
      );
      await follow(server, "set-up", "apt install", withPackage(FILES.laterRegion));
      await start(server);
    },
  );
  await notes.test("the region moves to PostgreSQL, and the unit runs on it", async () => {
    await type(server, CREATE_DATABASE);
    for (const words of ["systemctl stop", "move.backup", "systemctl start"]) await update(words);
    await isReady(server, "postgresql");
  });
}

async function start(server: Container): Promise<void> {
  appendFileSync(server.path("etc/edso-region/service.env"), `${guideBlock(SET_UP, "EDSO_REGION_LISTEN")}\n`);
  await follow(server, "set-up", "systemctl enable");
  await isReady(server, "pglite");
}

async function isReady(server: Container, engine: string): Promise<void> {
  assert.is(await follow(server, "set-up", "health/ready"), '{"status":"ready"}');
  assert.match(await newest(server, "region.ready"), engine);
}

/** Returns the last line of the unit's log with this event. */
function newest(server: Container, event: string): Promise<string> {
  return server.sh(
    `journalctl --sync; journalctl --unit edso-region --output cat | grep -F '${event}"' | tail -n 1`,
  );
}
