/** The routes for the Wi-Fi, by the roles that get past their guards. */
export const ADMITTED = {
  "setup owner": "GET /page/v1/wifi, POST /page/v1/wifi/join, POST /page/v1/wifi/scan",
};
