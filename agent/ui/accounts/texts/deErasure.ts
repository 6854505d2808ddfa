/** The German texts for erasing a former member, and for deleting a former treasurer's accounts. */

import type { enErasure } from "./enErasure.ts";

export const deErasure: typeof enErasure = {
  erase: "Persönliche Daten löschen",
  title: (account) => `${account} löschen`,
  confirm: "Endgültig löschen",
  done: "Die persönlichen Daten sind gelöscht.",
  accounts: {
    title: "Ihre Kopie der Konten löschen",
    text: "Dieses Gateway hat noch die Namen, Bankdaten und Rechnungen Ihrer Nachbarn. Sie brauchen sie nicht mehr. Bitte löschen Sie sie.",
    review: "Löschung prüfen",
    acceptLoss: "Die Kassenführung hat bestätigt, dass die Konten vollständig sind und eine Kopie haben.",
    confirm: "Endgültig löschen",
    done: "Die Konten sind von diesem Gateway gelöscht.",
  },
};
