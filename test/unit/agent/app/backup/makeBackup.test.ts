/** A backup never holds only a part of a change to the accounts. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { AccountsChangedError, prepareBackup } from "../../../../../agent/app/backup/makeBackup.ts";
import { loadConfig } from "../../../../../agent/config/settings/load.ts";
import { changeAccounts } from "../../../../../agent/config/stored/accountsStore.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import { CHEAP_SCRYPT } from "../../../../support/fakes/cheapScrypt.ts";
import { REAL_DISK } from "../../../../support/storage/realDisk.ts";

test("a backup fails if the community's accounts change while it is written", () =>
  withTemporaryDirectory(async (root) => {
    const data = join(root, "dep1");
    const init = "init --name dep1 --street street --line /dev/ttyUSB0 --meter consumption:sdm630:1:A1";
    await edso([...init.split(" "), "--data", data], REAL_DISK);
    const community = join(data, "community");
    await mkdir(community);
    const change = (text: string) =>
      changeAccounts(community, Date.now, { kind: "flats" }, ({ files }) =>
        files.set("accounts/tenants.json", text),
      );
    await change("{}");
    const configFile = join(data, "edso.yaml");
    const backup = await prepareBackup({
      configFile,
      config: loadConfig(configFile, {}),
      version: "0.4.0",
      scryptCost: CHEAP_SCRYPT,
      nowMs: () => 0,
      loadIdentity: async () => null as never,
    });
    const pieces = backup.write("correct horse battery staple", null);
    await pieces.next();
    await change("{ }");
    const failure = await buffer(pieces).catch((error) => error);
    assert.instance(failure, AccountsChangedError);
  }));

test.run();
