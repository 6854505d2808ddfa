/** The street of the first release adopts the newest protocol version while one gateway does not support it. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withMixedStreet } from "../rigs/releases/mixedStreet.ts";
import {
  changeRules,
  LAST,
  rollBack,
  staysBehind,
  updateTo,
  withoutNewerRules,
} from "../rigs/releases/steps.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";

const released = suite("the street that a release left");

released.before(buildProgram);

released(
  "adopts the newest protocol version, and a gateway without it says so, catches up once updated, and cannot go back",
  () =>
    withoutNewerRules(PROGRAM, (older) =>
      withMixedStreet(
        (name) => (name === LAST ? older : PROGRAM),
        PROGRAM,
        async (street) => {
          await changeRules(street);
          assert.match(await staysBehind(street, 1), "this gateway needs an update");
          await updateTo(street, LAST, PROGRAM);
          assert.equal(await rollBack(street, LAST, older), []);
        },
      ),
    ),
);

released.run();
