import { suite } from "uvu";
import * as assert from "uvu/assert";
import { QUARANTINE_FIX, StoreError } from "../../../../agent/adapters/store/storeError.ts";
import { explain } from "../../../../agent/app/failures/failures.ts";
import { AgentError } from "../../../../agent/core/errors.ts";

const test = suite("a refusal by the running agent");

test("names damage once, and does not advise starting the agent", () => {
  const { code, message } = new StoreError("STORE_DAMAGED", { height: 7, fix: QUARANTINE_FIX });
  const told = explain(new AgentError("API_REFUSED", { status: 500, apiCode: code, reason: message }));
  assert.equal([told.code, told.why], ["API_REFUSED", "STORE_DAMAGED: height=7"]);
  assert.match(told.next, /^the agent moves the damaged ledger aside/);
});

test.run();
