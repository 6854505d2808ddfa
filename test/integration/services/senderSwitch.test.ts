/** Real agents on a fake clock follow the street's link to a region, without a restart. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { RegionLink } from "../../../agent/core/ledger/state/regionState.ts";
import type { RegionAccess, RegionAddress } from "../../../agent/ports/region.ts";
import { byAdmin } from "../../support/ledger/governedChain.ts";
import { StandInRegion } from "../../support/region/standInRegion.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const ENERGIES = { dep1: [500, 200], dep2: [0, 400] } as const;
const SETTING = "https://region.test";
const linkTo = (url: string, caPem: string | null = null): RegionLink => ({
  kind: "connected",
  url,
  caPem,
  delegates: null,
});

/** Starts two gateways, of which only `dep2` has `region.url`. */
async function started() {
  const region = new StandInRegion(() => street);
  const opened = [] as RegionAddress[];
  const posted = new Set<string>();
  const accessOf = (name: string): RegionAccess => {
    const { link, publicGenesis } = region.accessOf(name, true);
    const counted = (url: string): NonNullable<typeof link> => ({
      url,
      post: (...request) => {
        posted.add(url);
        return link!.post(...request);
      },
    });
    return {
      publicGenesis,
      linkTo: async ({ url, caPem }) => {
        opened.push({ url, caPem });
        return counted(url);
      },
      ...(name === "dep2" && { link: counted(SETTING) }),
    };
  };
  const street: MemoryStreet = new MemoryStreet({
    gateways: 2,
    moreModules: (name) => ({ region: accessOf(name) }),
  });
  await street.start();
  let sequence = 0;
  /** Returns the URLs that get requests in the intervals after the link's block. */
  const decide = async (link: RegionLink | null) => {
    const signed = byAdmin(street.context, ++sequence, { kind: "region", link });
    assert.is((await street.gateway("dep1").agent.governance.take(signed)).kind, "accept");
    await street.pass(2, ENERGIES);
    posted.clear();
    await street.pass(3, ENERGIES);
    return [...posted];
  };
  const shown = async (name: string) => {
    const { region, health } = await street.gateway(name).agent.status();
    const faults = health?.faults.filter(({ part }) => part === "region") ?? [];
    return [region?.url ?? null, ...faults.map(({ code, severity }) => `${severity} ${code}`)];
  };
  return { street, region, opened, decide, shown };
}

test("every gateway uploads to the service on the ledger, which replaces its own setting", async () => {
  const { street, region, opened, decide, shown } = await started();
  assert.equal([await shown("dep1"), await shown("dep2"), opened], [[null], [SETTING], []]);

  assert.equal(await decide(linkTo("https://one.test")), ["https://one.test"]);
  assert.equal(await shown("dep1"), ["https://one.test"]);
  assert.equal(await shown("dep2"), ["https://one.test", "info SENDER_SETTING_UNUSED"]);
  assert.ok((await street.gateway("dep1").agent.status()).ledger.height - region.height <= 1);

  await decide(linkTo("https://one.test"));
  assert.is(opened.length, 2);
  await decide(linkTo("https://one.test", "CA"));
  assert.equal(opened.at(-1), { url: "https://one.test", caPem: "CA" });
  assert.equal(await decide(linkTo("https://two.test")), ["https://two.test"]);

  await street.gateway("dep1").stop();
  await street.restart("dep1");
  assert.equal(await shown("dep1"), ["https://two.test"]);

  assert.equal(await decide(null), [SETTING]);
  assert.equal([await shown("dep1"), await shown("dep2")], [[null], [SETTING]]);
  await street.stop();
});

test("a street that forbids uploads stops the setting and the files, until it allows them again", async () => {
  const { street, decide, shown } = await started();
  const files = async () => {
    const verdict = await street.gateway("dep1").agent.uploadFiles();
    return verdict.kind === "accept" ? verdict.kind : verdict.code;
  };
  assert.equal(await decide({ kind: "forbidden" }), []);
  assert.equal([await shown("dep1"), await shown("dep2")], [[null], [null, "info SENDER_FORBIDDEN"]]);
  assert.is(await files(), "SENDER_FORBIDDEN");
  assert.equal(await decide(null), [SETTING]);
  assert.is(await files(), "accept");
  await street.stop();
});

test.run();
