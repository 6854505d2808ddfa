/** The notifications' HTTP requests, as a server on loopback receives them. */
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text as bodyOf } from "node:stream/consumers";
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  type HttpChannelOptions,
  httpChannel,
} from "../../../../agent/adapters/notifications/httpChannel.ts";
import { sentNotificationFile } from "../../../../agent/adapters/notifications/sentFile.ts";
import type { NotifiedEvent } from "../../../../agent/ports/notifications.ts";
import { notificationOf } from "../../../../agent/services/notifications/notificationText.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const EVENT: NotifiedEvent = {
  kind: "begun",
  code: "PEER_OFFLINE",
  severity: "error",
  subject: "oak-3",
  since: "2027-01-31T09:31:00.000Z",
  says: "Дом <!channel> (oak-3) is offline.",
  next: "ask @all [Fix it](http://a.example)",
};
const MESSAGE = notificationOf({ street: "oak-road", gateway: "oak-1", timeText: () => "10:31" }, [EVENT]);

type Received = { readonly path: string; readonly headers: IncomingHttpHeaders; readonly body: string };

/** Sends the message to a server that answers with `status`, or never if that is null. */
async function sent(status: number | null, options: Partial<HttpChannelOptions> = {}) {
  const received: Received[] = [];
  const server = createServer(async (request, response) => {
    received.push({
      path: `${request.method} ${request.url}`,
      headers: request.headers,
      body: await bodyOf(request),
    });
    if (status !== null) response.writeHead(status, { location: "/elsewhere" }).end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/secret-topic`;
  const channel = httpChannel({ url, format: "ntfy", stopped: new AbortController().signal, ...options });
  const why = await channel.send(MESSAGE);
  server.closeAllConnections();
  await once(server.close(), "close");
  return { why, received, channel };
}

test("ntfy gets plain text with a title, a priority and the token", () =>
  withTemporaryDirectory(async (directory) => {
    const tokenFile = join(directory, "token");
    await writeFile(tokenFile, "\ufefftk_example\r\n");
    const { why, received } = await sent(200, { tokenFile });
    const { title, priority, authorization } = received[0]?.headers ?? {};
    assert.equal([why, received[0]?.path], [null, "POST /secret-topic"]);
    assert.equal(
      [title, priority, authorization],
      ["oak-1 in oak-road: 1 fault", "high", "Bearer tk_example"],
    );
    assert.is(
      received[0]?.body,
      "Since 10:31: Дом <!channel> (oak-3) is offline.\nWhat to do: ask @all [Fix it](http://a.example)",
    );

    const missing = await sent(200, { tokenFile: join(directory, "none") });
    assert.match(missing.why ?? "", "notify.tokenFile");
    assert.equal(missing.received, []);
  }));

test("a webhook gets JSON, and its text has no markup that a chat service would act on", async () => {
  const { received } = await sent(204, { format: "webhook" });
  const { schema, gateway, text, events } = JSON.parse(received[0]?.body ?? "");
  assert.equal([schema, gateway, events], ["edso.notification/1", "oak-1", [EVENT]]);
  assert.match(text, /^oak-1 in oak-road: 1 fault\nSince 10:31: Дом ‹!channel›/);
  assert.match(text, "ask ＠all ［Fix it］(http：//a.example)");
});

test("a redirect, a refusal, silence and a closed port are failures that do not reveal the URL", async () => {
  const moved = await sent(302);
  const refused = await sent(403);
  const silent = await sent(null, { timeoutMs: 50 });
  assert.equal(
    [moved.why, moved.received.length, refused.why, silent.why, await refused.channel.send(MESSAGE)],
    [
      "the server answered with HTTP status 302",
      1,
      "the server answered with HTTP status 403",
      "the server did not answer in time",
      "the server cannot be reached (ECONNREFUSED)",
    ],
  );
});

test("the record of sent messages survives a restart, and a damaged one counts as empty", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "notified.json");
    assert.is(sentNotificationFile(path).load(), null);
    await sentNotificationFile(path).keep({ channel: "a", events: [EVENT] });
    assert.equal(sentNotificationFile(path).load(), { channel: "a", events: [EVENT] });
    for (const damaged of ["{", '{"channel":"a","events":[{"code":1}]}']) {
      await writeFile(path, damaged);
      assert.is(sentNotificationFile(path).load(), null);
    }
  }));

test.run();
