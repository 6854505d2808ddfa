/** The street on the Now screen: this home's last trades, who has computed them, and who has confirmed them. */

import type { VNode } from "preact";
import type { StreetView } from "../../../api/household/accounts.ts";
import { energy } from "../../shared/format.ts";
import { type House, housesOf } from "../charts/houses.ts";
import { DsoBadge, StreetPicture, Tick } from "../charts/streetPicture.tsx";
import { intervalText, waitingText } from "../components.tsx";
import { dsoOutlook } from "../dsoOutlook.ts";
import { homeName, type LiveProps } from "../live.ts";
import { listText, t } from "../messages.ts";
import { isAnswering, useTrades } from "../queries.ts";
import { total } from "../sums.ts";

/** A sentence names at most this many neighbours, and counts them if there are more. */
const MAX_NAMED = 3;

export function Street({ live }: LiveProps): VNode {
  const { value, code, lastInterval } = useTrades(live, "last");
  // The previous trades may stay while the next ones load, but not beside the confirmations of a later block.
  const isOutdated = code !== null && lastInterval !== live.home.lastInterval;
  const trades = lastInterval === null || isOutdated ? null : value;
  const houses = housesOf(live.home, trades?.pairs ?? []);

  return (
    <section class={isAnswering(live) ? "street-card" : "street-card old"}>
      <h2>{trades === null ? t.street.title : `${t.street.title}, ${intervalText(live, trades.from)}`}</h2>
      <p class={trades === null ? "quiet" : "lead"}>
        {trades === null ? waitingText(live, code) : tradesText(houses, trades.homes)}
      </p>
      <StreetPicture houses={houses} height={live.home.height} />
      <Settlement live={live} />
    </section>
  );
}

/** Says who has settled the last interval, and what happens if that gateway fails. Its marks explain the picture. */
export function Settlement({ live }: LiveProps): VNode {
  const { name, dso, voters, neighbours = [], confirmedBy = [], recallVotes } = live.home;
  const outlook = dsoOutlook(live.home, live.health);
  const count = confirmedBy.length;
  const isConfirmed = count > 0 && outlook !== "alone";
  const hasHomeWithoutVote = neighbours.length >= voters.total;

  // A recall shows better than the usual sentence that the DSO can be replaced.
  const recall = recallVotes !== undefined && t.street.recalled(recallVotes);
  const isUsual = !recall && (outlook === "replaceable" || outlook === "needed");
  const notes = [
    isUsual ? t.street.dso : recall,
    !(recall && outlook === "replaceable") && t.street.outlook[outlook],
  ];

  return (
    <div class="settlement">
      {dso !== null && (
        <p>
          <DsoBadge /> {t.street.computed(dso === name ? t.title : homeName(dso))}
          {isConfirmed ? `, ${t.street.and} ` : "."}
          {isConfirmed && (
            <span>
              <Tick /> {t.street.confirmedBy(count, Math.max(count, voters.total), hasHomeWithoutVote)}
            </span>
          )}
        </p>
      )}
      {isAnswering(live) && <p class="quiet">{notes.filter(Boolean).join(" ")}</p>}
    </div>
  );
}

function tradesText(houses: readonly House[], homes: StreetView["homes"]): string {
  const [own, ...others] = houses;
  if (homes.some(({ name, isSilent }) => isSilent && name === own?.name)) return t.street.noReading;
  if (others.length === 0) return t.street.noNeighbour;

  const sentences = (["soldWh", "boughtWh"] as const).flatMap((side) => {
    const partners = houses.filter((house) => house[side] > 0);
    if (partners.length === 0) return [];

    const names = partners.map(({ name }) => homeName(name));
    const whom = names.length > MAX_NAMED ? t.street.neighbours(names.length) : listText(names);
    return t.street[side](energy(total(partners.map((house) => house[side]))), whom);
  });
  return sentences.join(" ") || t.street.noTrade;
}
