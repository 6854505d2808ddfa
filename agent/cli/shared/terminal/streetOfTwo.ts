/** What the commands say about a street of two voters, whose quorum is both of them. */

export const STREET_OF_TWO =
  "a street of two stops settling whenever one gateway is off, and catches up when it is back; with three or more, it continues";
