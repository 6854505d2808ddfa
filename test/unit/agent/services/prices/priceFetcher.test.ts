import { suite } from "uvu";
import * as assert from "uvu/assert";
import { pricePerKwh } from "../../../../../agent/core/units.ts";
import type { PriceAnswer, PriceQuery } from "../../../../../agent/ports/prices.ts";
import { QUARTER_MS } from "../../../../support/base/quarterMs.ts";
import { FIRST, PublishingGateway } from "../../../../support/streets/publishingGateway.ts";

const test = suite("fetcher of day-ahead prices");
const DAY = 96;
const DOWN = { kind: "failed", code: "PRICES_SERVICE_DOWN", why: "is down" } as const;

/** A service in winter time, whose next day appears at 12:00 UTC. Each price is its offset, plus 1,000 outside AT. */
async function fetching(gateway = new PublishingGateway().withTerms({ zone: "AT" })) {
  const service = {
    failure: null as PriceAnswer | null,
    /** The minutes after the first interval at which each request arrived. */
    minutes: [] as number[],
    queries: [] as PriceQuery[],
    dayAhead: async (query: PriceQuery): Promise<PriceAnswer> => {
      const now = gateway.clock.nowMs() / QUARTER_MS - FIRST;
      service.minutes.push(Math.floor(gateway.clock.nowMs() / 60_000) - FIRST * 15);
      service.queries.push(query);
      const from = Date.parse(query.first) / QUARTER_MS - FIRST - 4;
      const prices = Array.from({ length: now % DAY < 48 ? DAY : 2 * DAY }, (_, index) => ({
        startMs: (FIRST + from + index) * QUARTER_MS,
        endMs: (FIRST + from + index + 1) * QUARTER_MS,
        price: pricePerKwh(BigInt(from + index + (query.zone === "AT" ? 0 : 1_000))),
      }));
      return service.failure ?? { kind: "prices", prices };
    },
  };
  return { gateway: await gateway.start(service), service };
}

test("asks once a day after the auction, and not again after a restart", async () => {
  const { gateway, service } = await fetching();
  await gateway.pass(DAY);
  await gateway.start(service);
  await gateway.pass(DAY);
  assert.equal(service.minutes, [1, 750, 1_440 + 750]);
  assert.equal(service.queries[2], { zone: "AT", first: "2027-01-02", last: "2027-01-03" });
  assert.equal(gateway.published(3, 91, 92, 283, 284), [3, 91, 92, 283, null]);
  assert.equal([gateway.outcomes, gateway.notices()], [Array(3).fill("applied"), []]);
});

test("backs off while the service is down, reports it, and recovers", async () => {
  const { gateway, service } = await fetching();
  service.failure = DOWN;
  await gateway.pass(16);
  assert.equal(service.minutes, [1, 6, 16, 36, 76, 137, 197]);
  assert.equal(gateway.notices(), ["PRICES_SERVICE_DOWN", "PRICES_MISSING"]);
  service.failure = null;
  await gateway.pass(3);
  assert.equal([gateway.published(19, 20), gateway.notices()], [[null, 20], []]);
});

test("obeys Retry-After, for at most six hours", async () => {
  const { gateway, service } = await fetching();
  service.failure = { ...DOWN, retryAfterMs: 1e12 };
  await gateway.pass(30);
  assert.equal(service.minutes, [1, 361]);
});

test("also backs off if the service answers without the missing day", async () => {
  const { gateway, service } = await fetching();
  service.failure = { kind: "prices", prices: [] };
  await gateway.pass(3);
  assert.equal([service.minutes, gateway.notices()], [[1, 6, 16, 36], ["PRICES_MISSING"]]);
});

const NOTHING = { kind: "prices", prices: [] } as const;

/** The usual service is the second source, behind a first one that always gives `answer`. */
async function behind(answer: PriceAnswer) {
  const { gateway, service } = await fetching();
  const first = {
    requests: 0,
    dayAhead: async () => {
      first.requests += 1;
      return answer;
    },
  };
  await gateway.start(first, service);
  return { gateway, first, second: service };
}

test("takes the prices from the second source if the first is down, lacks them or sends nonsense", async () => {
  for (const answer of [DOWN, NOTHING, { ...DOWN, code: "PRICES_SERVICE_INVALID" } as const]) {
    const { gateway, second } = await behind(answer);
    await gateway.pass(DAY);
    assert.equal([second.minutes, gateway.published(3, 187), gateway.notices()], [[1, 750], [3, 187], []]);
  }
});

