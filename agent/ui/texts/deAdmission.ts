/** The German texts about a home's admission, which the setup wizard and the dashboard share. */
import type { enAdmission } from "./enAdmission.ts";

const DISPLACED = "Eine gleichzeitig signierte Änderung hat die Aufnahme verdrängt.";

// biome-ignore format: one text per line
export const deAdmission: typeof enAdmission = {
  from: (time) => `Angenommen, aktiv ab etwa ${time}`,
  accepted: { title: "Angenommen, noch nicht aktiv", text: "Lassen Sie das Gateway eingeschaltet. Mehr ist nicht nötig." },
  voting: { title: "Angenommen, die Haushalte stimmen noch ab", text: "Lassen Sie das Gateway eingeschaltet. Dieser Haushalt wird aktiv, sobald die anderen zugestimmt haben." },
  failed: { title: "Der Beitritt ist fehlgeschlagen", text: "Bitten Sie die Verwaltung um eine neue Einladung, sofern sie die Aufnahme nicht erneut signieren kann. Lassen Sie das Gateway eingeschaltet." },
  late: { title: "Der Beitritt dauert länger als erwartet", text: "Bitten Sie die Verwaltung, diesen Haushalt in der Liste der Haushalte zu prüfen. Ist er dort aktiv, prüfen Sie Ihre Internetverbindung." },
  unreachable: { title: "Das einladende Gateway antwortet nicht", text: "Prüfen Sie, ob es eingeschaltet ist und beide Haushalte online sind." },
  again: "Neue Einladung eingeben",
  reason: (code) => `Der Fehlercode lautet ${code}.`,
  reasons: {
    CHANGE_DISPLACED: DISPLACED,
    CHANGE_OVERTAKEN: DISPLACED,
    CHANGE_EPOCH_ENDED: "Die Gemeinschaft wurde wiederhergestellt, und der neue Stand enthält die Änderung nicht.",
    CHANGE_KEY_REPLACED: "Der Schlüssel der Verwaltung wurde ersetzt.",
    LEDGER_STANDS: "Die Gemeinschaft bestätigt zurzeit nichts, weil zu wenige Gateways abstimmen.",
    PEERS_TOO_FEW: "Für die Bestätigung sind zu wenige Gateways online.",
    EPOCH_RENOUNCED: "Das einladende Gateway wartet auf die Wiederherstellung der Gemeinschaft.",
    ADMISSION_NOT_APPROVED: "Die Haushalte haben der Aufnahme nicht zugestimmt.",
    INVITATION_EXPIRED: "Die Einladung ist ungenutzt abgelaufen.",
  },
};
