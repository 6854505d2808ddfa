/**
 * Finds the auction and the bidding zone that a price file names. Prices of another market look plausible, so only
 * the file's own statement can show that they are not the street's.
 *
 * @source docs/reference/tariff-settings.md, "Price files"
 */

import type { Table } from "../../../input/series/findTable.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { plainHeading } from "../../../input/tableFile.ts";

/** Where a zone has two auctions, ENTSO-E gives the European day-ahead auction the sequence 1. */
const OTHER_SEQUENCE = /[2-9]|1\d/;
const ZONE_HEADING = /^((price|bidding|delivery|market)?(area|zone)|gebotszone|marktgebiet|mapcode)$/;
const COUNTRIES =
  "AT BE BG CH CZ DE DK EE ES FI FR GB GR HR HU IE IT LT LU LV NL NO PL PT RO RS SE SI SK".split(" ");
/** Matches a zone in ENTSO-E's form, a numbered zone, an Italian zone, or a country that is one zone. */
const ZONE_CODE = new RegExp(
  String.raw`(?<=BZN\|)[\w-]+|\b(?:(?:DK|NO|SE) ?\d|IT-[\w-]+|GER|${COUNTRIES.filter((one) => !/DK|NO|SE/.test(one)).join("|")})\b`,
  "g",
);
/** Other names of the zones that a street can follow. Of Italy, SMARD has only the north. */
const OTHER_NAMES = new Map([
  ["DE", "DE-LU"],
  ["LU", "DE-LU"],
  ["GER", "DE-LU"],
  ["IT", "IT-NORTH"],
  ["IT-NORD", "IT-NORTH"],
]);

/** Why a file's prices are not those that the street follows, and what to do. */
export type OtherMarket = { readonly line: number; readonly why: string; readonly fix: string };

/**
 * Returns a function that tells whether a row belongs to another auction or zone. It returns null if not.
 *
 * @param zones the street's zones, or none if it has not named one
 */
export function otherMarketFinder(
  { headings }: Table,
  zones: readonly string[],
): (row: Row) => OtherMarket | null {
  const sequenceAt = headings.map(plainHeading).indexOf("sequence");
  const zoneAt = headings.findIndex((heading) => ZONE_HEADING.test(plainHeading(heading)));
  const zonesIn = zoneReader();

  return ({ line, cells }) => {
    const sequence = cells[sequenceAt] ?? "";
    if (!OTHER_SEQUENCE.test(sequence)) return otherZone(line, zonesIn(cells[zoneAt] ?? ""), zones);
    return {
      line,
      why: `its prices are those of ${quoted(sequence)}, which is not the European day-ahead auction`,
      fix: "export the file again when it has Sequence 1, or take the prices from SMARD or Energy-Charts",
    };
  };
}

/** Tells whether the heading of the column `at` names another zone, or else a title or heading in ENTSO-E's form. */
export function otherMarketOfColumn(
  { headings, titles, headerLine }: Table,
  at: number,
  zones: readonly string[],
): OtherMarket | null {
  const zonesIn = zoneReader();
  const own = zonesIn(headings[at] ?? "");
  const ofFile = [...headings, ...titles.flat()].filter((label) => label.includes("BZN|")).flatMap(zonesIn);
  return otherZone(headerLine, own.length > 0 ? own : ofFile, zones);
}

function otherZone(line: number, stated: readonly string[], zones: readonly string[]): OtherMarket | null {
  const isOwn = zones.some((zone) => stated.includes(zone.toUpperCase()));
  if (zones.length === 0 || stated.length === 0 || isOwn) return null;
  return {
    line,
    why: `its prices are those of the zone ${[...new Set(stated)].join(" or ")}, but the street follows ${zones.join(" and ")}`,
    fix: "use the prices of the street's zone, or change the zone with `edso tariff dated --zone`",
  };
}

/** Returns a function that finds the zones in a label, by their codes or their countries' English or German names. */
function zoneReader(): (label: string) => readonly string[] {
  const countries = ["en", "de"].flatMap((language) => {
    const names = new Intl.DisplayNames(language, { type: "region" });
    return COUNTRIES.map((code) => ({ code, name: names.of(code) ?? code }));
  });
  const withCodes = (label: string) =>
    countries.reduce((text, { code, name }) => text.replaceAll(name, code), label);

  // A column of zones repeats a few labels.
  const known = new Map<string, readonly string[]>();
  return (label) => {
    const zones =
      known.get(label) ??
      (withCodes(label).match(ZONE_CODE) ?? [])
        .map((code) => code.replace(" ", "").toUpperCase())
        .map((code) => OTHER_NAMES.get(code) ?? code);
    known.set(label, zones);
    return zones;
  };
}
