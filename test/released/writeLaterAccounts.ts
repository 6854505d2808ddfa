/**
 * `npx tsx test/released/writeLaterAccounts.ts VERSION PROGRAM KIND` lets a built release keep the accounts of a
 * `community`, a `site` or a `street` through corrections, returns and other later events. The kind `history` is a
 * community that undoes its changes, and `years` one that closes a year. `doubts` is a street that decides doubtful
 * bills. The script stores the accounts with the release's answers.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { ANSWERS_FILE } from "./laterAccounts/answers.ts";
import { writeCommunity } from "./laterAccounts/community.ts";
import { writeDoubts } from "./laterAccounts/doubts.ts";
import { writeHistory } from "./laterAccounts/history.ts";
import { writeSite } from "./laterAccounts/site.ts";
import { writeStreet } from "./laterAccounts/street.ts";
import { writeYears } from "./laterAccounts/years.ts";
import { pack } from "./recordedFiles.ts";

const WRITERS = new Map([
  ["community", writeCommunity],
  ["doubts", writeDoubts],
  ["history", writeHistory],
  ["site", writeSite],
  ["street", writeStreet],
  ["years", writeYears],
]);

const [version, program, kind = ""] = process.argv.slice(2);
const write = WRITERS.get(kind);
if (version === undefined || program === undefined || write === undefined)
  throw new Error("usage: writeLaterAccounts.ts VERSION PROGRAM community|doubts|history|site|street|years");
await withTemporaryDirectory(async (parent) => {
  const directory = join(parent, kind);
  await mkdir(directory);
  const answers = await write(resolve(program), directory);
  await writeFile(join(directory, ANSWERS_FILE), `${JSON.stringify(answers, null, 2)}\n`);
  pack(`${version}/later-${kind}.tar.br`, parent, [kind]);
});
