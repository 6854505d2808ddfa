/** Its test never ends, and keeps printing. */
import { test } from "uvu";

test("polls", () => new Promise(() => setInterval(() => console.log("still waiting"), 50)));
test.run();
