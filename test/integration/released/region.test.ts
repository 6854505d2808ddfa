/** The regional service opens the database and the backup that release 0.2.0 wrote, and answers as that release did. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeUploadBody, openUpload } from "../../../agent/core/region/upload.ts";
import { existingStorage } from "../../../agent/region/operator/dataDirectory.ts";
import { startService } from "../../../agent/region/service/startService.ts";
import { accepted, hex } from "../../released/formats/vector.ts";
import { notHeld } from "../../released/heldAnswer.ts";
import { recorded, withUnpacked } from "../../released/recordedFiles.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { edsoRegion } from "../../support/region/regionCli.ts";

/** The time of the recording, and each login's token and `--json` outputs by command line. */
type Recorded = {
  readonly at: string;
  readonly tokens: Readonly<Record<string, string>>;
  readonly answers: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
};

const ARCHIVE = "c8f0e240/region.tar.br";
const { at, tokens, answers } = recorded<Recorded>("c8f0e240/region.json");
const now = () => Date.parse(at);

/**
 * The recorded streets have fewer than five generation meters, so their reports now keep only draw and feed-in. The
 * migration has all days recomputed, which may still be going on.
 */
const HIDDEN = /^((generated|consumed|traded|curtailed)Wh|mix|prices|co2|rewardsMicro|pendingDays)$/;

const test = suite("the region of c8f0e240");

test("answers as before from its embedded database", () =>
  withUnpacked(ARCHIVE, (directory) => answersAsBefore(directory, "data")));

test("answers as before when it is restored from its backup", () =>
  withUnpacked(ARCHIVE, async (directory) => {
    await succeed(["restore", join(directory, "region.backup"), "--data", join(directory, "restored")]);
    await answersAsBefore(directory, "restored");
  }));

if (hasPostgres("the region of c8f0e240 on PostgreSQL"))
  test("answers as before when it is restored to PostgreSQL", () =>
    withUnpacked(ARCHIVE, async (directory) => {
      const cluster = await new PostgresCluster().start();
      try {
        writeFileSync(join(directory, "url"), cluster.url);
        const storage = [
          "--data",
          join(directory, "restored"),
          "--database-url-file",
          join(directory, "url"),
        ];
        await succeed(["restore", join(directory, "region.backup"), ...storage]);
        await answersAsBefore(directory, "restored");
      } finally {
        await cluster.remove();
      }
    }));

test("has an upload that a gateway encodes to the same bytes", () =>
  withUnpacked(ARCHIVE, async (directory) => {
    const upload = new Uint8Array(readFileSync(join(directory, "next.upload")));
    assert.ok(hex(upload).includes(hex(encodeUploadBody(accepted(openUpload(upload, verify))))));
  }));

test.run();

/** Serves a data directory, runs the recorded commands, and posts the recorded upload. */
async function answersAsBefore(directory: string, data: string): Promise<void> {
  const pathOf = (name: string) => join(directory, name);
  const jsonOf = (name: string) => JSON.parse(readFileSync(pathOf(name), "utf8"));
  const { open } = await existingStorage(pathOf(data), {});
  const address = { host: "127.0.0.1", port: 0 };
  const service = await startService({ openDatabase: open, log: eventLog(), now, address });
  try {
    for (const [login, outputs] of Object.entries(answers))
      for (const [line, output] of Object.entries(outputs))
        assert.equal(
          notHeld(
            withoutHidden(line, output),
            await succeed([...line.split(" "), "--url", service.url], login),
          ),
          [],
          line,
        );
    const report = await succeed(
      ["report", "regulator", "--from", "2026-11", "--url", service.url],
      "regulator",
    );
    assert.match(
      JSON.stringify(report),
      /"generatedWh":(\d+),"consumedWh":(\d+),"tradedWh":0,"baseLoadWh":\2,"fedInWh":\1,/,
    );
    for (const street of ["ash-road", "elm-road", "fir-road"]) {
      const words =
        `exchange file --area north --month 2026-11 --street ${street} --url ${service.url}`.split(" ");
      await succeed([...words, "--out", pathOf(`today-${street}.json`)], "grid-admin");
      assert.equal(notHeld(jsonOf(`${street}.json`), jsonOf(`today-${street}.json`)), [], street);
    }
    await succeed([
      "upload",
      pathOf("next.upload"),
      "--answer",
      pathOf("today.answer"),
      "--url",
      service.url,
    ]);
    assert.is(hex(readFileSync(pathOf("today.answer"))), hex(readFileSync(pathOf("next.answer"))));
  } finally {
    await service.stop();
  }
}

function withoutHidden(line: string, output: unknown): unknown {
  // The open month of the exchange is matched again at signed prices, which exchange.test.ts checks.
  if (line.startsWith("exchange months "))
    return JSON.parse(
      JSON.stringify(output, (_, value) =>
        value?.state === "provisional" ? { month: value.month, terms: value.terms } : value,
      ),
    );
  if (!/^(report|delivery) /.test(line)) return output;
  return JSON.parse(JSON.stringify(output, (key, value) => (HIDDEN.test(key) ? undefined : value)));
}

async function succeed(words: readonly string[], login = ""): Promise<unknown> {
  const run = await edsoRegion([...words, "--json"], { now, env: { EDSO_REGION_TOKEN: tokens[login] } });
  assert.is(run.exit, 0, run.error);
  return run.json();
}
