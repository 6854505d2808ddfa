/** What a gateway accepts of a neighbour's report. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { notVotingText } from "../../../../../agent/core/notVotingText.ts";
import {
  encodeGatewayReports,
  type GatewayState,
  gatewayReportSignBytes,
  readGatewayReports,
  reportableState,
  validateGatewayReport,
} from "../../../../../agent/core/wire/gatewayReports.ts";
import { MemoryStreet } from "../../../../support/streets/memoryStreet.ts";

const { roster, voters } = new MemoryStreet({ gateways: 1 }).context;
const { id: member, publicKey } = roster.members[0]!;
const REPORT = {
  member,
  counter: 1,
  release: "0.6.0-rc.1+3",
  blocker: "AMNESIA",
  signature: new Uint8Array(64),
};
const read = (changes: Partial<GatewayState>) =>
  readGatewayReports(encodeGatewayReports([{ ...REPORT, ...changes }])).kind;

test("a text with spaces, markup or control characters is refused, and is never sent", () => {
  assert.is(read({}), "accept");
  for (const text of ["", "CALL US", "\u001b[2J", "<B>", "A\n", "A\u202eB", "=A1", "A".repeat(41)])
    for (const field of ["release", "blocker"]) {
      assert.is(read({ [field]: text }), "reject", `${field} ${text}`);
      assert.is(read(reportableState({ ...REPORT, [field]: text })), "accept");
    }
});

test("a report needs its author's signature, which covers every field", () => {
  const { chainId } = roster;
  const verdict = validateGatewayReport(REPORT, { publicKey, chainId }, voters.verify);
  assert.is(verdict.kind === "reject" && verdict.code, "GATEWAY_REPORT_FORGED");

  for (const change of [{ counter: 2 }, { release: "0.6.1" }, { blocker: null }])
    assert.not.equal(
      gatewayReportSignBytes({ ...REPORT, ...change }, chainId),
      gatewayReportSignBytes(REPORT, chainId),
    );
});

test("a newer release's code is only quoted, and a name is never taken for a pattern", () => {
  assert.is(
    notVotingText("oak-2", "NEW_CODE").says,
    "oak-2 is online, but does not vote: it reports NEW_CODE.",
  );
  assert.is(notVotingText("$& Co", "RULES_UNKNOWN").next, "install the update on $& Co");
});

test.run();
