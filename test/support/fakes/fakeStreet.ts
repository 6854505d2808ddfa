/** Describes a fake home that has sold energy in a street of any size. */
import type { StatusView } from "../../../agent/api/status.ts";
import { quorum } from "../../../agent/core/consensus/quorum.ts";
import type { FakeHome } from "../browser/fakeHome.ts";
import { fakeDay } from "./fakeDay.ts";

/** The figure that a neighbour has bought from a third home. No screen may show it. */
export const FOREIGN_WH = 777;

const FAMILIES = ["Sonnenhaus", "Bäckerei", "Familie Müller-Öztürk", "Alte Mühle"];
const SOLD_WH = [420, 260, 90, 60, 40, 30];

/** The first home is the own one, and the second is the DSO. The last `offline` homes are switched off. */
export function fakeStreet(homes: number, offline = 0): Pick<FakeHome, "first" | "agent" | "figures"> {
  const names = Array.from({ length: homes }, (_, at) => `oak-${at + 1}`);
  const [own = "", ...others] = names;
  const online = names.slice(0, homes - offline);

  const first = {
    name: own,
    streetName: "Mühlweg",
    displayNames: Object.fromEntries(names.map((name, at) => [name, FAMILIES[at] ?? `Mühlweg ${at + 1}`])),
    voters: { total: homes, quorum: quorum(homes), connected: online.length },
    office: { dsoName: names[1], mandate: { kind: "term-end" } },
    neighbours: others.map((name) => ({ name, state: online.includes(name) ? "connected" : "away" })),
    confirmedBy: online,
  } as unknown as Partial<StatusView>;

  // The real gateway sends a screen no trade between other homes. This one shows that the screen would ignore it.
  const sold = online.slice(1, 1 + SOLD_WH.length).map((to, at) => ({ from: own, to, wh: SOLD_WH[at]! }));
  const pairs = [...sold, { from: others.at(-1)!, to: others[0]!, wh: FOREIGN_WH }];
  const soldWh = sold.reduce((sum, { wh }) => sum + wh, 0);

  const { agent, figures } = fakeDay({
    generated: soldWh + 400,
    toNeighbours: soldWh,
    ownUse: 400,
    consumed: 400,
  });
  const sums: typeof figures.sums = async (edges) => {
    const view = await figures.sums(edges);
    const money = { coins: { sold: "1910000" }, offLedger: { saved: "1160000", alone: "750000" } };
    return { ...view, periods: view.periods.map((one) => (one.intervals > 0 ? { ...one, ...money } : one)) };
  };
  const street: typeof figures.street = async (range) => ({
    ...(await figures.street(range)),
    pairs,
    tradedWh: soldWh + FOREIGN_WH,
  });
  return { first, agent, figures: { ...figures, sums, street } };
}