test("logs that a source's interface is deprecated, and uses its prices", async () => {
  const { gateway, service } = await fetching();
  await gateway.start({
    dayAhead: async (query) => ({ ...(await service.dayAhead(query)), isDeprecated: true }),
  });
  await gateway.pass(4);
  const logged = gateway.log.events.filter(({ event }) => event === "prices.service-deprecated");
  assert.equal([logged.length, gateway.published(3), gateway.notices()], [1, [3], []]);
});

test("does not ask the second source if the first has the prices or denies their licence", async () => {
  const { gateway, service } = await fetching();
  await gateway.start(service, { dayAhead: async () => assert.unreachable() as never });
  await gateway.pass(DAY);
  assert.equal(
    gateway.log.events.filter(({ event }) => event === "prices.not-queued"),
    [],
  );

  const denied = await behind({ ...DOWN, code: "PRICES_NOT_LICENSED" });
  await denied.gateway.pass(2);
  assert.equal([denied.second.minutes, denied.gateway.notices()[0]], [[], "PRICES_NOT_LICENSED"]);
});

test("a denied licence holds through other failures, until the first source sends prices again", async () => {
  const { gateway, service: first } = await fetching();
  let secondRequests = 0;
  const dayAhead = async () => {
    secondRequests += 1;
    return NOTHING;
  };
  await gateway.start(first, { dayAhead });
  for (const failure of [{ ...DOWN, code: "PRICES_NOT_LICENSED" } as const, DOWN, NOTHING, null]) {
    first.failure = failure;
    await gateway.pass(8);
  }
  assert.is(secondRequests, 0);

  first.failure = DOWN;
  await gateway.pass(DAY / 2);
  assert.ok(secondRequests > 0);
});

test("one source's Retry-After does not delay the other, and a missing day is no fault of the connection", async () => {
  const { gateway, first, second } = await behind({ ...DOWN, retryAfterMs: 1e12 });
  second.failure = NOTHING;
  await gateway.pass(3);
  assert.equal([first.requests, second.minutes, gateway.notices()], [1, [1, 6, 16, 36], ["PRICES_MISSING"]]);
  assert.match(gateway.prices.notices()[0]?.says ?? "", "not available from SMARD");

  second.failure = DOWN;
  await gateway.pass(3);
  assert.equal(gateway.notices(), ["PRICES_SERVICE_DOWN", "PRICES_MISSING"]);
});

test("keeps imported prices, and replaces the fetched ones after a change of zone", async () => {
  const { gateway } = await fetching();
  await gateway.queue(10, 2, () => -5);
  await gateway.pass(2);
  assert.equal(gateway.published(9, 10, 12), [9, -5, 12]);
  await gateway.withTerms({ zone: "DE-LU" }).pass(3);
  assert.equal(gateway.published(20, 91), [1_020, 1_091]);
});

test("sends no request unless it is the up-to-date publisher of an open zone in euros", async () => {
  const cases: readonly (readonly [(gateway: PublishingGateway) => unknown, string | undefined])[] = [
    [(gateway) => gateway.withTerms(null), undefined],
    [(gateway) => gateway.withTerms({ zone: null }), "PRICES_MISSING"],
    [(gateway) => gateway.withTerms({ zone: "AT", publisher: gateway.other }), "PRICES_MISSING"],
    [(gateway) => gateway.withTerms({ zone: "ES" }), "PRICES_NOT_FETCHED"],
    [(gateway) => gateway.withTerms({ zone: "CH" }, { currency: "CHF" }), "PRICES_NOT_FETCHED"],
    [(gateway) => Object.assign(gateway.withTerms({ zone: "AT" }), { isBehind: true }), undefined],
  ];
  for (const [prepare, notice] of cases) {
    const gateway = new PublishingGateway();
    prepare(gateway);
    const { service } = await fetching(gateway);
    await gateway.pass(2);
    assert.is(gateway.notices()[0], notice);
    assert.equal(service.minutes, []);
  }
});

test("names the setting if the gateway has no price service", async () => {
  const gateway = await new PublishingGateway().withTerms({ zone: "AT" }).start();
  assert.match(gateway.prices.notices()[0]?.says ?? "", "priceService.url");
});

test.run();
