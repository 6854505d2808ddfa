/** Describes the rare changes in German. The agent describes them in English. */

import type { Motion } from "../../core/council/motion.ts";
import type { RegionLink } from "../../core/ledger/state/regionState.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import { shortCoins } from "../../core/market/coins.ts";
import type { RosterChange } from "../../core/membership/rosterDelta.ts";
import type { DisconnectionAct } from "../../core/site/disconnectionRecord.ts";

type NameOf = (id: string) => string;

const SEE_COMMAND = "Die Einzelheiten zeigt „edso changes“.";

const KINDS: Readonly<Partial<Record<TransactionContent["kind"], string>>> = {
  accounts: "Änderung der Konten oder der Kassenvollmacht",
  bid: "Gebot",
  grid: "Netzanweisung, Angebot eines Geräts oder Beschränkung der Herkunft",
  prices: "Marktpreise",
  records: "Speicherung oder Freigabe detaillierter Verbrauchsdaten",
};

const MOTIONS: Readonly<Record<Exclude<(Motion | RosterChange)["kind"], "roster">, string>> = {
  admit: "Aufnahme eines Haushalts",
  bylaws: "Änderung der Regeln",
  points: "Änderung der Zählpunkte",
  share: "Änderung der erforderlichen Mehrheit",
  revoke: "Ende der Mitgliedschaft von",
  rekey: "Neues Gateway oder weitere Zähler für",
  suspend: "Aussetzung des Stimmrechts von",
  reinstate: "Wiederzulassung von",
  critical: "Vorrangige Versorgung von",
  ordinary: "Ende der vorrangigen Versorgung von",
  stop: "Sperrung des Schlüssels von",
  resume: "Entsperrung des Schlüssels von",
};

/** A description that leaves out a change's terms names the command that shows them. */
export function germanDescription(content: TransactionContent, names: ReadonlyMap<string, string>): string {
  const nameOf: NameOf = (id) => names.get(id) ?? id;
  switch (content.kind) {
    case "ballot":
      return content.candidate === null ? "Stimme zurückgezogen" : `Stimme für ${nameOf(content.candidate)}`;
    case "roster":
      return motionText(content.change, nameOf);
    case "critical":
      return `${MOTIONS[content.isCritical ? "critical" : "ordinary"]} ${nameOf(content.member)}`;
    case "council":
      return content.act.kind === "propose"
        ? `Antrag: ${motionText(content.act.motion, nameOf)}`
        : `Einführung von Abstimmungen. ${SEE_COMMAND}`;
    case "issue":
      return `Gutschrift über ${shortCoins(content.amount).replace(".", ",")} für ${nameOf(content.to)}`;
    case "meter-swap":
      return `Zähler ${content.newSerial} ersetzt Zähler ${content.oldSerial}`;
    case "rules":
      return `Protokollversion ${content.edition} ab Höhe ${content.from}`;
    case "region":
      return linkText(content.link);
    case "cut":
      return disconnectionText(content.act, nameOf);
    default:
      return `${KINDS[content.kind] ?? "Meldung des Gateways"}. ${SEE_COMMAND}`;
  }
}

function motionText(motion: Motion | RosterChange, nameOf: NameOf): string {
  if (motion.kind === "roster") return motionText(motion.change, nameOf);
  const text = MOTIONS[motion.kind];
  return "member" in motion ? `${text} ${nameOf(motion.member)}` : `${text}. ${SEE_COMMAND}`;
}

function linkText(link: RegionLink | null): string {
  if (link === null) return "Jedes Gateway entscheidet selbst, ob es Daten an eine Region sendet.";
  if (link.kind === "forbidden") return "Kein Gateway darf Daten an eine Region senden.";
  const right = link.delegates ? "Preise festlegen und" : "weder Preise festlegen noch";
  return `Die Region ${link.url} erhält die Daten. Sie darf ${right} Einspeisung anfordern.`;
}

function disconnectionText(act: DisconnectionAct, nameOf: NameOf): string {
  if (act.kind === "acknowledge") return `Das Gateway sperrt ${act.points.map(nameOf).join(", ")}.`;
  const name = nameOf(act.point);
  if (act.kind === "protect")
    return `${name} ist ${act.isWanted ? "" : "nicht mehr "}vor Sperrungen geschützt.`;
  return act.isWanted
    ? `${name} darf nach Ablauf der Frist gesperrt werden.`
    : `${name} wird wieder versorgt, und die Frist beginnt neu.`;
}
