/** `npx tsx test/released/writeSmallFiles.ts VERSION` stores the small files as today's code writes them. */
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { writeLaterSmallFiles } from "./laterSmallFiles.ts";
import { pack } from "./recordedFiles.ts";
import { writeSmallFiles } from "./smallFiles.ts";

const [version] = process.argv.slice(2);
if (version === undefined) throw new Error("usage: writeSmallFiles.ts VERSION");

await withTemporaryDirectory(async (directory) => {
  await writeSmallFiles(directory);
  await writeLaterSmallFiles(directory);
  pack(`${version}/small-files.tar.br`, directory, ["."]);
});
