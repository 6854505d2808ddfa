/** Saves screenshots, and checks each screen with axe-core. */
import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Tab } from "../../support/browser/chromium.ts";
import { pageFlaws } from "../../support/browser/pageFlaws.ts";

/** A server's default font is unlike any phone's. Debian packages this font as fonts-inter. */
export const SET_FONT = `document.documentElement.style.setProperty("--font", "Inter, system-ui");
  document.body.style.fontFamily = "Inter, system-ui"`;
const MARGIN_PX = 16;

export type Framing = {
  /** A script that scrolls to the subject. By default, the picture starts at the top of the page. */
  readonly scroll?: string | undefined;
  /** The selector of the element with which the picture ends. By default, it has the height of the viewport. */
  readonly downTo?: string;
  /** Reduces a large picture to this many colours, because the manual is part of the gateway's packages. */
  readonly colours?: number;
};
export const WHOLE_PAGE: Framing = { downTo: "body" };

export class Screenshots {
  /** The flaws of each screen, by the name of its picture. */
  readonly findings: Record<string, readonly string[]> = {};
  readonly #directory: string;
  readonly #isWanted: (path: string) => boolean;

  /** @param isWanted selects the files to write; the other screens are only checked */
  constructor(directory: string, isWanted: (path: string) => boolean = () => true) {
    this.#directory = directory;
    this.#isWanted = isWanted;
  }

  get flaws(): readonly string[] {
    return Object.entries(this.findings).flatMap(([name, flaws]) => flaws.map((flaw) => `${name}: ${flaw}`));
  }

  /** Checks the screen, and saves it as `NAME.png`. */
  async take(tab: Tab, name: string, { scroll, downTo, colours }: Framing = {}): Promise<void> {
    const { page } = tab;
    const viewport = page.viewportSize()!;
    await page.mouse.move(0, 0);
    await tab.evaluate(`${SET_FONT}; document.activeElement?.blur(); scrollTo(0, 0)`);
    this.findings[name] = await pageFlaws(tab);
    const path = join(this.#directory, `${name}.png`);
    if (!this.#isWanted(path)) return;
    if (scroll !== undefined) await tab.evaluate(scroll);
    if (downTo !== undefined) {
      // A taller viewport keeps a fixed navigation bar at the bottom of the picture.
      const { y, height } = (await page.locator(downTo).boundingBox())!;
      await page.setViewportSize({ ...viewport, height: Math.ceil(y + height) + MARGIN_PX });
    }
    const input = await page.screenshot({ animations: "disabled" });
    await page.setViewportSize(viewport);
    await mkdir(this.#directory, { recursive: true });
    await writeFile(
      path,
      colours === undefined
        ? input
        : execFileSync("pngquant", ["--nofs", "--strip", `${colours}`, "-"], { input }),
    );
    console.log(path);
  }

  /** Saves a finished picture as `NAME.png`. */
  async save(name: string, png: Uint8Array): Promise<void> {
    const path = join(this.#directory, `${name}.png`);
    await mkdir(this.#directory, { recursive: true });
    await writeFile(path, png);
    console.log(path);
  }

  /** Saves one page of a PDF as `NAME.png`. */
  async takePdf(pdf: string, name: string, page = 1): Promise<void> {
    await mkdir(this.#directory, { recursive: true });
    execFileSync("pdftoppm", [
      "-png",
      "-singlefile",
      "-f",
      `${page}`,
      "-r",
      "100",
      pdf,
      join(this.#directory, name),
    ]);
  }
}
