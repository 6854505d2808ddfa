/**
 * Day-ahead prices of DE-LU in EUR/MWh, from responses of SMARD that other people recorded. Each is the last day of its
 * weekly file. The data is by Bundesnetzagentur | SMARD.de, under CC BY 4.0.
 */

/**
 * Sunday 25 October 2026, which has 100 quarter hours.
 *
 * @source https://github.com/tarifwacht/integration at 0d75349, tests/fixtures/smard_week_2026-10-19.json
 */
// biome-ignore format: recorded data
export const AUTUMN_DAY = {
  weekMs: 1792360800000, firstMs: 1792879200000, lastMs: 1792968300000, stepMs: 900_000,
  prices: [
    9.67, 9.52, 6, 5.02, 7.35, 5.42, 4.01, 3.62, 0.03, 0, 0, 0, 0.01, 0, 0, 0, 0, 0, 0, 0,
    -0.01, 0, -0.01, 0, 0, 0, 0, 0, -0.01, 0, 0, 0, 0, 0, 0, 0, 0.01, 0, 0, 0,
    0.01, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
    -0.01, -0.01, 0, 0, -0.01, 0, 0.01, 2.15, 2.73, 10.92, 22.39, 40, 45.77, 68.56, 60.1, 71.61, 64.08, 62.5, 66.44, 66.97,
    61.51, 60.1, 56.32, 50.1, 50.01, 42.66, 40.07, 40.01, 32.33, 22.59, 21.81, 21.34, 36, 30.44, 30.03, 22, 20.1, 14.92, 14.53, 10.06,
  ],
};

/**
 * Sunday 29 March 2026, which has 23 hours. The record is of the hourly file, which has the same form.
 *
 * @source https://github.com/JASHD12/forecast-arena at 377577b, tests/fixtures/smard/4169_DE_hour_1774220400000.json
 */
// biome-ignore format: recorded data
export const SPRING_DAY = {
  weekMs: 1774220400000, firstMs: 1774738800000, lastMs: 1774818000000, stepMs: 3_600_000,
  prices: [
    114.56, 107.7, 101.17, 105.23, 104.61, 109.76, 115.03, 114.84, 94.4, 74.81, 44.7, 9.73,
    -0.01, -1.79, -2.1, 0.87, 33.31, 89.26, 105.68, 95.18, 74.81, 66.85, 25.63,
  ],
};
