/**
 * Answers a controller that holds the key of one flexible device. It can claim only for that device, and it learns
 * nothing about the others, which on a site belong to other flats.
 *
 * @source docs/reference/surplus-outputs.md, "Device keys"
 */
import type { Context } from "hono";
import { isDeviceKeyCall } from "../api/deviceKeyCalls.ts";
import { HOUSEHOLD_ENDPOINTS } from "../api/household/endpoints.ts";
import type { SurplusView } from "../api/surplus.ts";
import { coarseSpareW } from "../core/surplus/coarsePower.ts";
import { NO_GRANT_REASONS } from "../core/surplus/reasons.ts";
import { limitBody, refuse } from "./guards.ts";
import type { HouseholdModules } from "./householdModules.ts";

/** A claim takes about 100 bytes. */
const MAX_BODY_BYTES = 1_024;
/** These reasons apply to the whole home, whereas the others describe one of its devices. */
const HOME_REASONS: readonly (string | null)[] = NO_GRANT_REASONS.slice(
  0,
  NO_GRANT_REASONS.indexOf("no-claim"),
);

type Household = Pick<HouseholdModules, "api" | "hasFlats">;

/** Answers a request with the key of `device`. */
export async function answerDevice(
  context: Context,
  device: string,
  household: Household,
): Promise<Response> {
  const { req } = context;
  if (!isDeviceKeyCall(req.method, req.path)) return refuse(context, 403, "PAGE_DEVICE_KEY", { device });
  const tooLong = await limitBody(MAX_BODY_BYTES)(context, async () => {});
  if (tooLong) return tooLong;
  const asked =
    req.method === "GET" ? undefined : await req.json<{ device?: unknown } | null>().catch(() => null);
  // The agent refuses a body that names no device, and says what is missing.
  if ((asked?.device ?? device) !== device) return refuse(context, 403, "PAGE_DEVICE_KEY", { device });

  // The agent reports a controller that never fetches its advice.
  const url = new URL(req.url);
  url.searchParams.set("reader", device);
  const response = await household.api(
    new Request(url, { method: req.method, body: JSON.stringify(asked) ?? null }),
  );
  if (!response.ok || req.path === HOUSEHOLD_ENDPOINTS.rates.path) return response;
  const advice = adviceFor((await response.json()) as SurplusView, device);
  const isSite = await household.hasFlats().catch(() => true);
  return Response.json(isSite ? withoutOtherFlats(advice) : advice, { status: response.status });
}

/** In a small building, the exact balance shows the other flats' appliances, and `unclaimedW` their grants. */
function withoutOtherFlats({ unclaimedW: _unclaimedW, ...advice }: SurplusView): SurplusView {
  return {
    ...advice,
    streetSpareW: coarseSpareW(advice.streetSpareW),
    ownSpareW: coarseSpareW(advice.ownSpareW),
  };
}

function adviceFor(advice: SurplusView, name: string): SurplusView {
  const devices = advice.devices.filter(({ device }) => device === name);
  const [own] = devices;
  if (own !== undefined)
    return { ...advice, grantW: own.grantW, importW: own.importW, reason: own.reason, devices };
  const reason = HOME_REASONS.includes(advice.reason) ? advice.reason : "no-claim";
  return { ...advice, grantW: 0, importW: 0, reason, devices };
}
