/** Chooses the seed of the random tests and the rigs. An environment variable repeats a seed. */

/** Set to repeat a run: `EDSO_PROPERTY_SEED=12345 npm test`. */
export const SEED_VARIABLE = "EDSO_PROPERTY_SEED";

/** Returns the seed in the environment, or a random one if there is none. */
export function chosenSeed(): number {
  const given = process.env[SEED_VARIABLE];
  const seed = given === undefined ? Math.floor(Math.random() * 2 ** 31) : Number(given);
  if (!Number.isInteger(seed)) throw new RangeError(`${SEED_VARIABLE} must be an integer`);
  return seed;
}

/** Returns the seed for fast-check, and prints it with the file's name. */
export function propertySeed(file: string): number {
  const seed = chosenSeed();
  console.log(`${file}: ${SEED_VARIABLE}=${seed}`);
  return seed;
}
