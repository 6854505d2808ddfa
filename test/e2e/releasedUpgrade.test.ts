// time limit: 600 s
/** The street that b4f8edfa stored continues under its protocol version, and then upgrades while it runs. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { WITNESS, withMixedStreet } from "../rigs/releases/mixedStreet.ts";
import { ALL, agree, upgradeByCommand } from "../rigs/releases/steps.ts";
import { buildProgram, PROGRAM } from "../support/demoProcess.ts";

const released = suite("the street that b4f8edfa left");

released.before(buildProgram);

released("goes on under protocol version 4, and one command moves it to the newest", () =>
  withMixedStreet(
    () => PROGRAM,
    PROGRAM,
    async (street) => {
      const said = async (command: string) => (await street.edso([command, ...street.data(WITNESS)])).said;
      const [height = 0] = await agree(street, 1);
      assert.is((await street.block(height, ALL)).header.rules, 4);
      for (const command of ["status", "doctor"])
        assert.match(await said(command), /uses protocol version 4[\s\S]*edso admin upgrade/, command);
      await upgradeByCommand(street);
      await agree(street, 1);
      assert.not.match(await said("status"), "edso admin upgrade");
    },
    "b4f8edfa",
  ),
);

released.run();
