/** Puts nginx in front of a web UI, with the configuration from the guide: `npm run rig -- page-proxy`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as assert from "uvu/assert";
import { checkHttpsProxy } from "../../support/web/httpsProxyCheck.ts";
import { optionsOrExit, positionalsOf } from "../rig.ts";

optionsOrExit({
  name: "page-proxy",
  usage: "npm run rig -- page-proxy",
  read: (args) => positionalsOf(args, 0),
});
const POLL_MS = 50;
const guide = await readFile("docs/reference/access.md", "utf8");

await checkHttpsProxy(async ({ port, pagePort, directory }) => {
  const server = (/```nginx\n([^`]+)```/.exec(guide)?.[1] ?? "")
    .replace("listen 443", `listen 127.0.0.1:${port}`)
    .replaceAll("/etc/ssl/energy", directory)
    .replace("127.0.0.1:80;", `127.0.0.1:${pagePort};`);
  const kinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
  const paths = kinds.map((kind) => `${kind}_temp_path ${kind};`).join(" ");
  const main = "daemon off; master_process off; pid nginx.pid; events {}";
  await writeFile(join(directory, "nginx.conf"), `${main} http { access_log off; ${paths} ${server} }`);
  const nginx = spawn("nginx", ["-p", directory, "-c", "nginx.conf", "-e", "stderr"], { stdio: "inherit" });
  await once(nginx, "spawn");
  while (!existsSync(join(directory, "nginx.pid"))) {
    assert.is(nginx.exitCode, null, "nginx did not start");
    await sleep(POLL_MS);
  }
  return async () => {
    nginx.kill();
    await once(nginx, "exit");
  };
});
console.log("nginx with the guide's configuration passes every check");
