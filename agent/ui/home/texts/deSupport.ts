/** The German texts about support, which only a prepared card offers. */
import type { enSupport } from "./enSupport.ts";

// biome-ignore format: one text per line
export const deSupport: typeof enSupport = {
  always: { name: "Mein Installateur darf sich jederzeit anmelden", text: "Sonst funktionieren die folgenden Benutzerkonten nur, solange Sie die Wartung freigegeben haben. Updates erhalten Sie in beiden Fällen." },
  support: "Wartung für einen Tag freigeben",
  supportClosed: "Zurzeit kann sich niemand anmelden.",
  supportUntil: (time) => `Die Benutzerkonten funktionieren bis ${time}. Wenn Sie die Freigabe beenden, werden sie abgemeldet.`,
  tunnelClosed: "Solange die Wartung freigegeben ist, kann sich Ihr Installateur aus dem Internet anmelden.",
  tunnelUntil: (time) => `Ihr Installateur kann sich bis ${time} anmelden, auch aus dem Internet. Wenn Sie die Freigabe beenden, enden diese Sitzungen sofort.`,
  supportId: "Wartungskennung",
  supportIdText: "Senden Sie diese Kennung Ihrem Installateur, wenn er danach fragt. Sie ist nicht geheim.",
  sessions: "Wartungssitzungen",
  sessionsText: "Zu diesen Zeiten war der Computer Ihres Installateurs aus dem Internet verbunden.",
  sessionOpen: (from) => `Seit ${from}, noch verbunden`,
  sessionEnded: (from, until) => `Von ${from} bis ${until}`,
  sessionCut: (from) => `Ab ${from}, inzwischen beendet`,
};
