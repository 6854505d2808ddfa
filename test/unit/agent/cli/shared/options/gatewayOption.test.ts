/** Which configuration a command takes when several could be meant. */

import { existsSync } from "node:fs";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { configPath } from "../../../../../../agent/config/settings/configPath.ts";

const test = suite("configuration of a command");

test("an option takes precedence over the environment, and that over the service's configuration", () => {
  const env = { EDSO_CONFIG: "/srv/edso.yaml" };
  assert.is(configPath({ config: "mine.yaml", data: "dep1" }, env), "mine.yaml");
  assert.is(configPath({ data: "dep1" }, env), "dep1/edso.yaml");
  assert.is(configPath({}, env), "/srv/edso.yaml");
});

test("the administrator's configuration takes precedence over the gateway's generated one", () => {
  const written = "/etc/edso/edso.yaml";
  const made = "/var/lib/edso/edso.yaml";
  const none = "/etc/edso/edso.yaml";
  const there = (...paths: readonly string[]) => configPath({}, {}, (path) => paths.includes(String(path)));
  assert.equal([there(written, made), there(written), there(made), there()], [written, written, made, none]);
  assert.is(configPath({}, {}), existsSync(made) && !existsSync(written) ? made : written);
});

test.run();
