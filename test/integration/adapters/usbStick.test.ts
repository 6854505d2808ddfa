/** A site's copy on a USB stick, which is a small real file system here. */
import { randomBytes } from "node:crypto";
import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStickFolder } from "../../../agent/adapters/records/stickFolder.ts";
import { checkCopyFile } from "../../../agent/app/backup/copyFile.ts";
import { copyToStick } from "../../../agent/app/backup/copyToStick.ts";
import { readPiece } from "../../../agent/app/backup/fullContents.ts";
import { openCopy } from "../../../agent/app/backup/openCopy.ts";
import { noteLedgerRewound } from "../../../agent/config/stored/copyLineageFile.ts";
import { BLOCK_NAME } from "../../../agent/core/records/backupCopy.ts";
import { verifySignature } from "../../../agent/core/signature.ts";
import type { StickFolder } from "../../../agent/ports/secondCopy.ts";
import { stickFile } from "../../../agent/ui/wizard/stickFile.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { copierOf, newGatewayIn, writeIn } from "../../support/storage/copiedGateway.ts";
import { type UsbStick, withUsbStick } from "../../support/storage/usbStick.ts";

const WHAT = "a USB stick";
const STICK_KIB = 1_024;
const FOLDER = "edso-elm-house";
const FIRST = "statements/first";
const SECOND = "statements/second";

const test = suite(WHAT);

type World = Awaited<ReturnType<typeof gatewayIn>> & { readonly stick: UsbStick; readonly root: string };

async function gatewayIn(data: string, stick: UsbStick, name = "oak") {
  const { copier, world, gather: gatherFiles } = await copierOf(data, join(data, "unused"), name);
  const gather = async () => ({ ...(await gatherFiles()), height: world.height });
  const place = { ...stick, dataDirectory: data, folderName: FOLDER, maxBytes: 2_000_000 };
  const copy = async (wrap = (folder: StickFolder) => folder) => {
    const openStick = () => openStickFolder(place).then((folder) => folder && wrap(folder));
    return (await copyToStick({ dataDirectory: data, openStick, copier, gather, verify: verifySignature }))
      .kind;
  };

  /** Returns the statement archives of the stick's copy, which a browser has joined into a file. */
  const restored = async () => {
    const folder = join(stick.contents, FOLDER);
    const selected = (await readdir(folder)).map(async (one) =>
      Object.assign(new File([await readFile(join(folder, one))], one), {
        webkitRelativePath: `${FOLDER}/${one}`,
      }),
    );
    const path = `${data}.backup`;
    await writeFile(path, await stickFile(await Promise.all(selected))!.bytes());
    const backup = await openCopy(await checkCopyFile(path), (await copier.codeKey())!.key, path);
    return [
      ...new Set(await Array.fromAsync(backup.records(), (record) => readPiece(record, path)[0])),
    ].sort();
  };
  return { data, world, copy, restored };
}

/** Runs `use` with a stick that has a user's file and a first copy. The file must survive. */
function withCopy(use: (world: World) => Promise<void>): Promise<void> {
  return withUsbStick(STICK_KIB, (stick) =>
    withTemporaryDirectory(async (root) => {
      const data = join(root, "data");
      const photo = join(stick.contents, "a".repeat(64));
      await newGatewayIn(data);
      await writeIn(data, FIRST, randomBytes(100_000));
      await writeFile(photo, "holiday");
      const gateway = await gatewayIn(data, stick);
      assert.is(await gateway.copy(), "copied");

      await use({ ...gateway, stick, root });
      assert.is(await readFile(photo, "utf8"), "holiday");
    }),
  );
}

async function blocksOn({ contents }: UsbStick): Promise<readonly string[]> {
  return (await readdir(join(contents, FOLDER))).filter((name) => BLOCK_NAME.test(name)).sort();
}

test("receives only what is new, and loses what the gateway has erased", () =>
  withCopy(async ({ data, stick, copy, restored }) => {
    const first = await blocksOn(stick);
    await writeIn(data, SECOND, randomBytes(100_000));
    assert.is(await copy(), "copied");
    assert.equal(await restored(), [FIRST, SECOND]);
    const both = await blocksOn(stick);
    assert.ok(first.every((name) => both.includes(name)));

    await rm(join(data, SECOND));
    assert.is(await copy(), "copied");
    assert.equal(await restored(), [FIRST]);
    assert.equal(await blocksOn(stick), first);
  }));

test("that is full keeps its copy, and gets back the space of the failed one", () =>
  withCopy(async ({ data, stick, copy, restored }) => {
    const first = await blocksOn(stick);
    await writeIn(data, SECOND, randomBytes(STICK_KIB * 1_024));
    assert.is(await copy(), "full");
    assert.equal(await restored(), [FIRST]);
    assert.equal(await blocksOn(stick), first);
  }));

test("that is missing is not replaced by its mount point", () =>
  withCopy(async ({ stick, copy }) => {
    stick.pullOut();
    assert.is(await copy(), "missing");
    assert.equal(await readdir(join(stick.stickDirectory, "sda1")), []);
  }));

test("that is pulled out before any one of the writes keeps its copy, and later gets the new one", () =>
  withCopy(async ({ data, stick, copy, restored }) => {
    await writeIn(data, SECOND, randomBytes(300_000));
    const pulledAt = (fatal: number) => (folder: StickFolder) => {
      let writes = 0;
      const write: StickFolder["write"] = (name, content) => {
        writes += 1;
        if (writes === fatal) stick.pullOut();
        return folder.write(name, content);
      };
      return { ...folder, write };
    };

    let fatal = 1;
    for (; (await copy(pulledAt(fatal))) === "failed"; fatal += 1) {
      assert.equal(await readdir(join(stick.stickDirectory, "sda1")), []);
      assert.equal(await restored(), [FIRST]);
      stick.plugIn();
    }
    assert.ok(fatal > 3, "the blocks, the manifest and the index are separate writes");
    assert.equal(await restored(), [FIRST, SECOND]);
  }));

test("gets a damaged block again", () =>
  withCopy(async ({ stick, copy, restored }) => {
    const path = join(stick.contents, FOLDER, (await blocksOn(stick))[0]!);
    await writeFile(path, (await readFile(path)).reverse());
    assert.is(await copy(), "copied");
    assert.equal(await restored(), [FIRST]);
  }));

test("keeps a newer copy from an older card, and its copy from another gateway", () =>
  withCopy(async ({ data, root, stick, copy, restored }) => {
    await cp(data, join(root, "older"), { recursive: true });
    await writeIn(data, SECOND, "later");
    assert.is(await copy(), "copied");
    await mkdir(join(root, "other"));
    await newGatewayIn(join(root, "other"), "elm");

    assert.is(await (await gatewayIn(join(root, "older"), stick)).copy(), "newer");
    assert.is(await (await gatewayIn(join(root, "other"), stick, "elm")).copy(), "newer");
    assert.equal(await restored(), [FIRST, SECOND]);
  }));

test("keeps its copy from a gateway that has lost its ledger, but not from one that was rewound", () =>
  withCopy(async ({ data, world, copy, restored }) => {
    await writeIn(data, SECOND, "later");
    world.height = 0;
    assert.is(await copy(), "newer");
    assert.equal(await restored(), [FIRST]);

    world.height = 3;
    await noteLedgerRewound(data);
    assert.is(await copy(), "copied");
    assert.equal(await restored(), [FIRST, SECOND]);

    world.height = 0;
    assert.is(await copy(), "newer");
  }));

if (hasPrograms(WHAT, "unshare", "nsenter")) test.run();
