/** The web UI behind a reverse proxy that ends TLS. The rig `page-proxy` runs the same checks with nginx. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { createServer } from "node:https";
import { pipeline } from "node:stream";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { pageSchema } from "../../../agent/config/settings/pageSchema.ts";
import { checkHttpsProxy } from "../../support/web/httpsProxyCheck.ts";

const test = suite("the web UI behind an HTTPS proxy");

test("signs in with secure cookies, streams, and locks out each client separately", () =>
  checkHttpsProxy(async ({ port, pagePort, cert, key }) => {
    const proxy = createServer({ cert: readFileSync(cert), key: readFileSync(key) }, (asked, answer) => {
      const chain = [asked.headers["x-forwarded-for"] ?? [], asked.socket.remoteAddress].flat().join(", ");
      const headers = { ...asked.headers, "x-forwarded-for": chain };
      const target = {
        host: "127.0.0.1",
        port: pagePort,
        path: asked.url,
        method: asked.method,
        agent: false,
      };
      const passed = request({ ...target, headers }, (response) =>
        pipeline(response, answer.writeHead(response.statusCode ?? 502, response.headers), () => {}),
      );
      pipeline(asked, passed, () => {});
    });
    await once(proxy.listen(port, "127.0.0.1"), "listening");
    return async () => {
      proxy.closeAllConnections();
      await once(proxy.close(), "close");
    };
  }));

test("the origin is HTTPS without a path, and a proxy needs one", () => {
  assert.ok(pageSchema.safeParse({ origin: "https://a.example:8443", proxy: "192.168.1.5" }).success);
  for (const origin of [
    "http://a.example",
    "https://a.example/",
    "https://a.example/edso",
    "a.example",
    undefined,
  ])
    assert.not.ok(pageSchema.safeParse({ origin, proxy: "192.168.1.5" }).success, origin);
});

test.run();
