/** Serves the web UI's files. They contain no data, so they need no login. */
import { type Asset, assetsOf, serveAsset } from "../../web/shared/assets.ts";
import { buildNow } from "../../web/shared/buildNow.ts";
import { publicRoute, type Route } from "../http/route.ts";

/** The files in the form that `assetsOf` reads. `build.js` injects them. */
declare const EDSO_REGION_UI: string | undefined;

const PATHS = ["/", "/region.js", "/region.css"];

let assets: readonly Asset[] | undefined;

export function uiRoutes(): readonly Route[] {
  return PATHS.map((path) =>
    publicRoute({ method: "get", path }, async ({ context }) => serveAsset(context, assetAt(path))),
  );
}

/** Returns a file. When the service runs from source, the first call builds the files. */
function assetAt(path: string): Asset {
  assets ??= assetsOf(typeof EDSO_REGION_UI === "undefined" ? buildNow("--region-ui") : EDSO_REGION_UI);
  const asset = assets.find((one) => one.path === path);
  if (asset === undefined) throw new RangeError(`the build has no file ${path}`);
  return asset;
}
