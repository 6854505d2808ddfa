/** The lines between the web UI and the process of an outbound job. */
import { PassThrough } from "node:stream";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { outboundThrough } from "../../../agent/adapters/outbound/outboundProcess.ts";
import { serveOutbound } from "../../../agent/adapters/outbound/serveOutbound.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import type { Outbound } from "../../../agent/ports/outbound.ts";

function through(job: Outbound): Outbound {
  return outboundThrough(() => {
    const input = new PassThrough();
    const output = new PassThrough();
    void serveOutbound(input, output, job)
      .catch(() => {})
      .then(() => output.end());
    return { input, output };
  });
}

test("progress and the result arrive in order, and text stays as it was", async () => {
  const seen: unknown[] = [];
  const run = through(async (kind, request, report) => {
    for (const step of [1, 2]) report?.(step);
    return { kind, request };
  });
  const result = await run("send-mail", "Mühlweg\n7", (step) => seen.push(step));
  assert.equal([seen, result], [[1, 2], { kind: "send-mail", request: "Mühlweg\n7" }]);
});

test("an expected failure keeps its code and detail", async () => {
  const run = through(() => Promise.reject(new AgentError("PAGE_BUSY", { waiting: 3 })));
  const { code, detail } = (await run("send-mail", {}).catch((error) => error)) as AgentError;
  assert.equal({ code, detail }, { code: "PAGE_BUSY", detail: { waiting: 3 } });
});

test("a job that crashes, a job of an unknown kind and an oversized request have no result", async () => {
  const codeOf = (run: Promise<unknown>) => run.catch(({ code }) => code);
  const working = through(async () => "done");
  assert.is(await codeOf(through(() => Promise.reject(new Error("bug")))("send-mail", {})), "PAGE_JOB_ENDED");
  assert.is(await codeOf(working("other" as "send-mail", {})), "PAGE_JOB_ENDED");
  assert.is(await codeOf(working("send-mail", "x".repeat(2_000_000))), "PAGE_JOB_ENDED");
});

test.run();
