/** The tables of the logins and their browser sessions. They hold only the hashes of tokens. */

export const LOGINS = {
  name: "logins",
  statements: [
    `create table login (
      name text primary key,
      role text not null,
      -- Null stands for all areas.
      areas text[],
      token_hash bytea not null unique,
      added_at timestamptz not null,
      issued_at timestamptz not null
    )`,
    // A session belongs to the token that started it, so it ends when that token is renewed or removed.
    `create table login_session (
      session_hash bytea primary key,
      token_hash bytea not null,
      expires_at timestamptz not null
    )`,
  ],
  byStreet: [],
} as const;
