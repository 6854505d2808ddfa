/** The routes for the gateway's settings. They need the owner or the installer, and giving data away needs the owner. */

import { type Context, Hono } from "hono";
import * as z from "zod";
import { AppError } from "../../app/failures/appError.ts";
import { type ConnectionChange, changeConnection } from "../../app/settings/connections.ts";
import { readSettings } from "../../app/settings/readSettings.ts";
import { testEvccFetches } from "../../app/settings/testEvccFetches.ts";
import { testRelayBoard } from "../../app/settings/testRelayBoard.ts";
import { deviceKey, evccSettings, homeAssistantSettings } from "../../app/surplus/controllers.ts";
import { type ConnectionForm, connectionForm, SECRET_FIELDS } from "../../config/settings/connectionForm.ts";
import { actsForHousehold, auditOf, isOwner, ownerOrInstaller } from "../access/visitors.ts";
import { ownAddressOf } from "../clients.ts";
import { refuse, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import { settingsView } from "./settingsView.ts";

const text = z.string().max(300);
const revision = z.looseObject({ revision: text });
const saveRequest = revision.transform(({ revision: _, ...form }): unknown => form).pipe(connectionForm);
const removeRequest = z.strictObject({
  revision: text,
  remove: z.enum(["notify", "mqtt", "evcc", "boostRelay"]),
});
const controllerRequest = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("key"), device: text }),
  z.strictObject({ kind: z.literal("evcc"), gatewayUrl: text }),
  z.strictObject({
    kind: z.literal("home-assistant"),
    gatewayUrl: text,
    device: text,
    ratedW: z.number(),
    switchEntity: text,
    powerEntity: text,
  }),
]);

export function settingsRoutes(parts: PageParts): Hono {
  const { modules } = parts;
  const app = new Hono().use(ownerOrInstaller(parts));
  const alone = oneAtATime(parts.work);
  app.get("/", async (context) => {
    const view = await settingsView(modules, await isOwner(context, parts));
    const hasWifi = (await modules.wifi.state()) !== null;
    return context.json({ ...view, ownAddress: ownAddressOf(context), hasWifi });
  });
  app.post(
    "/save",
    withValidBody(saveRequest, async (context, sealed) => {
      if (!(await mayConnect(context, parts, sealed))) return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
      const { revision } = await context.req.json<{ revision: string }>();
      return save(context, parts, { revision, form: await decrypted(context, parts, sealed) });
    }),
  );
  app.post(
    "/remove",
    withValidBody(removeRequest, (context, change) => save(context, parts, change)),
  );
  app.post(
    "/test",
    withValidBody(connectionForm, async (context, sealed) => {
      const form = await decrypted(context, parts, sealed);
      await alone(() => test(parts, form));
      return context.json({});
    }),
  );
  app.post("/report", async (context) => {
    const { gatherReport, reportText } = await import("../../app/doctor/supportReport.ts");
    const report = await alone(() => gatherReport({ config: modules.settings.file() }, modules.settings));
    return context.json({ text: reportText(report), hasLog: report.leftOut.length === 0 });
  });
  const answer = withValidBody(controllerRequest, async (context, asked) =>
    context.json(await parts.owner.change(() => connectController(context, parts, asked))),
  );
  app.post("/controller", async (context) =>
    (await isOwner(context, parts)) ? answer(context) : refuse(context, 401, "PAGE_NOT_SIGNED_IN"),
  );
  return app;
}

/** Once the household has a password, it alone chooses the servers that learn of it or its figures. */
async function mayConnect(context: Context, parts: PageParts, { kind }: ConnectionForm): Promise<boolean> {
  return ["relays", "neighbours", "boostRelay"].includes(kind) || actsForHousehold(context, parts);
}

/** A relay board is on a bus, which the web UI may use. A server may be on the internet, which it may not. */
async function test({ modules }: PageParts, form: ConnectionForm): Promise<void> {
  const { settings, bench, outbound } = modules;
  if (form.kind === "boostRelay")
    return testRelayBoard(form, { file: settings.file(), ports: await bench.ports() }, settings);

  await outbound("test-connection", form);
  if (form.kind === "evcc") await testEvccFetches(form.url, settings.file(), settings);
}

async function save(context: Context, parts: PageParts, change: ConnectionChange): Promise<Response> {
  const { settings, bench } = parts.modules;
  const subject = "form" in change ? change.form.kind : change.remove;
  const onSaved = () => auditOf(context, parts)({ action: "settings-changed", subject });
  const changed = await changeConnection(
    change,
    { file: settings.file(), ports: await bench.ports(), onSaved },
    settings,
  );
  return context.json(changed);
}

async function decrypted(
  context: Context,
  { secrets }: PageParts,
  form: ConnectionForm,
): Promise<ConnectionForm> {
  const fields: Record<string, unknown> = { ...form };
  for (const name of SECRET_FIELDS) if (name in form) fields[name] = await secrets.field(context, name);
  return fields as ConnectionForm;
}

async function connectController(
  context: Context,
  parts: PageParts,
  asked: z.infer<typeof controllerRequest>,
) {
  const { settings, household } = parts.modules;
  const { config } = readSettings(settings.file(), settings);
  const gateway = {
    ...settings,
    config,
    owner: () => ({ files: household.files, audit: auditOf(context, parts) }),
  };
  if (asked.kind === "key") return { key: await deviceKey(asked.device, gateway) };
  return asked.kind === "evcc"
    ? evccSettings(asked.gatewayUrl, gateway)
    : homeAssistantSettings(asked, gateway);
}

/** A test starts a process, and a report may test the meters. A small computer has room for one of them. */
function oneAtATime(work: Set<object>) {
  const mark = {};
  return async <Result>(act: () => Promise<Result>): Promise<Result> => {
    if (work.has(mark)) throw new AppError("PAGE_BUSY");
    work.add(mark);
    return act().finally(() => work.delete(mark));
  };
}
