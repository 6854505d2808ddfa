/** Tests the polling and the queries that all browser applications share. */

import { mock } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Answer } from "../../../../agent/ui/gateway.ts";
import { poll } from "../../../../agent/ui/shared/polling.ts";
import { createQuery } from "../../../../agent/ui/shared/query.ts";

test("a query discards an overtaken answer, and keeps its value after a failure", async () => {
  const query = createQuery<Answer<string>>();
  await Promise.all([
    query.load(() => settled({ kind: "done", value: "January" }), "1"),
    query.load(async () => ({ kind: "done", value: "February" }), "2"),
  ]);
  await query.load(async () => ({ kind: "lost" }), "3");
  assert.equal([query.value, query.key, query.failure], ["February", "2", { kind: "lost" }]);
});

test("polling never overlaps, pauses in a hidden page, and can stop during a request", async () => {
  const page = Object.assign(new EventTarget(), { hidden: false });
  const show = (isShown: boolean) =>
    Object.assign(page, { hidden: !isShown }).dispatchEvent(new Event("visibilitychange"));
  const requests: (() => void)[] = [];
  const countAfterPause = async () => {
    requests.at(-1)!();
    await settled();
    mock.timers.tick(1_000);
    return requests.length;
  };
  Object.assign(globalThis, { document: page });
  mock.timers.enable({ apis: ["setTimeout"] });
  try {
    const stop = poll(
      () => new Promise<void>((answer) => requests.push(answer)),
      () => 1_000,
    );
    show(true);
    assert.is(await countAfterPause(), 2);
    show(false);
    assert.is(await countAfterPause(), 2);
    show(true);
    stop();
    assert.is(await countAfterPause(), 3);
  } finally {
    mock.timers.reset();
    Reflect.deleteProperty(globalThis, "document");
  }
});

test.run();
