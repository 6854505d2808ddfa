/** Follows the guide that connects a street to a region, with a real gateway and a real service on PostgreSQL. */
import { appendFile, copyFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edsoArguments } from "../../support/commands/commandLines.ts";
import { guideSteps, guideText, missingLines } from "../../support/guides/guideSteps.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";
import { EdsoProcess, startGateway } from "../../support/processes/edsoProcess.ts";
import { untilAnswering } from "../../support/processes/nextBlock.ts";
import { hasPostgres } from "../../support/region/postgresCluster.ts";
import { createSite } from "../../support/region/siteWithBlocks.ts";
import { command, publishKeys, withRegionalService } from "../../support/region/withRegionalService.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const PAGE = "docs/guides/region/connect-a-street.md";
const HOUR_MS = 3_600_000;

async function follow(root: string, url: string): Promise<void> {
  const page = guideText(PAGE);
  const data = join(root, "site");
  const adapt = (text: string) => text.replace("https://region.example.org:8443", url);
  await appendFile(join(data, "edso.yaml"), `\n${adapt(/```yaml\n([^`]+)```/.exec(page)?.[1] ?? "")}`);
  for (const folder of [root, data]) await copyFile(join(root, "cert.pem"), join(folder, "region-ca.pem"));
  const gateway = startGateway(data, { EDSO_PAGE_PORT: "0" });
  try {
    await gateway.logged("region.connected");
    await untilAnswering([gateway]);
    let written = "";
    for (const step of guideSteps(page)) {
      if (step.kind !== "run") continue;
      const [words = []] = edsoArguments(
        adapt(step.text)
          .replace("uploads/*.upload", written)
          .replace("--admin-key grid-admin.sealed", "--out link.cbor"),
      );
      const output = await command(...words, ...(words[0] === "region" ? [] : ["--data", data]));
      assert.equal(missingLines(step.expected, output), [], `line ${step.line}:\n${output}`);
      written = /^wrote (\S+\.upload)/m.exec(output)?.[1] ?? written;
    }
    assert.match(
      (await edso("upload", "--answer", "region-ca.pem", "--data", data)).stderr,
      "SENDER_ANSWER_FILE",
    );
  } finally {
    await gateway.stop();
  }
}

/** The gateway starts after the signing, because it would otherwise contact the service only after the next block. */
async function deliverPrices(login: readonly string[]): Promise<void> {
  const prices = "prices --area north --fee 0.004 --keys site/grid-admin --admin-keys site/grid-admin --yes";
  await command("region", ...prices.split(" "), ...login);
  const gateway = new EdsoProcess(["start", "--no-page", "--data", "site"]);
  await gateway.logged("region.transaction-submitted").finally(() => gateway.stop());
}

if (hasPostgres("the guide that connects a street") && hasPrograms("that guide", "openssl"))
  test("a street uploads over HTTPS and as files, as the guide says, and receives the region's prices", async () => {
    await buildProgram();
    const before = process.cwd();
    await withTemporaryDirectory((root) =>
      withRegionalService(root, async (service) => {
        const { settings, as } = service;
        await createSite(join(root, "site"), HOUR_MS);
        process.chdir(root);
        await command("street", "region", "genesis", "--out", "street.cbor", "--data", "site");
        await command("region", "street", "add", "street.cbor", "--area", "north", ...as("grid-admin"));
        await publishKeys(root, service);
        await follow(root, settings.EDSO_REGION_URL);
        await deliverPrices(as("regulator"));
      }).finally(() => process.chdir(before)),
    );
  });

test.run();
