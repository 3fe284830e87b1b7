/** A page prerendered at build time, which is shown for a link while the app loads. */
export interface FirstPicture {
  readonly html: string;
  /**
   * The page's HTML in the self-study layout, which a lesson uses in a large window. `html` is for
   * smaller windows.
   */
  readonly readingHtml?: string;
  readonly title: string;
  /**
   * The files in `public` that the app fetches before it can show this page. They are preloaded.
   */
  readonly files: readonly string[];
}

/**
 * The scripts and styles of one screen, with the links for which that screen has a prerendered
 * page.
 */
export interface PicturedScreen {
  /** Pairs of a link and the URL of the file that holds its prerendered page (a `FirstPicture`). */
  readonly pictureUrls: readonly (readonly [link: string, url: string])[];
  readonly scripts: readonly string[];
  /**
   * The URLs of the screen's stylesheets in cascade order, starting with the app's main stylesheet.
   */
  readonly styles: readonly string[];
}
