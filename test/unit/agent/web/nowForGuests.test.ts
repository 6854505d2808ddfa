/** What a guest learns of the neighbours' gateways. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { nowForGuests } from "../../../../agent/web/live/nowForGuests.ts";

test("a guest sees which home holds the street up, but neither why nor its release", () => {
  const cause = (code, what) => ({ code, what, next: "restore oak-2 (its card is worn)", subject: "oak-2" });
  const causes = [
    { ...cause("NEIGHBOUR_NOT_VOTING", "its card is worn"), blocker: "DISK_SPACE_LOW" },
    cause("LEDGER_STANDS", "intervals are not settled"),
  ];
  const home = { neighbours: [{ name: "oak-2", isOnline: true, release: "0.7.1" }] };

  const shown = nowForGuests({ home, health: [{ part: "neighbours", causes }] });
  assert.not.match(JSON.stringify(shown), /card is worn|DISK_SPACE_LOW|0\.7\.1/);
  assert.equal([shown.home.neighbours[0].name, shown.health[0].causes[0].subject], ["oak-2", "oak-2"]);
});

test.run();
