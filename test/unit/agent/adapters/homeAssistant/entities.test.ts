/** Which sensors a gateway has, and when they have a state. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { entitiesOf } from "../../../../../agent/adapters/homeAssistant/entities.ts";
import { intervalAtHeight, statusAt } from "../../../../support/fakeAgentView.ts";

const entities = suite("entities");
const meters = statusAt(3).meters.map((meter, at) => ({ ...meter, serial: at === 0 ? "a/#" : "7" }));
const statesOf = (status = statusAt(3), maxAgeSeconds = 30) =>
  Object.fromEntries(
    entitiesOf({ ...status, meters }, intervalAtHeight(3), maxAgeSeconds).map(({ id, state }) => [id, state]),
  );

entities(
  "generation is positive, an unknown value is not zero, and a serial number cannot act as a wildcard",
  () => {
    assert.equal(statesOf(), {
      "generation_a-2f-23_export": null,
      "generation_a-2f-23_power": 1200,
      consumption_7_import: null,
      consumption_7_power: null,
      sold: 30,
      bought: 0,
      price: null,
      voters: 2,
      height: 3,
      problem: "ON",
    });
  },
);

entities("an old sample and the trades of a stalled street have no state", () => {
  const states = statesOf(
    { ...statusAt(3), settlement: { state: "no-quorum", since: "", unsettledIntervals: 5 } },
    1,
  );
  assert.equal([states["generation_a-2f-23_power"], states.sold], [null, null]);
});

entities.run();
