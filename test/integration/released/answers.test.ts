/** Today's commands and routes answer with every field and status that the previous release answered with. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unannouncedBreaks } from "../../released/announcedBreaks.ts";
import { frozenList, partOf } from "../../released/frozenLists.ts";
import { observed } from "../../released/observed.ts";
import type { Surface } from "../../released/surface.ts";

const answers = suite("the released answers");
let today: Surface = {};
answers.before(async () => {
  today = await observed();
});

answers("are given today, except for what the changelog announces", () =>
  assert.equal(unannouncedBreaks(partOf(frozenList("surface.json"), "observed"), today), []),
);

answers.run();
