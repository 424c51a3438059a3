// What the scripts of the page know of each other and of the module, for the type check alone.

/** Whatever outlives a failure of the module: boot/boot.js makes it. */
interface Netsplit {
  link: string | null;
  theme: string;
  awaitsRest?: boolean;
  engine?(): Promise<void> | undefined;
  coming?(): string[];
  setLink(href: string): void;
  setTheme(choice: string): void;
  words(): Promise<string> | undefined;
  fail(problem: Problem | string): void;
}

/** What the overlay tells. */
interface Problem {
  title?: string;
  text?: string;
  detail?: unknown;
  isNotLoaded?: boolean;
}

declare var netsplit: Netsplit;

// boot/late.js and boot/one.js stand behind the script that wasm-bindgen makes, which has these.
declare const wasm: WebAssembly.Exports;
declare const wasmModule: WebAssembly.Module;
declare function __wbg_get_imports(): WebAssembly.Imports;
declare function __wbg_init(given: { module_or_path: Response }): Promise<WebAssembly.Exports>;
