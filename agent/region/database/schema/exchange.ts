/** The tables of the exchange between streets. A month is text such as `2027-03`, in the region's time zone. */

export const EXCHANGE = {
  name: "exchange",
  statements: [
    // Every change to an area's exchange locks its row here. Uploads never do.
    `create table exchange_area (
      area text primary key,
      -- The first month that is not closed. Corrections go into its statement.
      open_month text not null,
      -- When the job first found that month due. An earlier time belongs to an earlier month.
      found_due_ms bigint not null default 0,
      revision bigint not null default 0
    )`,
    `create table exchange_terms (
      area text not null,
      from_month text not null,
      exchange_price bigint not null,
      supplier_sells bigint not null,
      supplier_buys bigint not null,
      closing_day smallint not null,
      stated_by text not null,
      stated_at timestamptz not null,
      primary key (area, from_month)
    )`,
    // A grid-tied street as the job last saw it. The row outlives the street, whose area is then null.
    `create table exchange_street (
      street_id bigint primary key,
      chain_id text not null,
      name text not null,
      area text,
      interval_ms integer not null,
      revision integer not null,
      started_ms bigint not null,
      added_ms bigint not null,
      -- It differs from added_ms if the street was removed and added again.
      first_added_ms bigint not null,
      settled_ms bigint
    )`,
    // The area of a street from a month until its next row.
    `create table exchange_member (
      street_id bigint not null,
      from_month text not null,
      area text,
      primary key (street_id, from_month)
    )`,
    "create index on exchange_member (area)",
    // The days that have to be matched again, with the area's revision when they were last marked.
    `create table exchange_stale_day (
      area text not null,
      day date not null,
      revision bigint not null,
      primary key (area, day)
    )`,
    // A day has one version for each statement in which it changed. Only that of an open statement is replaced.
    `create table exchange_day (
      area text not null,
      day date not null,
      statement_month text not null,
      digest text not null,
      quarter_hours bytea not null,
      primary key (area, day, statement_month)
    )`,
    `create table exchange_street_day (
      street_id bigint not null,
      area text not null,
      day date not null,
      statement_month text not null,
      included smallint not null,
      withheld smallint not null,
      fed_in bigint not null,
      drawn bigint not null,
      -- Wh in the order of the fuels.
      given bigint[] not null,
      taken bigint[] not null,
      quarter_hours bytea not null,
      primary key (street_id, area, day, statement_month)
    )`,
    "create index on exchange_street_day (area, day)",
    // Closed statements. They are stored as they are shown, so that no later release can change them.
    `create table exchange_statement (
      area text not null,
      month text not null,
      summary json not null,
      primary key (area, month)
    )`,
    `create table exchange_line (
      street_id bigint not null,
      area text not null,
      statement_month text not null,
      month text not null,
      chain_id text not null,
      name text not null,
      line json not null,
      primary key (street_id, area, statement_month, month)
    )`,
    "create index on exchange_line (area, statement_month)",
    "create index on exchange_line (area, month)",
  ],
  byStreet: ["exchange_street_day", "exchange_line"],
} as const;
