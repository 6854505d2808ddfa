/** Passes only when two runs of this file hold the same port at the same time. */
import { once } from "node:events";
import { appendFileSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { suite } from "uvu";
import { until } from "../../base/until.ts";

const PORT = 48_231;
/** Each run adds a letter to this file when it listens. */
const marks = process.env.EDSO_TEST_MARKS ?? "";
const test = suite("takes a fixed port");

test("holds the port while the other run holds it too", async () => {
  const server = createServer().listen(PORT, "127.0.0.1");
  await once(server, "listening");
  try {
    appendFileSync(marks, "L");
    await until("both runs listen", () => readFileSync(marks, "utf8").startsWith("LL"));
  } finally {
    server.close();
  }
});

test.run();
