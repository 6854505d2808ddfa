/** The tables of the region's settings, its streets, and their proven totals. */

export const STREETS = {
  name: "streets",
  statements: [
    `create table region (
      is_single boolean primary key default true check (is_single),
      name text not null,
      time_zone text not null,
      currency text not null
    )`,
    `create table street (
      street_id bigint primary key,
      chain_id bytea not null,
      name text not null,
      area text not null,
      mode text not null,
      interval_ms integer not null,
      genesis bytea not null,
      epoch integer not null,
      added_at timestamptz not null,
      -- The newest proven block. The height is 0 before the first upload.
      height bigint not null default 0,
      head bytea,
      head_proof bytea,
      protocol_version integer,
      policy_version integer,
      settled_until timestamptz,
      seen_at timestamptz,
      forked_at_height bigint,
      -- The current keys, which the successions prove.
      grid_admin_key bytea not null,
      regulator_key bytea not null,
      -- What a gateway has stated without a proof.
      stated_by text,
      stated_height bigint not null default 0,
      stated_oldest bigint not null default 1,
      admin_sequence bigint not null default 0,
      regulator_number bigint not null default 0,
      supplier_number bigint not null default 0,
      supplier_key bytea
    )`,
    `create table street_roster (
      street_id bigint not null,
      height bigint not null,
      voters bytea not null,
      primary key (street_id, height)
    )`,
    `create table street_policy (
      street_id bigint not null,
      version integer not null,
      signed bytea not null,
      primary key (street_id, version)
    )`,
    // Energy is in Wh, and prices are in millionths of the currency per kWh. The totals of a withheld interval are
    // null, and so is a fuel without energy.
    `create table street_interval (
      street_id bigint not null,
      at timestamptz not null,
      height bigint not null,
      price bigint,
      policy_version integer,
      generated integer,
      consumed integer,
      traded integer,
      base_load integer,
      fed_in integer,
      uncovered integer,
      unsold integer,
      curtailed integer,
      measured smallint,
      missing smallint,
      orders smallint,
      complied smallint,
      exceeded smallint,
      trades smallint,
      fuel_solar integer,
      fuel_wind integer,
      fuel_hydro integer,
      fuel_biogas integer,
      fuel_diesel integer,
      fuel_battery integer,
      fuel_grid_mix integer,
      fuel_undeclared integer,
      asked integer,
      promised integer,
      delivered integer,
      request_price bigint,
      rewards bigint,
      block_hash bytea not null,
      primary key (street_id, at)
    ) partition by range (at)`,
  ],
  byStreet: ["street", "street_roster", "street_policy", "street_interval"],
} as const;
