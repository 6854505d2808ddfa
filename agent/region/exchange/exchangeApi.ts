/**
 * The bodies of the routes below /api/v1/exchange.
 *
 * @source docs/reference/region/exchange.md, "Routes"
 */
import type {
  AreaStatement,
  AreaTotals,
  ExchangeTerms,
  Figures,
  StatementHeading,
  StreetLines,
} from "../../core/exchange/statement.ts";

export type {
  AreaStatement,
  ExchangeTerms,
  Figures,
  StatementLine,
  StreetLines,
  StreetStatement,
} from "../../core/exchange/statement.ts";

/** The body that states terms. */
export type TermsRequest = Omit<ExchangeTerms, "statedBy" | "statedAt">;

/** All terms of an area, oldest first. The list is empty if the area has no exchange. */
export type TermsList = { readonly area: string; readonly terms: readonly ExchangeTerms[] };

/** The months of an area, newest first. The list is empty if the area has no exchange. */
export type MonthList = {
  readonly area: string;
  readonly months: readonly (StatementHeading & AreaTotals)[];
};

/** An area's statement with one page of its streets. The totals always cover all streets. */
export type AreaStatementPage = AreaStatement & {
  /** The number of streets that match the search. */
  readonly matching: number;
};

/** The result of `edso region exchange recompute`. */
export type Recomputation = Pick<StatementHeading, "area" | "month" | "currency" | "terms"> & {
  readonly ok: boolean;
  readonly streets: readonly (Pick<StreetLines, "streetId" | "chainId" | "name"> & {
    /** The sum of the statements' lines for the month. */
    readonly stated: Figures;
    readonly recomputed: Figures;
    readonly differing: readonly (keyof Figures)[];
  })[];
};
