/** What the GridAdmin is told of files that were mixed up, or damaged on their way. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encode } from "../../../../../../agent/core/codec.ts";
import { cborEnrolment } from "../../../../../../agent/core/membership/enrolment.ts";
import { encodeGenesis } from "../../../../../../agent/core/membership/genesis.ts";
import { cborSignedPolicy } from "../../../../../../agent/core/membership/policy.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../../support/commands/cliWorld.ts";
import { policyFileText } from "../../../../../support/commands/policyText.ts";
import { testEnrolment, testGenesis } from "../../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const ENROLMENT = Buffer.from(encode(cborEnrolment(testEnrolment("dep1"))));
const GENESIS = encodeGenesis(testGenesis([testEnrolment("dep1")]));
const policyBy = (intervalMs: number) =>
  encode(cborSignedPolicy(signPolicy(testPolicy(Date.UTC(2027, 0) / intervalMs))));
const DAMAGED = /given.*modified or truncated.*same file again.*no new keys are needed/s;

const test = suite("files given to the GridAdmin");

for (const [what, words, given, told] of [
  ["half an enrolment", "given", ENROLMENT.subarray(0, 100), DAMAGED],
  ["an enrolment saved as text", "given", ENROLMENT.toString(), DAMAGED],
  ["a changed enrolment", "given", ENROLMENT.with(-1, (ENROLMENT.at(-1) ?? 0) ^ 1), DAMAGED],
  ["an empty file", "given", "", /is empty/],
  ["base64", "given", ENROLMENT.toString("base64"), /is base64 text/],
  ["a key", "given", `${"ab".repeat(32)}\n`, /is a private key/],
  ["an archive", "given", gzipSync(ENROLMENT), /gunzip/],
  ["a long login page", "given", `<!DOCTYPE html>${" ".repeat(9_000)}`, /is a web page/],
  ["a genesis", "given", GENESIS, /given is a genesis, not an enrolment/],
  ["a folder", ".", "", /is a folder/],
  ["a typing error in the street's name", "sound --street Test-Street", "", /use --street test-street/],
  ["too many members", `${"sound ".repeat(200)}sound`, "", /at most 200 members/],
  [
    "an unsigned policy",
    "sound --policy given",
    policyFileText(),
    /given is an unsigned policy file.*policy sign/s,
  ],
  ["an enrolment for a policy", "sound --policy given", ENROLMENT, /is an enrolment, not a signed policy/],
  [
    "a policy of shorter intervals",
    "sound --policy given",
    policyBy(15_000),
    /year 53\d\d.*intervalSeconds: 900/s,
  ],
  ["a policy of longer intervals", "sound --policy given", policyBy(3_600_000), /year 1984/],
] as const)
  test(`names ${what}, and advises no new keys`, () =>
    withTemporaryDirectory(async (directory) => {
      await writeFile(join(directory, "given"), given);
      await writeFile(join(directory, "sound"), ENROLMENT);
      const run = await edso(
        `admin genesis --mode islanded --out out --admin-keys keys --street test-street ${words}`
          .split(" ")
          .map((word) => (/^(given|sound|out|keys|\.)$/.test(word) ? join(directory, word) : word)),
      );
      assert.ok(run.exit !== 0 && told.test(run.error) && !run.error.includes("edso init"), run.error);
    }));

test.run();
