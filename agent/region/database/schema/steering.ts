/** The tables of the policies and grid instructions that the region brings to its streets. */

export const STEERING = {
  name: "steering",
  statements: [
    // The fingerprint identifies the command, so that a repeated one continues its deployment.
    `create table deployment (
      deployment_id integer generated always as identity primary key,
      kind text not null,
      terms text not null,
      fingerprint text not null,
      areas text[] not null,
      created_at timestamptz not null,
      created_by text not null
    )`,
    `create table deployment_street (
      street_id bigint not null,
      deployment_id integer not null,
      kind text not null,
      state text not null,
      -- True while the street can still take the entry, or needs it to use up its sequence number.
      is_open boolean not null,
      code text,
      reason text,
      detail text,
      height bigint,
      -- What the Regulator or the supplier signed. These columns are null for a street that was left out.
      place integer,
      number bigint,
      content bytea,
      signer_key bytea,
      starts_at timestamptz,
      ends_at timestamptz,
      expires_at timestamptz,
      share_wh bigint,
      -- What the GridAdmin signed.
      sequence bigint,
      epoch integer,
      admin_key bytea,
      signature bytea,
      transaction_id text,
      primary key (street_id, deployment_id)
    )`,
    "create index deployment_street_by_deployment on deployment_street (deployment_id)",
    "create index deployment_street_open on deployment_street (street_id) where is_open",
  ],
  byStreet: ["deployment_street"],
} as const;
