/** Sets up a gateway that is alone in its street, as an installer would. */

import { join } from "node:path";
import * as assert from "uvu/assert";
import { freePorts } from "../base/freePorts.ts";
import { edso } from "./demoProcess.ts";

/** The options of the setup. */
export type SoloOptions = {
  readonly directory: string;
  readonly line: string;
  /** The meter, written as on the command line. */
  readonly meter: string;
  /** Further arguments of `edso init`. */
  readonly more?: readonly string[];
  /** By default, an interval is a quarter hour, and the test runs on a stepped clock. */
  readonly intervalSeconds?: number;
};

/** Sets a gateway up, and returns its data directory. The program must already be bundled. */
export async function setUpSolo({
  directory,
  line,
  meter,
  more = [],
  intervalSeconds = 900,
}: SoloOptions): Promise<string> {
  const data = join(directory, "solo");
  const [port] = await freePorts(1);
  const address = `/ip4/127.0.0.1/tcp/${port}`;
  const place = ["--listen", address, "--address", address, "--line", line, "--meter", meter, ...more];
  const made = await edso("init", "--name", "solo", "--street", "lab", "--data", data, ...place);
  assert.is(made.code, 0, made.stderr);
  const rules = ["--street", "lab", "--interval-seconds", String(intervalSeconds), "--mode", "grid-tied"];
  const files = ["--out", join(data, "genesis.cbor"), "--admin-keys", join(directory, "admin")];
  const signed = await edso("admin", "genesis", ...files, ...rules, join(data, "enrolment.cbor"));
  assert.is(signed.code, 0, signed.stderr);
  return data;
}
