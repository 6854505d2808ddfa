/** Today's commands and routes answer with every field and status that those of each release answered with. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { frozenLists, partOf } from "../../released/frozenLists.ts";
import { observed } from "../../released/observed.ts";
import { broken, type Surface } from "../../released/surface.ts";

const answers = suite("the released answers");
let today: Surface = {};
answers.before(async () => {
  today = await observed();
});

for (const [release, list] of frozenLists("surface.json"))
  answers(`of ${release} are given today`, () => assert.equal(broken(partOf(list, "observed"), today), []));

answers.run();
