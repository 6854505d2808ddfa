/** The screens that the dashboard loads on first use, so that the first screen appears sooner. */
export { loadLaterTexts } from "./laterTexts.ts";
export { Compare } from "./screens/compare.tsx";
export { MyData } from "./screens/data.tsx";
export { History } from "./screens/history.tsx";
export { LineDetails } from "./screens/lineDetails.tsx";
export { MoneyScreen } from "./screens/money.tsx";
export { Neighbours } from "./screens/neighbours.tsx";
