/**
 * The routes for changes of the home's meters. They need the owner's session or a setup session.
 *
 * @source docs/reference/web-ui.md
 */

import { type Context, Hono } from "hono";
import * as z from "zod";
import { addMeter, meterRequest, withdrawRequest } from "../../app/meters/addMeter.ts";
import { replaceMeter } from "../../app/meters/replaceMeter.ts";
import { readSettings } from "../../app/settings/readSettings.ts";
import { Turns } from "../../base/turns.ts";
import { METER_SERIAL } from "../../core/membership/enrolment.ts";
import { measurementsOnly, readsMeasurements } from "../access/measurements.ts";
import { auditOf, ownerOrInstaller } from "../access/visitors.ts";
import { withValidBody } from "../guards.ts";
import { typedMeterKey } from "../meterKeys.ts";
import { MeterScanner } from "../meterScanner.ts";
import type { PageParts } from "../pageParts.ts";
import {
  deviceLoginRequest,
  emptyRequest,
  householdRequest,
  meterKeyRequest,
  scanRequest,
} from "../requestSchemas.ts";
import { serveApprovals } from "./approvalRoutes.ts";
import { connectedMeter, withConfiguredLines } from "./homeScanner.ts";
import { metersView, type ScanView } from "./meterViews.ts";

/** The highest register that the ledger takes. */
const MAX_WH = 2 ** 40;
const chosenMeter = householdRequest.shape.meters.element.omit({ generationBehind: true });
const readings = z.array(z.int().min(0).max(MAX_WH)).min(1).max(2).nullable();
const changeRequest = z.strictObject({ revision: z.hex().max(64) });
const addRequest = changeRequest.extend({
  meter: chosenMeter.refine(({ role, fuel }) => (fuel !== null) === (role === "generation")).nullable(),
  feedIn: z.enum(["behind", "separate"]).nullable(),
});
const replaceRequest = changeRequest.extend({
  oldSerial: z.string().regex(METER_SERIAL),
  meter: chosenMeter.omit({ role: true, fuel: true }),
  oldEndWh: readings,
  newStartWh: readings,
});

export function meterRoutes(parts: PageParts): Hono {
  const { meters: access, bench, logger } = parts.modules;
  const tools = withConfiguredLines(
    bench,
    () => readSettings(access.configFile(), access.settings).config.lines,
  );
  const scanner = new MeterScanner(tools, logger);
  const app = new Hono().use(ownerOrInstaller(parts));
  app.use("/scan/*", measurementsOnly(parts));
  app.on("POST", ["/add", "/replace"], measurementsOnly(parts));
  app.get("/", async (context) =>
    context.json(await metersView(access, await readsMeasurements(context, parts))),
  );
  app.get("/request", async (context) => {
    const { name, bytes } = await meterRequest(access);
    context.header("content-type", "application/octet-stream");
    context.header("content-disposition", `attachment; filename="${name}-meters.edso"`);
    return context.body(Uint8Array.from(bytes));
  });
  serveScan(app, parts, scanner, tools.ports);
  serveChanges(app, parts, scanner);
  serveApprovals(app, parts);
  return app;
}

function serveScan(
  app: Hono,
  { secrets }: PageParts,
  scanner: MeterScanner,
  ports: () => Promise<readonly string[]>,
): void {
  app.get("/scan", async (context) => {
    const view: ScanView = {
      ports: await ports(),
      scan: scanner.scan,
      meters: scanner.watch(),
      devices: scanner.devices(),
    };
    return context.json(view);
  });
  const serve = <Asked>(
    path: string,
    schema: z.ZodType<Asked>,
    act: (asked: Asked, context: Context) => Promise<void>,
  ) =>
    app.post(
      path,
      withValidBody(schema, async (context, asked) => {
        await act(asked, context);
        return context.json({});
      }),
    );
  serve("/scan", scanRequest, async ({ sweep, port }) =>
    port === undefined ? scanner.search(await ports(), sweep) : scanner.searchAt(port, sweep),
  );
  serve("/scan/stop", emptyRequest, () => scanner.stop());
  serve("/scan/key", meterKeyRequest, async ({ id }, context) =>
    scanner.tryKey(id, typedMeterKey(await secrets.field(context, "keys"))),
  );
  serve("/scan/login", deviceLoginRequest, async ({ id }, context) =>
    scanner.logIn(id, await secrets.field(context, "secret")),
  );
}

function serveChanges(app: Hono, parts: PageParts, scanner: MeterScanner): void {
  const { meters: access } = parts.modules;
  const turns = new Turns();
  /** `prepare` takes what it needs from the scan, and returns the change with its subject for the audit log. */
  const serve = <Asked>(
    path: string,
    schema: z.ZodType<Asked>,
    prepare: (asked: Asked) => readonly [string, () => Promise<void>],
  ) =>
    app.post(
      path,
      withValidBody(schema, (context, asked) =>
        turns.take(async () => {
          const [subject, change] = prepare(asked);
          // The agent has to open the bus when it starts again.
          await scanner.stop();
          await change();
          await scanner.forget();
          await auditOf(context, parts)({ action: "meters-changed", subject });
          return context.json({});
        }),
      ),
    );
  serve("/replace", replaceRequest, (asked) => {
    const meter = connectedMeter(scanner, asked.meter);
    return [`${asked.oldSerial} → ${meter.serial}`, () => replaceMeter(access, { ...asked, meter })];
  });
  serve("/add", addRequest, (asked) => {
    const meter = asked.meter && { ...asked.meter, ...connectedMeter(scanner, asked.meter) };
    return [meter === null ? "" : `+ ${meter.serial}`, () => addMeter(access, { ...asked, meter })];
  });
  serve("/withdraw", changeRequest, ({ revision }) => ["", () => withdrawRequest(access, revision)]);
}
