/**
 * Determines the available device-tree overlays and their parameters, from the boot partition's list or from
 * a small built-in one.
 */

/** The parameters of each overlay. They are null if the overlay is listed without its parameters. */
export type Overlays = {
  /** True if the list is complete, so that an unlisted overlay does not exist. */
  readonly isComplete: boolean;
  readonly parameters: ReadonlyMap<string, readonly string[] | null>;
};

/** The name under which the parameters of the board itself are listed. */
export const BASE = "<The base DTB>";
/** A placeholder for all parameters that select an I2C bus. They are listed in a separate entry. */
const I2C_BUS = "i2c-bus";

const RS485 = "ctsrts rs485 rs485_full_duplex rs485_invert_rts rs485_rts_on_delay rs485_rts_off_delay".split(
  " ",
);
const SC16IS752 = ["int_pin", "xtal"];
const BOARD = [
  "act_led_trigger act_led_activelow act_led_gpio ant1 ant2 noant noanthogs audio axiperf bdaddr button_debounce",
  "cam0_reg cam0_reg_gpio cam1_reg cam1_reg_gpio cam0_sync cam0_sync_inverted cam1_sync cam1_sync_inverted",
  "cooling_fan drm_fb0_rp1_dpi drm_fb0_rp1_dsi0 drm_fb0_rp1_dsi1 drm_fb0_vc4 drm_fb1_rp1_dpi drm_fb1_rp1_dsi0",
  "drm_fb1_rp1_dsi1 drm_fb1_vc4 drm_fb2_rp1_dpi drm_fb2_rp1_dsi0 drm_fb2_rp1_dsi1 drm_fb2_vc4 eee enable_eeprom",
  "eth_downshift_after eth_led0 eth_led1 eth_max_speed fan_temp0 fan_temp0_hyst fan_temp0_speed fan_temp1",
  "fan_temp1_hyst fan_temp1_speed fan_temp2 fan_temp2_hyst fan_temp2_speed fan_temp3 fan_temp3_hyst fan_temp3_speed",
  "hdmi i2c i2c_arm i2c_arm_baudrate i2c_baudrate i2c_csi_dsi i2c_csi_dsi0 i2c_csi_dsi1 i2c_vc i2c_vc_baudrate i2s",
  "i2s_dma4 krnbt krnbt_baudrate nvme nvmem_cust_rw nvmem_mac_rw nvmem_priv_rw pcie pcie_tperst_clk_ms pciex1",
  "pciex1_gen pciex1_no_l0s pciex1_tperst_clk_ms pwr_led_trigger pwr_led_activelow pwr_led_gpio random rtc",
  "rtc_bbat_vchg sd sd_cqe sd_overclock sd_poll_once sd_force_pio sd_pio_limit sd_debug sdio_overclock spi spi_dma4",
  "strict_gpiod suspend uart0 uart0_console uart0_dma uart1 watchdog wifiaddr",
].flatMap((names) => names.split(" "));

/**
 * The overlays that a gateway's config.txt uses, for checking a file without its boot partition.
 *
 * @source raspberrypi/linux, arch/arm/boot/dts/overlays/README (commit 00467d4f)
 */
export const KNOWN_OVERLAYS: Overlays = {
  isComplete: false,
  parameters: new Map([
    [BASE, BOARD],
    ["disable-bt", []],
    ["disable-wifi", []],
    ["dwc2", ["dr_mode", "g-rx-fifo-size", "g-np-tx-fifo-size"]],
    ["sc16is752-i2c", [...SC16IS752, "addr"]],
    ["sc16is752-spi0", SC16IS752],
    ["sc16is752-spi1", SC16IS752],
    ["uart0", ["txd0_pin", "rxd0_pin", "pin_func"]],
    ["uart0-pi5", RS485],
  ]),
};

/**
 * Matches a parameter, which starts in the ninth column. Its description, if any, follows after at least two
 * spaces.
 */
const PARAMETER = /^(?:Params:| {7}) (\S+)(?: {2,}\S.*)?$/;

/**
 * Returns the partition's overlays from overlays/README and from the file names, which also include those
 * of other makers. Without either, it returns the built-in list.
 *
 * @param readme the text of overlays/README, or null if it is missing
 * @param names the names of the overlay files, or an empty list if the folder is not available
 */
export function overlaysOf(readme: string | null, names: readonly string[]): Overlays {
  const listed = readme === null ? null : readOverlays(readme);
  if (names.length === 0) return listed ?? KNOWN_OVERLAYS;
  const known = KNOWN_OVERLAYS.parameters;
  const parameters = new Map([BASE, ...names].map((name) => [name, known.get(name) ?? null]));
  return { isComplete: true, parameters: new Map([...parameters, ...(listed?.parameters ?? [])]) };
}

/** Returns false if the overlay is known not to have this parameter. */
export function takes({ parameters }: Overlays, overlay: string, parameter: string): boolean {
  const listed = parameters.get(overlay);
  if (listed === undefined || listed === null) return true;
  const buses = listed.includes(I2C_BUS) ? (parameters.get(I2C_BUS) ?? [parameter]) : [];
  return [...listed, ...buses].some((known) => isNamed(known, parameter));
}

/**
 * Parses overlays/README, whose entries have the fields `Name:`, `Info:`, `Load:` and `Params:`. Returns null
 * if the text is not such a list.
 */
function readOverlays(readme: string): Overlays | null {
  const entries = readme.split(/^Name: +/m).slice(1);
  const parameters = new Map(entries.map(entryOf));
  return parameters.has(BASE) ? { isComplete: true, parameters } : null;
}

function entryOf(entry: string): readonly [string, readonly string[] | null] {
  const [name = "", ...lines] = entry.replaceAll("\r", "").split("\n");
  const start = lines.findIndex((line) => line.startsWith("Params:"));
  if (start === -1) return [name.trim(), null];
  const names = lines.slice(start).flatMap((line) => PARAMETER.exec(line)?.[1] ?? []);
  return [name.trim(), names.filter((found) => found !== "<None>")];
}

/**
 * Matches a parameter against a listed name. In a name such as `spi<n>-<m>`, each placeholder matches any
 * number.
 */
function isNamed(known: string, parameter: string): boolean {
  if (!known.includes("<")) return known === parameter;
  const parts = known.split(/<\w+>/).map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
  return new RegExp(`^${parts.join("\\d+")}$`).test(parameter);
}
