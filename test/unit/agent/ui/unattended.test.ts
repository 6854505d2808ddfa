import { test } from "uvu";
import * as assert from "uvu/assert";
import { isReadDue } from "../../../../agent/ui/shared/unattended.ts";

const HOME = { height: 1 };
const LAST_READ = { atMs: 200_000, reported: [HOME] };
const SOON = { atMs: 203_000, reported: [HOME] };

test("a page that nobody has used for two minutes reads again only after a change, or after 20 s", () => {
  assert.is(isReadDue(SOON, LAST_READ, 83_000), false);
  assert.is(isReadDue({ ...SOON, reported: [{ height: 2 }] }, LAST_READ, 0), true);
  assert.is(isReadDue({ ...SOON, atMs: 220_000 }, LAST_READ, 0), true);
});

test("a page keeps its pace while it is used, has no data, or gets no events", () => {
  assert.is(isReadDue(SOON, LAST_READ, 84_000), true);
  assert.is(isReadDue(SOON, null, 0), true);
  assert.is(isReadDue({ ...SOON, reported: null }, LAST_READ, 0), true);
});

test.run();
