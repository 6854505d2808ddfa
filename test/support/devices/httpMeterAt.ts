/** Opens the HTTP driver for one meter, with a timeout that a busy machine does not reach. */
import * as assert from "uvu/assert";
import { unixMs } from "../../../agent/core/units.ts";
import { HttpLine, type HttpLineOptions } from "../../../drivers/http/httpLine.ts";
import { type HttpMeterOptions, httpMeter } from "../../../drivers/http/httpMeter.ts";
import { httpDefinition } from "../../../drivers/registry.ts";

export function httpMeterAt(
  path: string,
  id: string,
  options: Partial<HttpLineOptions & HttpMeterOptions> = {},
) {
  const definition = httpDefinition(id);
  assert.ok(definition);
  const line = new HttpLine({ path, login: null, nowMs: () => unixMs(Date.now()), ...options });
  const usual = { definition, unitId: 1, invert: false, timeoutMs: 20_000, isExpected: () => true };
  return { line, meter: httpMeter(line, { ...usual, ...options }) };
}
