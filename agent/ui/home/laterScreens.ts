/** The screens that the dashboard loads on first use, so that the first screen appears sooner. */
export { admissionNotice } from "./admissionNotice.tsx";
export { loadLaterTexts } from "./laterTexts.ts";
export { compare } from "./screens/compare.tsx";
export { data } from "./screens/data.tsx";
export { history } from "./screens/history.tsx";
export { why } from "./screens/lineDetails.tsx";
export { money } from "./screens/money.tsx";
export { neighbours } from "./screens/neighbours.tsx";
