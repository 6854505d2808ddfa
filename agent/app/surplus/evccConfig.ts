/**
 * The part of evcc's configuration that connects it to a gateway.
 *
 * @source evcc: `sitePower` in core/site.go subtracts an `aux` meter's power, so a positive value adds to the
 *   surplus; `collectMeters` there counts a failed read as zero; tariff/tariff.go reads `forecast` as JSON text;
 *   core/metrics/collector.go records the energy of meters; plugin/http.go reads `insecure`, and takes no
 *   certificate (commit bf828a75)
 */

/** What the configuration depends on. */
export type EvccConnection = {
  /** The gateway's web UI, without a trailing slash. */
  readonly gatewayUrl: string;
  readonly acceptsAnyCertificate: boolean;
  /** A device key, with which the gateway's answer describes evcc alone. */
  readonly key: string;
  /** Null if the street counts in ledger units, which evcc would show as euros. */
  readonly currency: string | null;
};

/** The devices for evcc's web interface. A street without a currency has no tariffs. */
export type EvccDevices = { readonly meter: string } & Partial<
  Readonly<Record<"grid" | "feedin" | "planner", string>>
>;

/**
 * Returns the YAML for each of evcc's user-defined devices.
 *
 * @source https://docs.evcc.io/en/user-defined-devices
 */
export function evccDevices(connection: EvccConnection): EvccDevices {
  // evcc adds up the power of a meter without a total, and would record the grant as consumption. It ignores a total of 0.
  const meter = `power:\n${httpSource(connection, "surplus", ".importW")}\nenergy:\n  source: const\n  value: 1`;

  // The three tariffs read one address at the same moment, for which evcc logs a warning unless they share a cache.
  const tariff = (price: string) => `interval: 15m
forecast:
${httpSource(connection, "household/rates", `[.rates[] | {start, "end": .end, value: .${price}}] | tostring`)}
  cache: 1m`;
  if (connection.currency === null) return { meter };
  return {
    meter,
    grid: tariff("importPrice"),
    feedin: tariff("exportPrice"),
    planner: tariff("expectedPrice"),
  };
}

/** Returns YAML to merge into evcc.yaml. */
export function evccConfig(connection: EvccConnection): string {
  const { meter, grid, feedin, planner } = evccDevices(connection);
  const tariffs = `
tariffs:
  # Replace only these entries. Keep your others, such as solar and co2.
  currency: ${connection.currency}
  grid:
${custom(grid)}
  feedin:
${custom(feedin)}
  # Charging plans prefer the hours in which the street expects a surplus.
  # Leave planner out if you set a price limit in evcc, which would charge at full power on this forecast.
  planner:
${custom(planner)}
`;
  return `# Merge these settings into evcc.yaml, and keep your own meters.
meters:
  # evcc adds this power to its surplus, and counts 0 W while the gateway does not answer.
  - name: edso
${custom(meter)}

site:
  meters:
    aux:
      - edso
${connection.currency === null ? "" : tariffs}`;
}

function custom(device = ""): string {
  return `type: custom\n${device}`.replace(/^/gm, "    ");
}

/** It has no cache, which would keep a grant alive after the gateway has failed. */
function httpSource(
  { gatewayUrl, acceptsAnyCertificate, key }: EvccConnection,
  path: string,
  jq: string,
): string {
  return `  source: http
  uri: ${gatewayUrl}/api/v1/${path}${acceptsAnyCertificate ? "\n  insecure: true" : ""}
  auth:
    type: bearer
    token: ${key}
  jq: '${jq}'`;
}
