/** The routes of the setup wizard, which need the setup code. */

import type { Context, Hono, MiddlewareHandler } from "hono";
import type * as z from "zod";
import { signInByCode } from "./access/codeSignIn.ts";
import { setupStateFor } from "./access/measurements.ts";
import { auditOf, isInstaller } from "./access/visitors.ts";
import { attachAs } from "./attachment.ts";
import { refuse, withValidBody } from "./guards.ts";
import { Lockout } from "./lockout.ts";
import type { PageParts } from "./pageParts.ts";
import type { PageState } from "./pageState.ts";
import {
  acceptTermsRequest,
  admitRequest,
  confirmRequest,
  createStreetRequest,
  deviceLoginRequest,
  emptyRequest,
  householdNameRequest,
  householdRequest,
  inviteRequest,
  joinRequest,
  meterKeyRequest,
  namedTermsRequest,
  openPortRequest,
  savedKeyRequest,
  scanRequest,
  sessionRequest,
} from "./requestSchemas.ts";

/** Registers an action, which responds with the new state. */
type Serve = <Asked>(
  name: string,
  schema: z.ZodType<Asked>,
  act: (asked: Asked, context: Context) => Promise<void> | Promise<Partial<PageState>>,
) => void;

/** Registers the routes below `base`. Call it last, because it refuses all other paths without a setup session. */
export function serveSetup(app: Hono, parts: PageParts, base: string): void {
  app.post(`${base}/session`, sessionRoute(parts));
  // Having no session yet is normal, so respond with null instead of an error that the browser would log.
  app.get(`${base}/state`, async (context) =>
    context.json((await isInstaller(context, parts)) ? await setupStateFor(context, parts) : null),
  );
  app.use(`${base}/*`, signedIn(parts));
  const serve: Serve = (name, schema, act) =>
    app.post(
      `${base}/${name}`,
      withValidBody(schema, async (context, asked) => {
        const extraState = await act(asked, context);
        return context.json({ ...(await setupStateFor(context, parts)), ...extraState });
      }),
    );
  serveFounding(serve, parts);
  serveJoining(serve, parts);
  serveSealedKey(app, parts, base);
}

function serveFounding(serve: Serve, { installer, secrets }: PageParts): void {
  serve("scan", scanRequest, ({ sweep, port }) => installer.search(sweep, port));
  serve("scan/stop", emptyRequest, () => installer.stopSearch());
  serve("scan/key", meterKeyRequest, async ({ id }, context) =>
    installer.tryMeterKey(id, await secrets.field(context, "keys")),
  );
  serve("scan/login", deviceLoginRequest, async ({ id }, context) =>
    installer.logInToDevice(id, await secrets.field(context, "secret")),
  );
  serve("household", householdRequest, (asked) => installer.make(asked));
  serve("household/name", householdNameRequest, ({ name }) => installer.rename(name));
  serve("household/port", openPortRequest, ({ isAllowed }) => installer.allowPort(isAllowed));
  serve("street/leave", emptyRequest, () => installer.leave());
  serve("street/accept", acceptTermsRequest, (shown) => installer.acceptTerms(shown));
  serve("street/terms", namedTermsRequest, (asked) => {
    if (asked === null) return installer.decide(null);
    const { displayName, ...terms } = asked;
    return installer.decide(terms, displayName);
  });
  serve("street/confirm", confirmRequest, async ({ name }, context) =>
    installer.confirm(name, await secrets.field(context, "code")),
  );
  serve("street/begin", createStreetRequest, async (asked, context) =>
    installer.begin(await secrets.field(context, "passphrase"), asked),
  );
  serve("street/key/saved", savedKeyRequest, ({ sealedKey }) =>
    installer.forgetSealedKey(bytesOf(sealedKey)),
  );
}

function serveJoining(serve: Serve, parts: PageParts): void {
  const { installer, secrets } = parts;
  serve("street/invite", inviteRequest, async (asked, context) => {
    const invitation = await installer.invite(
      asked,
      bytesOf(asked.sealedKey),
      await secrets.field(context, "passphrase"),
    );
    await auditOf(context, parts)({ action: "invited", subject: asked.name });
    return { invitation };
  });
  serve("street/join", joinRequest, async ({ addresses, isAutomatic = false }, context) =>
    installer.join(await secrets.field(context, "code"), addresses, isAutomatic),
  );
  serve("street/admit", admitRequest, async ({ name, sealedKey }, context) => {
    const code = await secrets.field(context, "code");
    const passphrase = await secrets.field(context, "passphrase");
    await installer.admit(name, code, bytesOf(sealedKey), passphrase);
    await auditOf(context, parts)({ action: "admitted", subject: name });
  });
}

function sessionRoute(parts: PageParts): (context: Context) => Promise<Response> {
  const lockout = new Lockout(() => performance.now());
  return withValidBody(sessionRequest, async (context) => {
    const typed = await parts.secrets.field(context, "code");
    const refusal = await parts.owner.change(async () =>
      signInByCode(context, parts, { role: "setup", typed, code: await parts.modules.claimCode(), lockout }),
    );
    return refusal ?? context.json(await setupStateFor(context, parts));
  });
}

function signedIn(parts: PageParts): MiddlewareHandler {
  return async (context, next) =>
    (await isInstaller(context, parts)) ? next() : refuse(context, 401, "PAGE_NO_SESSION");
}

function serveSealedKey(app: Hono, { installer, modules }: PageParts, base: string): void {
  app.get(`${base}/street/key`, async (context) => {
    const sealed = await installer.sealedKey();
    if (sealed === null) return refuse(context, 404, "PAGE_NO_KEY");
    const place = await modules.founding.own();
    const street = place.kind === "member" ? place.microgridId : "street";
    attachAs(context, `${street}-key.edso`);
    return context.body(Uint8Array.from(sealed));
  });
}

function bytesOf(base64: string): Uint8Array {
  return Uint8Array.from(Buffer.from(base64, "base64"));
}
