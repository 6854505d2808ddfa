/** A gateway that may not be taken over is refused before anything is changed. */
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { join, relative, resolve } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DeployError } from "../../../deploy/deployError.ts";
import { takeOver } from "../../../deploy/takeOver/takeOver.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const CONFIG = `name: dep1
dataDirectory: .
genesisFile: genesis.cbor
lines:
  - port: /dev/ttyUSB0
    meters:
      - { role: consumption, definition: eastron-sdm630, unitId: 2, serial: "7" }
`;
const UID = 4711;
const GID = 4712;

type Places = { readonly folder: string; readonly root: string; readonly state: string };

const test = suite("take-over");

async function withGateway(use: (places: Places) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (directory) => {
    const folder = join(directory, "dep1");
    const root = join(directory, "my card");
    const state = join(root, "var/lib/edso");
    for (const made of [join(folder, "keys"), join(root, "etc"), state]) mkdirSync(made, { recursive: true });
    writeFileSync(join(folder, "edso.yaml"), CONFIG);
    for (const name of ["ledger.key", "records.key", "transport.key"])
      writeFileSync(join(folder, "keys", name), "key", { mode: 0o600 });
    writeFileSync(join(root, "etc/passwd"), `root:x:0:0::/:/bin/sh\nedso:x:${UID}:${GID}::/:/bin/false\n`);
    await use({ folder, root, state });
  });
}

/** Returns the code of the refusal, and checks that the gateway has not moved. */
async function refusalOf({ folder, root }: Places): Promise<string> {
  const code = await takeOver(folder, root).then(
    () => "none",
    (error: unknown) => (error instanceof DeployError ? error.code : String(error)),
  );
  assert.not.ok(existsSync(join(root, "var/lib/edso/keys")));
  return code;
}

/** Runs a mount command and then the take-over in their own mount namespace, and returns what they print to stderr. */
function errorsAfter(mount: string, folder: string, root: string): string {
  const script = `${mount} && "$0" --import tsx deploy/takeOver/main.ts --root "$2" "$1"`;
  return String(spawnSync("unshare", ["--mount", "sh", "-c", script, process.execPath, folder, root]).stderr);
}

/** Returns in the turn in which a take-over creates the path, or when the take-over has ended. */
async function untilCreated(path: string, run: Promise<unknown>): Promise<void> {
  let hasEnded = false;
  while (!hasEnded && !existsSync(path))
    hasEnded = await Promise.race([run.then(() => true), nextTurn(false)]);
}

if (process.getuid?.() !== 0) leaveOut("taking a gateway over", "only root can give files to another user");
else {
  test("gives everything to the service, and leaves no second copy of the keys", () =>
    withGateway(async ({ folder, root, state }) => {
      assert.is((await takeOver(folder, root)).name, "dep1");
      const key = join(state, "keys/ledger.key");
      assert.is(readFileSync(key, "utf8"), "key");
      const { uid, gid, mode } = statSync(key);
      assert.equal([uid, gid, mode & 0o777], [UID, GID, 0o600]);
      const config = statSync(join(root, "etc/edso/edso.yaml"));
      assert.equal([config.uid, config.gid, config.mode & 0o777], [0, GID, 0o640]);
      assert.equal(readdirSync(folder), ["edso.yaml"]);
    }));

  test("goes on after a power cut that left the configuration and half a copy", () =>
    withGateway(async (places) => {
      mkdirSync(`${places.state}.taking-over/keys`, { recursive: true });
      mkdirSync(join(places.root, "etc/edso"));
      const written = CONFIG.replace(": .", ': "/var/lib/edso"')
        .replace(": genesis", ': "/var/lib/edso/genesis')
        .replace(".cbor", '.cbor"')
        .replace("/dev/ttyUSB0", '"/dev/ttyUSB0"');
      writeFileSync(join(places.root, "etc/edso/edso.yaml"), written);
      assert.is((await takeOver(places.folder, places.root)).name, "dep1");
    }));

  test("replaces the setup code of a wizard that nobody has used", () =>
    withGateway(async ({ folder, root, state }) => {
      writeFileSync(join(state, "claim-code"), "K7QM-2X9F\n");
      mkdirSync(join(state, "owner"));
      await takeOver(folder, root);
      assert.equal(readdirSync(state), ["keys"]);
    }));

  test("copies the files of a folder and of a genesis that are links", () =>
    withGateway(async ({ folder, root, state }) => {
      writeFileSync(`${folder}.cbor`, "genesis");
      symlinkSync(`${folder}.cbor`, `${folder}-genesis`);
      writeFileSync(join(folder, "edso.yaml"), CONFIG.replace("genesis.cbor", `${folder}-genesis`));
      symlinkSync(folder, `${folder}-link`);
      await takeOver(`${folder}-link`, root);
      assert.is(readFileSync(join(state, "keys/ledger.key"), "utf8"), "key");
      const copied = readdirSync(state, { withFileTypes: true });
      assert.equal(
        copied.map((entry) => entry.isSymbolicLink()),
        [false, false],
      );
      assert.equal([statSync(folder).uid, readdirSync(folder)], [0, ["edso.yaml"]]);
    }));

  for (const name of ["keys", "keys/ledger.key"])
    test(`refuses ${name} as a link, because the key would stay behind`, () =>
      withGateway(async (places) => {
        const elsewhere = join(places.folder, "../elsewhere");
        renameSync(join(places.folder, name), elsewhere);
        symlinkSync(elsewhere, join(places.folder, name));
        assert.is(await refusalOf(places), "TAKE_OVER_FILE");
        assert.ok(existsSync(join(places.folder, "keys/ledger.key")));
      }));

  for (const [where, targetOf] of [
    ["on another disk", (folder: string) => join(folder, "../disk")],
    ["in the old folder", (folder: string) => join(folder, "ledger-2026")],
    ["beside the old folder", () => "../disk"],
  ] as const)
    test(`gives the service its own copy of a linked ledger ${where}`, () =>
      withGateway(async ({ folder, root, state }) => {
        const target = resolve(folder, targetOf(folder));
        mkdirSync(target);
        writeFileSync(join(target, "blocks"), "blocks");
        symlinkSync(targetOf(folder), join(folder, "ledger"));
        await takeOver(folder, root);
        assert.is(statSync(join(target, "blocks")).uid, 0);
        rmSync(target, { recursive: true });
        assert.is(readFileSync(join(state, "ledger/blocks"), "utf8"), "blocks");
        assert.is(statSync(join(state, "ledger/blocks")).uid, UID);
      }));

  test("keeps links to a device, to nothing and to their own folder as they are", () =>
    withGateway(async ({ folder, root, state }) => {
      const links = { port: "/dev/null", gone: "nothing", loop: "loop", here: ".", above: ".." };
      for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, name));
      await takeOver(folder, root);
      for (const [name, target] of Object.entries(links)) assert.is(readlinkSync(join(state, name)), target);
    }));

  test("copies two folders that link to each other only once", () =>
    withGateway(async ({ folder, root, state }) => {
      const disk = join(folder, "../disk");
      mkdirSync(disk);
      symlinkSync(disk, join(folder, "ledger"));
      symlinkSync(folder, join(disk, "gateway"));
      await takeOver(folder, root);
      assert.is(readlinkSync(join(state, "ledger/gateway")), folder);
    }));

  test("copies the keys of a site's GridAdmin, and names the folder to keep", () =>
    withGateway(async ({ folder, root, state }) => {
      mkdirSync(join(folder, "grid-admin"));
      writeFileSync(join(folder, "grid-admin/ledger.key"), "admin key");
      assert.is((await takeOver(folder, root)).adminKeys, join(folder, "grid-admin"));
      for (const place of [folder, state])
        assert.is(readFileSync(join(place, "grid-admin/ledger.key"), "utf8"), "admin key");
    }));

  test("leaves a GridAdmin's linked keys on their own disk", () =>
    withGateway(async ({ folder, root, state }) => {
      const stick = join(folder, "../stick");
      mkdirSync(stick);
      writeFileSync(join(stick, "ledger.key"), "admin key");
      symlinkSync("../stick", join(folder, "grid-admin"));
      await takeOver(folder, root);
      assert.equal([readlinkSync(join(state, "grid-admin")), readdirSync(stick)], [stick, ["ledger.key"]]);
    }));

  for (const name of ["var/lib/edso", "var/lib", "etc/edso"])
    test(`refuses a card whose ${name} is a link that leaves the card`, () =>
      withGateway(async (places) => {
        const onLaptop = join(places.folder, "../laptop");
        mkdirSync(onLaptop);
        rmSync(join(places.root, name), { recursive: true, force: true });
        symlinkSync(onLaptop, join(places.root, name));
        assert.is(await refusalOf(places), "TAKE_OVER_FILE");
        assert.equal(readdirSync(onLaptop), []);
      }));

  for (const name of ["var/lib/edso", "var/lib"])
    test(`refuses a card whose ${name} is a link to a folder that only the card's system has`, () =>
      withGateway(async (places) => {
        rmSync(join(places.root, name), { recursive: true });
        symlinkSync(join(places.folder, "../missing"), join(places.root, name));
        const why = await takeOver(places.folder, places.root).then(String, (error) => error.explanation.why);
        assert.match(why, `${name} is a link`);
        assert.equal(readdirSync(join(places.root, "etc")), ["passwd"]);
      }));

  test("does not delete a gateway that is in the place of its own copy", () =>
    withGateway(async (places) => {
      const folder = `${places.state}.taking-over`;
      renameSync(places.folder, folder);
      assert.is(await refusalOf({ ...places, folder }), "TAKE_OVER_FILE");
      assert.is(readFileSync(join(folder, "keys/ledger.key"), "utf8"), "key");
    }));

  for (const shared of ["root", "folder"] as const)
    test(`refuses a second run with the same ${shared} at the same time`, () =>
      withGateway((places) =>
        withGateway(async (other) => {
          const first = takeOver(places.folder, places.root);
          const second = refusalOf({ ...other, [shared]: relative(".", places[shared]) });
          assert.is((await Promise.all([second, first]))[0], "TAKE_OVER_RUNNING");
          assert.is(readFileSync(join(places.state, "keys/ledger.key"), "utf8"), "key");
        }),
      ));

  test("keeps the old keys if the service's copy lacks one", () =>
    withGateway(async ({ folder, root, state }) => {
      const code = takeOver(folder, root).then(String, (error) => error.code);
      await untilCreated(join(state, "keys"), code);
      rmSync(join(state, "keys/ledger.key"));
      assert.is(await code, "TAKE_OVER_FILE");
      assert.is(readFileSync(join(folder, "keys/ledger.key"), "utf8"), "key");
    }));

  test("deletes old keys that it cannot rename", () =>
    withGateway(async ({ folder, root }) => {
      mkdirSync(join(folder, "removed-keys/other"), { recursive: true });
      await takeOver(folder, root);
      assert.equal(readdirSync(folder, { recursive: true }).sort(), [
        "edso.yaml",
        "removed-keys",
        "removed-keys/other",
      ]);
    }));

  test("says that the gateway has moved if an old key cannot be deleted", () =>
    withGateway(async ({ folder, root, state }) => {
      const errors = errorsAfter('mount --bind "$1/keys/ledger.key" "$1/keys/ledger.key"', folder, root);
      assert.match(
        errors,
        `TAKE_OVER_FILE: the gateway was moved, but old keys remain in ${folder}/removed-keys`,
      );
      assert.match(errors, /EBUSY.*sudo -u edso edso start/s);
      assert.is(readFileSync(join(state, "keys/ledger.key"), "utf8"), "key");
    }));

  test("says to delete the keys that an interruption has left only if the service has them", () =>
    withGateway(async ({ folder, root, state }) => {
      const advice = () => takeOver(folder, root).then(String, (error) => error.explanation.next);
      renameSync(join(folder, "keys"), join(folder, "removed-keys"));
      assert.match(await advice(), "keep them, and check --root");
      cpSync(join(folder, "removed-keys"), join(state, "keys"), { recursive: true });
      assert.match(await advice(), `run \`sudo -u edso edso start\`, and delete ${folder}/removed-keys once`);
      cpSync(join(state, "keys"), join(folder, "removed-keys/older"), { recursive: true });
      assert.match(await advice(), "keep them");
      rmSync(join(folder, "removed-keys"), { recursive: true });
      mkdirSync(join(folder, "removed-keys/older"), { recursive: true });
      assert.match(await advice(), "if so, run `sudo -u edso edso start`");
    }));

  test("refuses a folder in which the keys of an interruption would stay behind", () =>
    withGateway(async (places) => {
      cpSync(join(places.folder, "keys"), join(places.folder, "removed-keys"), { recursive: true });
      assert.is(await refusalOf(places), "TAKE_OVER_NO_GATEWAY");
      const advice = await takeOver(places.folder, places.root).then(
        String,
        (error) => error.explanation.next,
      );
      assert.match(advice, `without changing ${places.folder}/keys`);
    }));

  for (const name of ["keys", "keys/ledger.key", "keys/records.key", "keys/transport.key"])
    test(`refuses a folder that lacks ${name}`, () =>
      withGateway(async (places) => {
        rmSync(join(places.folder, name), { recursive: true });
        assert.is(await refusalOf(places), "TAKE_OVER_NO_GATEWAY");
      }));

  test("names the target of a key that links to a disk which is not mounted", () =>
    withGateway(async ({ folder, root }) => {
      rmSync(join(folder, "keys/ledger.key"));
      symlinkSync("../../unmounted/ledger.key", join(folder, "keys/ledger.key"));
      const why = await takeOver(folder, root).then(String, (error) => error.explanation.why);
      assert.is(why, "it is a link to ../../unmounted/ledger.key");
    }));

  test("explains a folder among the keys whose name is not UTF-8", () =>
    withGateway(async (places) => {
      const name = Buffer.from(join(places.folder, "keys/Schlüssel"), "latin1");
      mkdirSync(name);
      assert.is(await refusalOf(places).finally(() => rmdirSync(name)), "TAKE_OVER_FILE");
    }));

  test("refuses an agent that starts during the copy", () =>
    withGateway(async (places) => {
      const refusal = refusalOf(places);
      await untilCreated(`${places.state}.taking-over`, refusal);
      const agent = createServer((socket) => socket.end()).listen(join(places.folder, "agent.sock"));
      assert.is(await refusal.finally(() => agent.close()), "TAKE_OVER_RUNNING");
    }));

  test("does not put another file of the same name in place of a missing one", () =>
    withGateway(async (places) => {
      writeFileSync(join(places.folder, "genesis.cbor"), "another street");
      writeFileSync(join(places.folder, "edso.yaml"), CONFIG.replace("genesis.cbor", "../genesis.cbor"));
      assert.is(await refusalOf(places), "TAKE_OVER_FILE");
    }));

  test("accepts a linked folder whose settings name its genesis by the real path", () =>
    withGateway(async ({ folder, root, state }) => {
      writeFileSync(join(folder, "genesis.cbor"), "genesis");
      writeFileSync(join(folder, "edso.yaml"), CONFIG.replace("genesis.cbor", `${folder}/genesis.cbor`));
      symlinkSync(folder, `${folder}-link`);
      await takeOver(`${folder}-link`, root);
      assert.is(readFileSync(join(state, "genesis.cbor"), "utf8"), "genesis");
    }));

  test("follows a link in place of the service's folder", () =>
    withGateway(async ({ folder, root, state }) => {
      renameSync(state, join(root, "disk"));
      symlinkSync(join(root, "disk"), state);
      await takeOver(folder, root);
      assert.equal(readdirSync(join(root, "disk")), ["keys"]);
    }));

  for (const [what, mount] of [
    ["a read-only folder", 'mount --bind -o ro "$1" "$1"'],
    ["a mount point as the service's folder", 'mount --bind "$2/var/lib/edso" "$2/var/lib/edso"'],
    ["keys that are a mount point", 'mount --bind "$1/keys" "$1/keys"'],
  ] as const)
    test(`refuses ${what} before it changes anything`, () =>
      withGateway(async ({ folder, root, state }) => {
        writeFileSync(join(state, "claim-code"), "K7QM-2X9F\n");
        assert.match(errorsAfter(mount, folder, root), "TAKE_OVER_FILE");
        assert.equal([readdirSync(state), readdirSync(join(root, "etc"))], [["claim-code"], ["passwd"]]);
      }));

  test("says to delete one folder's keys only if the other has a copy of them", () =>
    withGateway(async ({ folder, root, state }) => {
      const adviceFor = (given: string) =>
        takeOver(given, root).then(String, (error) => error.explanation.next);
      cpSync(folder, state, { recursive: true });
      assert.match(await adviceFor(folder), /sudo -u edso edso start.*delete the other copy's keys/);
      assert.not.match(await adviceFor(state), "delete");
      writeFileSync(join(state, "keys/ledger.key"), "another key");
      assert.not.match(await adviceFor(folder), "delete");
      rmSync(join(state, "keys/ledger.key"));
      symlinkSync(join(folder, "keys/ledger.key"), join(state, "keys/ledger.key"));
      assert.not.match(await adviceFor(folder), "delete");
    }));

  test("refuses a second gateway", () =>
    withGateway(async (places) => {
      writeFileSync(join(places.state, "votes.journal"), "");
      assert.is(await refusalOf(places), "TAKE_OVER_TAKEN");
    }));

  test("refuses to replace a configuration that is there", () =>
    withGateway(async (places) => {
      mkdirSync(join(places.root, "etc/edso"));
      writeFileSync(join(places.root, "etc/edso/edso.yaml"), "name: other\n");
      assert.is(await refusalOf(places), "TAKE_OVER_TAKEN");
    }));

  test("refuses a gateway whose agent answers", () =>
    withGateway(async (places) => {
      const agent = createServer((socket) => socket.end());
      await new Promise<void>((listening) => agent.listen(join(places.folder, "agent.sock"), listening));
      assert.is(await refusalOf(places), "TAKE_OVER_RUNNING");
      await new Promise((closed) => agent.close(closed));
    }));

  test("leaves the gateway where it is when it cannot be copied", () =>
    withGateway(async (places) => {
      writeFileSync(join(places.root, "etc/edso"), "a file where a folder belongs");
      assert.is(await refusalOf(places), "TAKE_OVER_FILE");
      assert.ok(existsSync(join(places.folder, "keys/ledger.key")));
      assert.not.ok(existsSync(`${places.state}.taking-over`));
    }));

  test("refuses a folder that is not a gateway, and a system without the package", () =>
    withGateway(async (places) => {
      assert.is(await refusalOf({ ...places, folder: places.root }), "TAKE_OVER_NO_GATEWAY");
      writeFileSync(join(places.folder, "edso.yaml"), "name: [\n");
      assert.is(await refusalOf(places), "TAKE_OVER_NO_GATEWAY");
      writeFileSync(join(places.root, "etc/passwd"), "root:x:0:0::/:/bin/sh\n");
      assert.is(await refusalOf(places), "TAKE_OVER_NO_USER");
    }));
}

test.run();
