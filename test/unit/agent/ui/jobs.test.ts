import { test } from "uvu";
import * as assert from "uvu/assert";
import { followJob, LOST, refusalOf } from "../../../../agent/ui/accounts/jobs.ts";

const RUNNING = { id: "1", kind: "running", progress: { stage: "reading", percent: null } };
const DONE = { id: "1", kind: "done", result: 7 };

/** Follows a job whose requests get these answers. Null and every later request are lost. */
async function followed(...answers) {
  const { fetch } = globalThis;
  globalThis.fetch = async () => {
    const answer = answers.shift();
    if (!answer) throw new TypeError("Failed to fetch");
    return Response.json(answer);
  };
  try {
    return await followJob(RUNNING, () => {}).catch(refusalOf);
  } finally {
    globalThis.fetch = fetch;
  }
}

test("a job is followed to its end although single answers are lost", async () => {
  assert.equal(await followed(null, RUNNING, null, DONE), DONE);
});

test("a gateway that stays silent ends the wait", async () => {
  assert.is((await followed(RUNNING)).code, LOST);
});

test.run();
