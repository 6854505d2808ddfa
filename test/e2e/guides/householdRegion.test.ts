import { test } from "uvu";
import * as assert from "uvu/assert";
import { edsoArguments } from "../../support/commands/commandLines.ts";
import { guideSteps, guideText } from "../../support/guides/guideSteps.ts";
import { withSteppedStreet } from "../../support/processes/steppedStreet.ts";
import { lowerProtocolVersion } from "../../support/streets/olderGenesis.ts";

const PAGE = "docs/guides/my-data.md#see-what-your-street-uploads";

test("a household gives and withdraws its consent, as the guide says", () =>
  withSteppedStreet(async (street) => {
    await street.enrol("oak-1");
    await street.found(["oak-1"]);
    await lowerProtocolVersion(street.path("genesis.cbor"), street.path("admin"), 5);
    await street.start("oak-1");
    await street.nextBlock();
    await street.nextBlock();
    await street.run("upload --out ~/uploads --data ~/oak-1");
    const lines = guideSteps(guideText(PAGE)).flatMap(({ text }) => edsoArguments(text));
    const consents = [];
    for (const words of lines) {
      await street.run(`${words.join(" ").replace("region.example.org", "files")} --data ~/oak-1`);
      const { uploads } = await street.until("oak-1", (agent) => agent.status());
      consents.push(uploads?.consents.map(({ recipient }) => recipient));
    }
    assert.equal(consents, [["files"], []]);
  }));

test.run();
