/** Formats the doubts of a run of bills for the terminal. */

import type { Doubt } from "../../api/printed/doubts.ts";
import { CAUSE_TEXTS } from "../../app/accounts/doubts/causeMessages.ts";
import { localText } from "../../app/accounts/site/siteAccounts.ts";
import { timeInZone } from "../../app/accounts/timeInZone.ts";
import { kwhText } from "../../core/units.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { centsText, partyText, type Session } from "./session.ts";

/** Lists the open doubts of a run, and explains each cause once. */
export function doubtLines(session: Session, doubts: readonly Doubt[]): readonly string[] {
  if (doubts.length === 0) return [];
  const proposed = doubts.map((doubt) => ({ ...doubt, cents: doubt.proposedCents }));
  return [
    "",
    "the bills of these accounts wait for your decision:",
    ...doubtTable(session, proposed, "proposed"),
    ...[...new Set(doubts.map(({ cause }) => cause))].map(
      (cause) => `note: ${cause}: ${CAUSE_TEXTS.en[cause].join(" ")}`,
    ),
  ];
}

/** @param heading names the column of the amounts */
export function doubtTable(
  session: Session,
  doubts: readonly (Doubt & { readonly cents: number | null })[],
  heading: string,
): readonly string[] {
  const { settings } = session.accounting;
  const calendar = { time: timeInZone(settings.timeZone), genesis: { intervalMs: 1 } };
  const amountText = (cents: number) =>
    cents === 0 ? "no change" : `${cents < 0 ? "credit" : "charge"} ${centsText(settings, Math.abs(cents))}`;

  const rows = doubts.map(({ id, account, fromMs, toMs, cause, factor, isSale, wh, cents }) => [
    id,
    partyText(session, account),
    localText(calendar, fromMs),
    localText(calendar, toMs),
    `${cause}${factor === undefined ? "" : ` ×${factor}`}${isSale ? " (sale)" : ""}`,
    wh === null ? "unknown" : kwhText(wh),
    cents === null ? "none" : amountText(cents),
  ]);
  const texts = ["doubt", "account", "from", "to", "cause"];
  return figureTable([...texts, "kWh", heading], rows, texts.length);
}
