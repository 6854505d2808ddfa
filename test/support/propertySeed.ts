/** Chooses the random seed of a file's property tests, and prints it. An environment variable repeats a seed. */

/** Set to repeat a run: `EDSO_PROPERTY_SEED=12345 npx tsx test/unit/….test.ts`. */
const VARIABLE = "EDSO_PROPERTY_SEED";

/** Returns the seed for fast-check, and prints it with the file's name. */
export function propertySeed(file: string): number {
  const given = process.env[VARIABLE];
  const seed = given === undefined ? Math.floor(Math.random() * 2 ** 31) : Number(given);
  if (!Number.isInteger(seed)) throw new RangeError(`${VARIABLE} must be an integer`);
  console.log(`${file}: ${VARIABLE}=${seed}`);
  return seed;
}
