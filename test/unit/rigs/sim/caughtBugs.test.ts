/** A few planted bugs, which a few seeds show: all of them are `npm run rig -- sim --bugs`. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { BUGS, catchBug } from "../../../rigs/sim/bugRunner.ts";

const caught = suite("simulated seeds catch");

const SEEDS = 20;

for (const name of [
  "quorum of 2f + 1",
  "COMMITs added up over mixed rounds",
  "a prepared block is not claimed in ROUND_CHANGEs",
  "S3 without the highest prepared block, in core and mandate",
  "the same, and the journal is not asked before signing",
  "a disk that acknowledges before it wrote",
  "nobody follows f + 1 voters that are further on",
  "a COMMIT of a round that was left does not count",
  "a prepared block is not adopted",
  "a vote after the epoch was given up",
  "the nonce of an earlier life gives the vote back",
  "a restarted gateway states an interval again",
]) {
  caught(`"${name}" within ${SEEDS} seeds`, async () => {
    const bug = BUGS.find((one) => one.name === name);
    assert.ok(bug, name);
    assert.ok(await catchBug(bug!, SEEDS), "not caught");
  });
}

caught.run();
