/** The labels of the gateways in figures and tables. */
import type { MemberId } from "../../agent/core/membership/address.ts";
import type { CaseStudy } from "./caseStudy.ts";

/**
 * The paper's names for its four nodes, which are contract addresses on a local Ethereum test chain. They serve only as
 * labels here.
 * @source Dzobo, Malila, Sithole 2021. The DSO's address is printed there without the 0 of its `0x`.
 */
const PAPER_ADDRESSES: Readonly<Record<string, string>> = {
  dep1: "0xd9145CCE52D386f254917e481eB44e9943F39138",
  dep2: "0xd8b934580fcE35a11B58C6D73aDeE468a2833fa8",
  dep3: "0xf8e81D47203A594245E36C48e151709F0C19fBe8",
  dso: "xD7ACd2a9FD159E69Bb102A1ca21C9a3e3A5F771B",
};
/** Matches an Ethereum address. Its first and last four digits identify it and fit into a figure. */
const LONG_ADDRESS = /^(0?x[\da-f]{4})[\da-f]{32}([\da-f]{4})$/i;

/** How gateways are labelled. */
export type Labels = {
  /** Returns a gateway's full label. */
  readonly of: (name: string) => string;
  /** Returns a gateway's label, with a long address shortened as in `0xd914…9138`. */
  readonly shortOf: (name: string) => string;
};

/** Returns the labels. A gateway that has none in `given` gets its address from the paper. */
export function labelsOf(given: ReadonlyMap<string, string>): Labels {
  const labelOf = (name: string): string => {
    const label = given.get(name) ?? PAPER_ADDRESSES[name];
    if (label === undefined) throw new RangeError(`no label of ${name}`);
    return label;
  };
  return { of: labelOf, shortOf: (name) => labelOf(name).replace(LONG_ADDRESS, "$1…$2") };
}

/** Returns a gateway's name in the paper's text, such as `DEP 1`. */
export function paperName(name: string): string {
  return name.toUpperCase().replace(/(\d+)$/, " $1");
}

/** Returns the name of a member's gateway. */
export function nameOf({ context }: CaseStudy, member: MemberId): string {
  return context.roster.byId.get(member)?.name ?? member;
}
