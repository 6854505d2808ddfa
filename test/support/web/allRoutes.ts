/** Lists the routes of a web UI from its real tables, so that a test also covers a new one. */
import { billingRoutes } from "../../../agent/web/billingRoutes.ts";
import type { PageParts } from "../../../agent/web/pageParts.ts";
import { pageRoutes } from "../../../agent/web/routes.ts";

/** Returns the routes that the server registers, and those of the API, which it hands on. */
export async function allRoutes(url: string): Promise<readonly string[]> {
  const parts = { modules: { household: {}, bench: {} }, assets: [] } as unknown as PageParts;
  const own = [pageRoutes(parts), ...Object.values(billingRoutes(parts, "/page/v1"))]
    .flatMap(({ routes }) => routes)
    .filter(({ method, path }) => method !== "ALL" || !path.endsWith("*"))
    .map(({ method, path }) => `${method} ${path}`);
  const { paths } = (await (await fetch(`${url}/api/v1/openapi.json`)).json()) as {
    paths: Record<string, object>;
  };
  const described = Object.entries(paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
  );
  return [...new Set([...own, ...described])].sort();
}
