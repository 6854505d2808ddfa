/** The oldest and the newest street that a release stored still open, answer and agree on blocks. */
import { OUTER_VERSIONS, testStoredStreets } from "./releasedStreet.ts";

testStoredStreets(OUTER_VERSIONS);
