/** The link to a regional service, against servers on loopback, and the setting that names the service. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { askIdentity } from "../../../agent/adapters/region/askIdentity.ts";
import { connectionFailure } from "../../../agent/adapters/region/askService.ts";
import { httpsLink } from "../../../agent/adapters/region/httpsLink.ts";
import { regionSchema } from "../../../agent/config/settings/regionSchema.ts";
import { encodeUploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import type { PostResult } from "../../../agent/ports/region.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { createCertificate } from "../../support/region/serviceProcess.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const ANSWER = { refusal: { code: "UPLOAD_TOO_FREQUENT", detail: "" }, wanted: null, transactions: [] };
const IDENTITY = { name: "Valley", currency: "EUR", gridAdminKey: null, regulatorKey: null };
const LATER = { date: "Mon, 01 Mar 2027 10:00:00 GMT", "retry-after": "Mon, 01 Mar 2027 10:02:00 GMT" };
const ROUTES: Readonly<Record<string, RequestListener>> = {
  busy: (_, response) => response.writeHead(429, { "retry-after": "90" }).end(encodeUploadAnswer(ANSWER)),
  proxy: (_, response) => response.writeHead(503, LATER).end("<html>"),
  moved: (_, response) => response.writeHead(307, { location: "/region/api/v1/identity" }).end(),
  endless: (_, response) => response.write(Buffer.alloc(100_000)),
  region: (_, response) => response.end(JSON.stringify(IDENTITY)),
  other: (_, response) => response.end(JSON.stringify({ ...IDENTITY, gridAdminKey: "02" })),
  stalled: (_, response) => response.write("a"),
};

const codeOf = (result: PostResult) => (result.kind === "failed" ? result.code : result.kind);

if (hasPrograms("the link to a region", "openssl"))
  test("reads an answer, and names every other result", () =>
    withTemporaryDirectory(async (directory) => {
      const caFile = `${directory}/cert.pem`;
      const keyFile = `${directory}/key.pem`;
      createCertificate(caFile, keyFile);
      const server = createServer(
        { cert: readFileSync(caFile), key: readFileSync(keyFile) },
        (request, response) =>
          ROUTES[/^\/(\w+)\/api\/v1\/(uploads|identity)$/.exec(request.url ?? "")?.[1] ?? ""]?.(
            request,
            response,
          ),
      ).listen(0, "127.0.0.1");
      await once(server, "listening");
      const origin = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const post = (route: string, options: object = {}, stopped = new AbortController().signal) =>
        httpsLink({ url: `${origin}/${route}/`, caFile, ...options }).post(Uint8Array.of(1), stopped);
      try {
        assert.equal(await post("busy"), { kind: "answered", answer: ANSWER, retryAfterMs: 90_000 });
        const proxy = await post("proxy");
        assert.equal([codeOf(proxy), proxy.retryAfterMs], ["SENDER_UNREACHABLE", 120_000]);
        assert.is(codeOf(await post("moved")), "SENDER_BAD_ANSWER");
        assert.is(codeOf(await post("endless")), "SENDER_BAD_ANSWER");
        assert.is(codeOf(await post("stalled", { timeoutMs: 100 })), "SENDER_UNREACHABLE");
        assert.is(
          codeOf(await post("stalled", { timeoutMs: 1e9 }, AbortSignal.timeout(50))),
          "SENDER_UNREACHABLE",
        );
        assert.is(codeOf(await post("busy", { caFile: undefined })), "SENDER_CERTIFICATE");
        assert.is(codeOf(await post("busy", { caFile: keyFile })), "SENDER_CA_FILE");
        const caPem = readFileSync(caFile, "utf8");
        assert.is(codeOf(await post("busy", { caFile: undefined, caPem })), "answered");
        assert.equal(await askIdentity({ url: `${origin}/region`, caPem }), IDENTITY);
        for (const route of ["moved", "endless", "other"])
          await failsWith(() => askIdentity({ url: `${origin}/${route}`, caPem }), "SENDER_BAD_ANSWER");
        await failsWith(() => askIdentity({ url: `${origin}/region`, caPem: null }), "SENDER_CERTIFICATE");
      } finally {
        server.close().closeAllConnections();
      }
    }));

test("tells a wrong name and a wrong clock from other failures", () => {
  const errors = [
    { code: "ENOTFOUND", syscall: "getaddrinfo" },
    { code: "CERT_NOT_YET_VALID" },
    { code: "ECONNREFUSED" },
  ];
  assert.equal(
    errors.map((error) => codeOf(connectionFailure(error, "region.test"))),
    ["SENDER_DNS", "SENDER_CLOCK", "SENDER_UNREACHABLE"],
  );
});

test("region.url needs HTTPS, except on loopback", () => {
  const isValid = (url: string) => regionSchema.safeParse({ url }).success;
  const valid = [
    "https://region.test",
    "https://region.test:8443/edso/",
    "http://localhost:1",
    "http://[::1]",
  ];
  const invalid = [
    "http://region.test",
    "http://127.0.0.1.test",
    "https://a:b@region.test",
    "https://region.test/?a",
  ];
  assert.equal([...valid, ...invalid].filter(isValid), valid);
});

test.run();
