/** The screens that the dashboard loads on first use, so that the first screen appears sooner. */
export { admissionNotice } from "./admissionNotice.ts";
export { loadLaterTexts } from "./laterTexts.ts";
export { compare } from "./screens/compare.ts";
export { data } from "./screens/data.ts";
export { history } from "./screens/history.ts";
export { why } from "./screens/lineDetails.ts";
export { money } from "./screens/money.ts";
export { neighbours } from "./screens/neighbours.ts";
