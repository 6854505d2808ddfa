/** Nobody but a gateway itself can use up its share of the service. */
import { test } from "uvu";
import {
  AT_ONCE,
  type Origin,
  RATES,
  UploadLimits,
} from "../../../../../agent/region/ingest/uploadLimits.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const LIMITED = "UPLOAD_TOO_FREQUENT";
const from = (key: string, address = "192.0.2.1"): Origin => ({ address, key });
const verified = async () => ({ wanted: {} });
const unknown = async () => ({ wanted: null });

function upload(
  limits: UploadLimits,
  origin: Origin,
  work: () => Promise<{ wanted: object | null }> = verified,
) {
  return limits.examine(origin, () => limits.signed(origin, 1, work));
}

test("members that use up the street's share do not lock out a quiet gateway", async () => {
  const limits = new UploadLimits(() => 0);
  for (let sent = 0; sent < RATES.street.burst; sent++) await upload(limits, from(`dep${sent % 3}`));
  await failsWith(() => upload(limits, from("dep1")), LIMITED);
  await upload(limits, from("dep4"));
});

test("strangers at a gateway's address fill only their own queue", async () => {
  const limits = new UploadLimits(() => 0);
  await upload(limits, from("dep1"));
  for (let sent = 0; sent < RATES.strangers.burst; sent++) await upload(limits, from(`${sent}`), unknown);
  await upload(limits, from("dep2"));
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const queued = Array.from({ length: AT_ONCE.queuedOfOneAddress }, (_, place) =>
    upload(limits, from(`${place}`), () => released.then(verified)),
  );
  await failsWith(() => upload(limits, from("another"), unknown), LIMITED);
  for (const origin of [from("dep1"), from("dep2"), from("dep3", "192.0.2.2")]) await upload(limits, origin);
  release();
  await Promise.all(queued);
});

test("strangers' large bodies leave places for gateways, and a street takes only its own", async () => {
  const limits = new UploadLimits(() => 0);
  await upload(limits, from("dep1"));
  for (let place = 0; place < AT_ONCE.largeOfStrangers; place++)
    limits.admitLarge(from("dep1", `198.51.100.${place}`));
  await failsWith(() => limits.admitLarge(from("dep1", "198.51.100.99")), LIMITED);
  const leaves = Array.from({ length: AT_ONCE.largeOfOneStreet }, () => limits.admitLarge(from("dep1")));
  await failsWith(() => limits.admitLarge(from("dep1")), LIMITED);
  for (const leave of leaves) leave(0);
  limits.admitLarge(from("dep1"))(RATES.largeBytes.burst);
  await failsWith(() => limits.admitLarge(from("dep1")), LIMITED);
});

test.run();
