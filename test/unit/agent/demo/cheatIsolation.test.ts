/** No gateway outside the playable demo can be made to cheat, because nothing else leads to that code. */
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readRepository } from "../../../support/sources/readRepository.ts";

const CHEAT = "agent/demo/play/cheatingDso.ts";
const DEMO = "agent/composition/playDemo.ts";
const GATEWAY = "agent/composition/runGateway.ts";
const SOURCES = [...readRepository(fileURLToPath(new URL("../../../../", import.meta.url)))].filter(
  ([path]) => /^(agent|drivers|deploy)\/.*\.tsx?$/.test(path),
);
const test = suite("the isolation of the cheating DSO");

/** Returns the files outside the playable demo from which imports lead to the cheat, other than through `DEMO`. */
function outsiders(sources: typeof SOURCES): readonly string[] {
  const reaching = new Set([CHEAT]);
  for (const target of reaching) {
    if (target === DEMO || !target.startsWith("agent/demo/play/")) continue;
    for (const [path, text] of sources) {
      const relative = posix.relative(posix.dirname(path), target);
      if (text.includes(`"${relative}"`) || text.includes(`"./${relative}"`)) reaching.add(path);
    }
  }
  return [...reaching].filter((path) => !path.startsWith("agent/demo/play/"));
}

const filesWith = (pattern: RegExp) =>
  SOURCES.flatMap(([path, text]) => (pattern.test(text) ? path : [])).sort();

test("only the playable demo imports the cheat, directly or through another file", () => {
  assert.equal(outsiders(SOURCES), [DEMO]);

  const planted = [...SOURCES, [GATEWAY, 'await import("../demo/play/narrator.ts")']] as typeof SOURCES;
  assert.ok(outsiders(planted).includes(GATEWAY));
});

test("only the playable demo can replace an agent's transport, and only `edso demo` starts it", () => {
  assert.equal(filesWith(/\btransportOf\b/), [DEMO, GATEWAY]);
  assert.equal(filesWith(/\/playDemo\.ts"/), ["agent/composition/runCommand.ts"]);
  assert.equal(filesWith(/dependencies\.playDemo\b/), ["agent/cli/demo/demo.ts"]);
});

test.run();
