/** The part of the surface that can be read from the product's modules and sources, without starting a process. */
import { outputJsonSchemas } from "../../agent/api/printed/outputs.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { codePhrases } from "./codePhrases.ts";
import { columnPhrases } from "./columnPhrases.ts";
import { commandPhrases } from "./commandPhrases.ts";
import { filePhrases } from "./filePhrases.ts";
import { literalPhrases } from "./literalPhrases.ts";
import { metricPhrases } from "./metricPhrases.ts";
import { mqttPhrases } from "./mqttPhrases.ts";
import { outputPhrases } from "./outputPhrases.ts";
import { regionPhrases } from "./regionPhrases.ts";
import { routePhrases } from "./routePhrases.ts";
import type { Surface } from "./surface.ts";

/** Returns those phrases of today's product. */
export function declared(): Promise<Surface> {
  return withTemporaryDirectory(async (directory) =>
    Object.assign(
      {},
      await commandPhrases(),
      codePhrases(),
      ...[...outputJsonSchemas()].map(([name, schema]) => outputPhrases(schema, name)),
      await routePhrases(),
      await regionPhrases(),
      await filePhrases(directory),
      await columnPhrases(directory),
      await metricPhrases(),
      await mqttPhrases(),
      literalPhrases(),
    ),
  );
}
