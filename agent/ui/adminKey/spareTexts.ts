/** The texts for the words of a spare key. */

export const en = {
  title: "Keep the spare key",
  lead: "These words replace a lost admin key. They are shown only now, so print them or write them down.",
  sheet: "Spare key",
  number: (digits: string) => `Number ${digits}`,
  keep: "This page is for the street’s administrator alone. Whoever has the words can take over the street. Do not photograph them, and keep them apart from the admin key and the handover sheet.",
  use: "If the admin key is lost or stolen, open Backup on any gateway of the street, and select “Admin key and spare key”.",
  print: "Print",
  kept: "I have the words on paper",
  cancel: "Cancel",
  checkTitle: "Check the words",
  checkLead: "Enter these two words from your paper.",
  word: (position: number) => `Word ${position}`,
  differs: "This is not that word. Look at the words again, and correct your paper.",
  again: "Show the words again",
  signs: "Sign with the spare key’s words",
  words: "Words of the spare key",
  wordsHint: "Enter all 24 words in their order.",
  count: (count: number) => `The spare key has 24 words. You have entered ${count}.`,
  unknown: (position: number) => `Word ${position} is misspelt.`,
  checksum: "A word is wrong, or the words are in the wrong order. Compare them with your paper.",
};

export const de: typeof en = {
  title: "Ersatzschlüssel aufbewahren",
  lead: "Diese Wörter ersetzen einen verlorenen Admin-Schlüssel. Sie werden nur jetzt angezeigt. Drucken Sie sie aus oder schreiben Sie sie ab.",
  sheet: "Ersatzschlüssel",
  number: (digits) => `Nummer ${digits}`,
  keep: "Diese Seite ist nur für die Verwaltung der Gemeinschaft bestimmt. Wer die Wörter hat, kann die Gemeinschaft übernehmen. Fotografieren Sie sie nicht, und bewahren Sie sie getrennt vom Admin-Schlüssel und vom Übergabeblatt auf.",
  use: "Wenn der Admin-Schlüssel verloren oder gestohlen ist, öffnen Sie auf einem Gateway der Gemeinschaft die Sicherung und wählen Sie „Admin-Schlüssel und Ersatzschlüssel“.",
  print: "Drucken",
  kept: "Ich habe die Wörter auf Papier",
  cancel: "Abbrechen",
  checkTitle: "Wörter prüfen",
  checkLead: "Geben Sie diese beiden Wörter von Ihrem Papier ein.",
  word: (position) => `Wort ${position}`,
  differs:
    "Das ist nicht dieses Wort. Sehen Sie sich die Wörter noch einmal an und korrigieren Sie Ihr Papier.",
  again: "Wörter noch einmal anzeigen",
  signs: "Mit den Wörtern des Ersatzschlüssels signieren",
  words: "Wörter des Ersatzschlüssels",
  wordsHint: "Geben Sie alle 24 Wörter in ihrer Reihenfolge ein.",
  count: (count) => `Der Ersatzschlüssel hat 24 Wörter. Sie haben ${count} eingegeben.`,
  unknown: (position) => `Wort ${position} ist falsch geschrieben.`,
  checksum:
    "Ein Wort ist falsch, oder die Reihenfolge stimmt nicht. Vergleichen Sie die Wörter mit Ihrem Papier.",
};
