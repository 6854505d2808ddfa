/** The stored streets between the oldest and the newest still open, answer and agree on blocks. */
import { streetVersions } from "../released/storedStreet.ts";
import { OUTER_VERSIONS, testStoredStreets } from "./releasedStreet.ts";

testStoredStreets(streetVersions().filter((version) => !OUTER_VERSIONS.includes(version)));
