import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { test } from "uvu";
import * as assert from "uvu/assert";
import * as patches from "../../../../deploy/build/patches.ts";
import { withPatches } from "../../../../deploy/build/withPatches.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const ALL = Object.values(patches).flat();

/** Bundles one file with every patch, and returns the names of the patches that the failed build reports. */
function reported(file: string, source: string): Promise<readonly string[]> {
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, file);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, source);
    return withPatches(ALL, (plugins) =>
      build({ entryPoints: [path], bundle: true, packages: "external", write: false, plugins }),
    ).then(
      () => [],
      (error: Error) => error.message.split("no longer apply: ")[1]?.split(", ") ?? Promise.reject(error),
    );
  });
}

test("a build fails and names every patch whose module it does not contain", async () => {
  assert.equal(
    await reported("main.js", ""),
    ALL.map(({ name }) => name),
  );
});

test("a stub applies only in the package that it was written for", async () => {
  assert.not((await reported("fontkit/main.js", 'import "dfa";')).includes("dfa"));
  assert.ok((await reported("other/main.js", 'import "dfa";')).includes("dfa"));
});

test("a rewrite applies only if it recognises everything that it must change", async () => {
  const sorting = "@libp2p/peer-store/dist/src/utils/to-peer-pb.js";
  for (const [file, known, unknown] of [
    [sorting, "a.localeCompare(b);", "x.localeCompare(y);"],
    ["pdf/fontFiles.ts", 'export const A = fontFile("a");', "export const B = fontFile(name);"],
  ] as const) {
    assert.not((await reported(file, known)).includes(file));
    for (const source of ["", `${known}\n${unknown}`])
      assert.ok((await reported(file, source)).includes(file), source);
  }
});

test("zod's schemas of one kind share their traits, and each keeps its own kind", async () => {
  const contents = `import * as z from "zod";
    const [one, other, email, number] = [z.string(), z.string().min(1), z.email(), z.number()];
    export const isShared = one._zod.traits === other._zod.traits;
    export const kinds = [one, email, number].map((schema) =>
      [z.core.$ZodString, z.ZodEmail, z.ZodNumber].map((kind) => schema instanceof kind));`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const { outputFiles } = await withPatches([patches.SHARED_ZOD_TRAITS], (plugins) =>
    build({ stdin, bundle: true, format: "esm", write: false, plugins }),
  );
  const { isShared, kinds } = await import(
    `data:text/javascript,${encodeURIComponent(outputFiles[0]!.text)}`
  );
  assert.ok(isShared);
  assert.equal(kinds, [
    [true, false, false],
    [true, true, false],
    [false, false, true],
  ]);
});

test("zod's schemas without options are shared, and those with a message or a description are not", async () => {
  const contents = `import * as z from "zod";
    const same = (create) => create() === create();
    export const shared = [z.string, () => z.array(z.int().nullable()), () => z.string("text"), () => z.array(z.int(), "list")].map(same);
    export const descriptions = [z.string().describe("A name."), z.string()].map((one) => one.description);
    export const message = z.string("not a text").safeParse(1).error.issues[0].message;`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const { outputFiles } = await withPatches([patches.SHARED_ZOD_SCHEMAS], (plugins) =>
    build({ stdin, bundle: true, format: "esm", write: false, plugins }),
  );
  const found = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0]!.text)}`);
  assert.equal(
    [found.shared, found.descriptions, found.message],
    [[true, true, false, false], ["A name.", undefined], "not a text"],
  );
});

test("a server answers as it does with Node's classes, without loading Node's fetch, TLS or HTTP/2", () =>
  withTemporaryDirectory(async (directory) => {
    const contents = `import { once } from "node:events";
      import { request } from "node:http";
      import { Readable } from "node:stream";
      import { createAdaptorServer } from "@hono/node-server";
      import { Hono } from "hono";
      import { bodyLimit } from "hono/body-limit";
      import { streamSSE } from "hono/streaming";
      const app = new Hono()
        .use(bodyLimit({ maxSize: 8 }))
        .post("/json", async ({ req, json }) => json(await req.json(), 202, { etag: req.header("host") }))
        .post("/forward", async ({ req }) => app.fetch(new Request("http://other/json", { method: "POST", headers: { host: "other" }, body: await req.text() })))
        .post("/bytes", async ({ req }) => new Response(Readable.toWeb(Readable.from([new Uint8Array(await req.arrayBuffer())]))))
        .post("/events", (context) => streamSSE(context, (stream) => stream.writeSSE({ data: "one" })));
      const server = createAdaptorServer({ fetch: app.fetch, overrideGlobalObjects: false }).listen("server.sock", async () => {
        const answers = [];
        for (const [path, body] of [
          ["/json", "[1]"], ["/json", "[1,2,3,4,5]"], ["/forward", "[2]"], ["/bytes", "three"], ["/events", ""],
        ]) {
          const asked = request({ socketPath: "server.sock", method: "POST", path, agent: false }).end(body);
          const [answer] = await once(asked, "response");
          answers.push([answer.statusCode, answer.headers.etag, String(await answer.toArray())]);
        }
        const loaded = process.moduleLoadList.filter((name) => /^NativeModule (.*undici|tls|http2)$/.test(name));
        console.log(JSON.stringify({ answers, loaded }));
        server.close();
      });`;
    const stdin = { contents, resolveDir: import.meta.dirname };
    const outfile = join(directory, "server.cjs");
    const served = async (applied: typeof patches.WITHOUT_FETCH) => {
      await withPatches(applied, (plugins) =>
        build({ stdin, bundle: true, platform: "node", outfile, plugins }),
      );
      return JSON.parse(
        execFileSync(process.execPath, [outfile], { cwd: directory, encoding: "utf8", env: {} }),
      );
    };
    const own = await served([]);
    const patched = await served(patches.WITHOUT_FETCH);
    assert.equal([patched, own.loaded.length], [{ answers: own.answers, loaded: [] }, 3]);
    assert.equal(
      own.answers.map(([status]: number[]) => status),
      [202, 413, 202, 200, 200],
    );
  }));

test.run();
