/** The texts of the demo's panel. */

/** `victim` is null if it is the visitor's home, and `charge` if the street has no price. */
type Cheat = Readonly<{
  time: string;
  name: string;
  victim: string | null;
  charge: string | null;
  energy: string;
}>;

// biome-ignore format: one text per line
export const en = {
  title: "Demo",
  skipping: "The clock is skipping ahead.",
  paused: "The demo is paused.",
  waiting: "The demo waits on this screen.",
  nextIn: (seconds: number) => `Next quarter hour in ${seconds} s`,
  pause: "Pause",
  resume: "Resume",
  next: "Next quarter hour",
  cheat: "Make the DSO cheat",
  price: "Change a price",
  bills: "Issue bills",
  statement: "Get a bank statement",
  statementFile: "bank-statement.csv",
  unplug: "Unplug a meter",
  plug: "Plug the meter in",
  stop: "Stop the DSO",
  start: (name: string) => `Start ${name}`,
  welcome: "Your street shares power without a company in the middle. Each home has a small computer, its gateway. One is elected as DSO and computes the trades, and the others check them automatically.",
  running: {
    "next-interval": "The quarter hour is ending, and every home is reading its meters …",
    cheat: "The DSO is adding an invented sale to the next trades. The other homes have not been told …",
    "stop-dso": "The DSO’s gateway is switched off, and the next trades are due …",
    "start-gateway": "The gateway is starting, and is fetching what it has missed …",
    "unplug-meter": "Your consumption meter is unplugged, and the quarter hour is ending …",
    "plug-meter": "Your meter responds again, and your gateway is catching up …",
  },
  you: (name: string) => `${name} (you)`,
  settled: (time: string, dso: string) => `At ${time}, ${dso} computed the trades from the signed meter readings, and the other homes got the same result.`,
  cheated: ({ time, name, victim, charge, energy }: Cheat) => `At ${time}, ${name}, the DSO, tried to charge ${victim ?? "you"} ${charge === null ? "" : `${charge} `}for ${energy} that it never delivered.`,
  refused: (names: string) => `${names} checked its figures and refused them.`,
  replaced: (dso: string) => `The street elected ${dso} as DSO instead. Nobody paid for the invented sale.`,
  silent: (time: string, former: string) => `At ${time}, ${former}, the DSO, failed to compute the trades.`,
  elected: (names: string, dso: string) => `${names} elected ${dso}, which computed them instead.`,
  missing: (names: string) => `No meter reading came from ${names}, so only the other homes traded.`,
  late: (names: string) => `The meters of ${names} kept counting, and the street has now settled that energy late.`,
  entry: "Verify a real amount",
  health: "Open Health",
  log: "Technical log",
};

// biome-ignore format: one text per line
export const de: typeof en = {
  title: "Demo",
  skipping: "Die Uhr springt vor.",
  paused: "Die Demo ist angehalten.",
  waiting: "Die Demo wartet in dieser Ansicht.",
  nextIn: (seconds) => `Nächste Viertelstunde in ${seconds} s`,
  pause: "Pause",
  resume: "Weiter",
  next: "Nächste Viertelstunde",
  cheat: "DSO betrügen lassen",
  price: "Preis ändern",
  bills: "Rechnungen",
  statement: "Kontoauszug holen",
  statementFile: "kontoauszug.csv",
  unplug: "Zähler trennen",
  plug: "Zähler anschließen",
  stop: "DSO stoppen",
  start: (name) => `${name} starten`,
  welcome: "Ihre Gemeinschaft teilt Strom ohne Firma dazwischen. Jeder Haushalt hat einen kleinen Computer, sein Gateway. Eines wird zum DSO gewählt und berechnet den Handel, und die anderen prüfen ihn automatisch.",
  running: {
    "next-interval": "Die Viertelstunde endet, und jeder Haushalt liest seine Zähler ab …",
    cheat: "Der DSO fügt dem nächsten Handel einen erfundenen Verkauf hinzu. Die anderen wissen nichts davon …",
    "stop-dso": "Das Gateway des DSO ist ausgeschaltet, und der nächste Handel steht an …",
    "start-gateway": "Das Gateway startet und holt nach, was es verpasst hat …",
    "unplug-meter": "Ihr Verbrauchszähler ist getrennt, und die Viertelstunde endet …",
    "plug-meter": "Ihr Zähler antwortet wieder, und Ihr Gateway holt auf …",
  },
  you: (name) => `${name} (Sie)`,
  settled: (time, dso) => `Um ${time} hat ${dso} den Handel aus den signierten Zählerständen berechnet, und die anderen kamen zum selben Ergebnis.`,
  cheated: ({ time, name, victim, charge, energy }) => `Um ${time} wollte der DSO ${name} ${victim === null ? "Ihnen" : `dem Haushalt ${victim}`} ${charge === null ? "" : `${charge} für `}${energy} berechnen, die nie geliefert wurden.`,
  refused: (names) => `${names} haben seine Zahlen geprüft und abgelehnt.`,
  replaced: (dso) => `Die Gemeinschaft hat stattdessen ${dso} zum DSO gewählt. Niemand hat den erfundenen Verkauf bezahlt.`,
  silent: (time, former) => `Um ${time} kam keine Berechnung vom DSO ${former}.`,
  elected: (names, dso) => `${names} haben ${dso} gewählt, den Handel stattdessen zu berechnen.`,
  missing: (names) => `Von ${names} kam kein Zählerstand, daher haben nur die anderen gehandelt.`,
  late: (names) => `Die Zähler von ${names} haben weitergezählt, und diese Energie ist jetzt nachträglich abgerechnet.`,
  entry: "Echten Betrag prüfen",
  health: "Status öffnen",
  log: "Technisches Protokoll",
};
