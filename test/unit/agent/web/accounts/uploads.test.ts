/** An upload of several files. */
import { Hono } from "hono";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { serveUpload } from "../../../../../agent/web/accounts/uploads.ts";

function served(limits) {
  const app = new Hono().onError((error, context) => context.json({ code: error.code }));
  const filesOf = serveUpload(app, limits);
  const send = async (query, body) => {
    const headers = { host: "localhost", origin: "http://localhost", "content-length": `${body.length}` };
    return (
      await app.request(`/upload?${query}`, { method: "POST", headers, body }, { incoming: {} })
    ).json();
  };
  return { send, namesOf: (id) => filesOf(id).map(({ name }) => name) };
}

test("a file is added only to the newest upload, and a new upload replaces all files", async () => {
  const { send, namesOf } = served({ maxUploadBytes: 4, maxTotalUploadBytes: 8 });
  const first = await send("name=a", "aaaa");
  const both = await send(`name=b&after=${first.id}`, "bbbb");
  assert.equal(namesOf(both.id), ["a", "b"]);
  assert.is((await send(`name=c&after=${first.id}`, "c")).code, "PAGE_UPLOAD_GONE");
  assert.equal(namesOf((await send("name=b", "bbbb")).id), ["b"]);
  assert.throws(
    () => namesOf(both.id),
    ({ code }) => code === "PAGE_UPLOAD_GONE",
  );
});

test("on a gateway, the files together have the limit of one", async () => {
  const { send } = served({ maxUploadBytes: 4 });
  const { id } = await send("name=a", "aa");
  assert.match(JSON.stringify(await send(`name=b&after=${id}`, "bbb")), "PAGE_TOO_LONG");
});

test.run();
