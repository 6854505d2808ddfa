/** `edso street join --file`, with files as editors save them. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";

const test = suite("edso street join");

test("reads an invitation in UTF-8 with or without a byte order mark, and in UTF-16 of either order", () =>
  withTemporaryDirectory(async (root) => {
    const codes: string[] = [];
    const openInvitations = async () => ({
      invite: () => Promise.reject(new Error("not expected")),
      joinForPage: async () => {},
      join: async (code: string) => {
        codes.push(code);
        return { name: "cora", microgridId: "ours", through: "door" } as const;
      },
    });
    await writeFile(join(root, "edso.yaml"), "dataDirectory: .\n");
    const file = join(root, "invitation.txt");
    for (const hex of ["4137", "efbbbf4137", "fffe41003700", "feff00410037"]) {
      await writeFile(file, Buffer.from(hex, "hex"));
      await edso(["street", "join", "--file", file, "--data", root], { openInvitations });
    }
    assert.equal(codes, ["A7", "A7", "A7", "A7"]);
  }));

test("prints an invitation and the result of joining as JSON", () =>
  withTemporaryDirectory(async (root) => {
    const home = { name: "cora", microgridId: "ours" };
    const made = {
      ...home,
      code: "A7",
      validUntil: "2027-01-08T12:00:00.000Z",
      ways: ["/ip4/192.0.2.1/tcp/4001"],
    };
    const openInvitations = async () => ({
      invite: async () => made,
      join: async () => ({ ...home, through: "door" }) as const,
      joinForPage: async () => {},
    });
    const street = async (...args: string[]) =>
      (
        await edso(["street", ...args, "--data", root, "--json"], {
          openInvitations,
          answers: "a passphrase",
        })
      ).json();
    const key = join(root, "admin.sealed");
    const file = join(root, "invitation.txt");
    await writeFile(join(root, "edso.yaml"), "dataDirectory: .\n");
    await writeFile(key, "sealed");
    assert.equal(await street("invite", "cora", "--admin-key", key, "--out", file), {
      schema: "edso.invitation/1",
      ...made,
    });
    assert.equal(await street("join", "--file", file), {
      schema: "edso.street-joined/1",
      ...home,
      through: "door",
    });
  }));

test("invites with a directory of keys, without asking for a passphrase", () =>
  withTemporaryDirectory(async (root) => {
    await writeFile(join(root, "edso.yaml"), "dataDirectory: .\n");
    const run = await edso(
      ["street", "invite", "cora", "--admin-keys", join(root, "admin"), "--data", root],
      {
        sealAdminKeys: async (directory, passphrase) => Buffer.from(`${directory} ${passphrase}`),
        openInvitations: async () => ({
          invite: async ({ name }, sealed, passphrase) => {
            assert.is(String(sealed), `${join(root, "admin")} ${passphrase}`);
            return { name, microgridId: "ours", code: "A7", validUntil: "", ways: [] };
          },
          join: () => Promise.reject(new Error("not expected")),
          joinForPage: async () => {},
        }),
      },
    );
    assert.match(run.out, "cora is invited", run.error);
  }));

test.run();
