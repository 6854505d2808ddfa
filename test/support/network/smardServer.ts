/** Serves files as SMARD does, on loopback. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { smard } from "../../../agent/adapters/prices/smard.ts";
import type { PriceSource } from "../../../agent/ports/prices.ts";

/** Returns the file of a week that has these prices. */
export function smardWeek(firstMs: number, stepMs: number, prices: readonly unknown[]): string {
  const series = prices.map((price, at) => [firstMs + at * stepMs, price]);
  return JSON.stringify({ meta_data: { version: 1, created: firstMs }, series });
}

/** @param weeks each file of DE-LU by the time at which its week begins; null is in the index, but missing */
export async function withSmard<Result>(
  weeks: Readonly<Record<number, string | null>>,
  use: (source: PriceSource, paths: readonly string[]) => Promise<Result>,
): Promise<Result> {
  const folder = "/app/chart_data/4169/DE";
  const files = new Map(
    Object.entries(weeks).map(([ms, text]) => [`${folder}/4169_DE_quarterhour_${ms}.json`, text]),
  );
  files.set(
    `${folder}/index_quarterhour.json`,
    JSON.stringify({ timestamps: Object.keys(weeks).map(Number) }),
  );

  const paths: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    paths.push(url);
    response.writeHead(files.get(url) ? 200 : 404).end(files.get(url) ?? "");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/app`;
  return use(smard({ url, stopped: new AbortController().signal }), paths).finally(() => server.close());
}
