/** A gateway whose address has changed is still reached by its name. */
import { suite } from "uvu";
import { partyIn } from "../../../support/network/transportParty.ts";
import { openLibp2pStreet } from "../../../support/network/transportStreet.ts";

const test = suite("gateways known by name");

test("are dialled", async () => {
  const street = await openLibp2pStreet({ gateways: ["first", "second"], isNamed: true });
  try {
    const party = partyIn(street);
    await party.start("first", "second");
    await party.connected(["first", "second"]);
  } finally {
    await street.close();
  }
});

test.run();
