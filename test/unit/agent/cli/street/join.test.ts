/** `edso street join --file`, with files as editors save them. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { edso } from "../../../../support/cliWorld.ts";
import { withTemporaryDirectory } from "../../../../support/temporaryDirectory.ts";

const test = suite("edso street join");

test("reads an invitation in UTF-8, with its mark or without, and in UTF-16 of either order", () =>
  withTemporaryDirectory(async (root) => {
    const codes: string[] = [];
    const openInvitations = () => ({
      invite: () => Promise.reject(new Error("not expected")),
      joinForPage: async () => {},
      join: async (code: string) => {
        codes.push(code);
        return { name: "cora", microgridId: "ours", through: "door" } as const;
      },
    });
    const file = join(root, "invitation.txt");
    for (const hex of ["4137", "efbbbf4137", "fffe41003700", "feff00410037"]) {
      await writeFile(file, Buffer.from(hex, "hex"));
      await edso(["street", "join", "--file", file, "--data", root], { openInvitations });
    }
    assert.equal(codes, ["A7", "A7", "A7", "A7"]);
  }));

test.run();
