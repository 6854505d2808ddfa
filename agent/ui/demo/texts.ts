/** The texts of the demo's panel. */

export const en = {
  title: "Demo",
  dso: (name: string) => `The DSO is ${name}.`,
  skipping: "The clock is skipping ahead.",
  price: "Change a price",
  bills: "Issue bills",
  statement: "Get a bank statement",
  unplug: "Unplug a meter",
  plug: "Plug the meter in",
  stop: "Stop the DSO",
  start: (name: string) => `Start ${name}`,
};

export const de: typeof en = {
  title: "Demo",
  dso: (name) => `Der DSO ist ${name}.`,
  skipping: "Die Uhr springt vor.",
  price: "Preis ändern",
  bills: "Abrechnen",
  statement: "Kontoauszug holen",
  unplug: "Zähler trennen",
  plug: "Zähler anschließen",
  stop: "DSO stoppen",
  start: (name) => `${name} starten`,
};
