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
    // Every upload updates this row. No column that changes has an index, and half of each page stays free, so the
    // new version goes into the same page and needs no vacuum.
    `create table street (
      street_id bigint primary key,
      chain_id bytea not null,
      name text not null,
      area text not null,
      mode text not null,
      interval_ms integer not null,
      started_at timestamptz not null,
      genesis bytea not null,
      epoch integer not null,
      -- A random value that changes with the genesis and the rosters. Caches compare it.
      voters_tag text not null default '',
      added_at timestamptz not null,
      -- The newest proven block. The height is 0 before the first upload.
      height bigint not null default 0,
      head bytea,
      head_proof bytea,
      protocol_version integer,
      policy_version integer,
      settled_until timestamptz,
      seen_at timestamptz,
      -- Counts the changes to intervals that end before settled_until.
      revision integer not null default 0,
      forked_at_height bigint,
      -- The first block of the branch that the GridAdmin has given up.
      abandoned bytea,
      -- The oldest block that the street offers, if earlier ones are missing.
      gap_until_height bigint,
      is_gap_allowed boolean not null default false,
      skipped_blocks bigint not null default 0,
      -- A summary of street_policy.
      policy_versions integer[] not null default '{}',
      other_currency_versions integer[] not null default '{}',
      currency text,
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
    ) with (fillfactor = 50, toast_tuple_target = 512)`,
    // Signatures do not compress.
    "alter table street alter column head_proof set storage external",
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
      currency text,
      primary key (street_id, version)
    )`,
    `create table street_fork (
      street_id bigint not null,
      found_at timestamptz not null,
      height bigint not null,
      sender text not null,
      stored_hash bytea,
      stored_proof bytea,
      other_hash bytea not null,
      other_proof bytea not null,
      primary key (street_id, other_hash)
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
  byStreet: ["street", "street_roster", "street_policy", "street_fork", "street_interval"],
} as const;
