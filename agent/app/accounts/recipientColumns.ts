/** The columns in which a list can give a recipient's name and address, whole or in parts. */

export const RECIPIENT_HEADINGS = {
  name: ["last name", "surname", "family name", "nachname", "familienname"],
  firstName: ["given name", "forename", "vorname"],
  address: ["adresse", "anschrift"],
  street: ["straße", "strasse", "str"],
  houseNumber: ["house no", "hausnummer", "hausnr"],
  postcode: ["postal code", "zip", "zip code", "plz", "postleitzahl"],
  city: ["town", "ort", "wohnort", "stadt"],
  country: ["land"],
} as const;

/** Joins the parts of a name and of an address. */
export function recipientIn(
  cells: Readonly<Record<keyof typeof RECIPIENT_HEADINGS, string>>,
): Readonly<Record<"name" | "address", string>> {
  const joined = (separator: string, ...parts: string[]) => parts.filter(Boolean).join(separator);
  const { firstName, name, address, street, houseNumber, postcode, city, country } = cells;
  const streetLine = joined(" ", joined(", ", address, street), houseNumber);
  return {
    name: joined(" ", firstName, name),
    address: joined(", ", streetLine, joined(" ", postcode, city), country),
  };
}
