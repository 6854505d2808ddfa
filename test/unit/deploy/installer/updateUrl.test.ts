/** The update URL that the installer's packages carry. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { carriedUrl, publishingAdvice, withUpdateUrl } from "../../../../deploy/installer/updateUrl.ts";

const FIRST = "https://first.test/edso";
const EXAMPLE = "https://example.org/edso_arm64.edso-update";

const changed = (updateUrl: string | null, option?: string) =>
  withUpdateUrl({ updateUrl, builds: [] }, option, "");
const isRefusal = (error: { code?: string }) => error.code === "DEPLOY_USAGE";

const test = suite("the installer's update URL");

test("hosts that are reserved for examples are refused, but similar names are not", () => {
  for (const url of [
    EXAMPLE,
    "HTTP://WWW.EXAMPLE.COM:8080/a",
    "https://example.net./a",
    "https://updates.example/a",
  ])
    assert.throws(() => changed(null, url), isRefusal, url);
  for (const url of ["https://myexample.org/a", "https://example.org.uk/a", "https://a.test/example.org"])
    assert.is(changed(null, url).updateUrl, url);
});

test("an example that an earlier release has recorded must be corrected, and is no place to publish", () => {
  assert.throws(() => changed(EXAMPLE), isRefusal);
  assert.not.match(publishingAdvice(changed(EXAMPLE, FIRST)).join(), "example");
});

test("a package removes the gateways' URL only if the folder had one", () => {
  const removed = changed(FIRST, "none");
  const records = [changed(null), changed(FIRST), removed, withUpdateUrl(removed, undefined, "")];
  assert.equal(records.map(carriedUrl), [undefined, FIRST, "none", "none"]);
  assert.match(publishingAdvice(removed).join(), `still check ${FIRST}`);
});

test.run();
