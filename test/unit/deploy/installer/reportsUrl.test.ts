/** The address for health reports that the installer's packages carry. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { shownReportsUrl, withReportsUrl } from "../../../../deploy/installer/reportsUrl.ts";

const ADDRESS = "https://gateways:s3cret%2F@fleet.test/api/v1/write";
const NEW_FOLDER = { updateUrl: null, builds: [] };

const test = suite("the installer's address for reports");

test("a folder keeps its address until an option changes or removes it", () => {
  const given = withReportsUrl(NEW_FOLDER, ADDRESS, "");
  assert.is(withReportsUrl(given, undefined, "").reportsUrl, ADDRESS);
  assert.is(shownReportsUrl(given), "https://fleet.test/api/v1/write");
  assert.equal(withReportsUrl(given, "none", ""), NEW_FOLDER);
});

test("an address that cannot work, or that would send its login in clear, is refused without its password", () => {
  for (const [address, cause] of [
    ["http://gateways:s3cret@fleet.test/api/v1/write", "https"],
    ["https://gateways:s3cret x@fleet.test/api/v1/write", "spaces"],
    ["https://gateways:12/s3cret@fleet.test/api/v1/write", "%2F"],
    ["https://gateways:s3cret#@fleet.test/api/v1/write", "%23"],
    ["https://gateways:s3cret%@fleet.test/api/v1/write", "%25"],
    ["https://gateways:@fleet.test/api/v1/write", "without a password"],
    ["https://gateways:s3cret@fleet.example.org/api/v1/write", "example"],
    ["https://gateways:s3cret@fleet.test", "/api/v1/write"],
  ])
    assert.throws(
      () => withReportsUrl(NEW_FOLDER, address, ""),
      ({ code, explanation: { why } }) =>
        code === "DEPLOY_USAGE" && why.includes(cause) && !why.includes("s3cret"),
      address,
    );
});

test.run();
