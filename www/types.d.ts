// What the scripts of the page know of each other and of the module, for the type check alone.

/** Whatever outlives a failure of the module: boot/boot.js makes it. */
interface Netsplit {
  link: string | null;
  theme: string;
  requested: string[];
  /** Only in the page that is one file: boot/one.js sets it. */
  unpack?(address: string): Response;
  /** Once zip/zip.js is loaded. */
  zip?(files: Record<string, Uint8Array>): Blob;
  /** boot/link.js sets it. */
  opening?: Promise<Opening>;
  setLink(href: string): void;
  setTheme(choice: string): void;
  words(): Promise<string> | undefined;
  wordsFile(): string | undefined;
  fail(problem: Problem | string): void;
  failToLoad(part: string): void;
}

/** What the link will open. */
interface Opening {
  /** The splits that it needs first. A link that names something unknown can add anything. */
  splits: unknown[];
  /** The still picture of its lab. */
  picture?: SVGElement;
  /** The scenario, if the link opens one at its start. */
  start?: string;
}

/** What the overlay tells. */
interface Problem {
  title?: string;
  text?: string;
  detail?: unknown;
}

declare var netsplit: Netsplit;

/** esbuild puts it into boot/fetch_module.js. */
declare const MAIN_MODULE_BYTES: number;
/** The stems of the files of each split. The build writes it. */
declare module 'split-files' {
  const files: Record<string, string[]>;
  export default files;
}
/** The file names of the small modules in each pack. The build writes it. */
declare module 'module-packs' {
  const packs: Record<string, string[]>;
  export default packs;
}

// boot/one.js stands behind the script that wasm-bindgen makes, which has this.
declare function __wbg_init(given: { module_or_path: Response }): Promise<WebAssembly.Exports>;
