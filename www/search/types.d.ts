// What worker.js exchanges with the page and with its own instance of the module, for the type check alone.
// The other side is in crates/netsplit-web/src/workers/.

/** Starts a job and ends the previous one. The worker does not parse the records or the options. */
interface JobRequest {
  type: 'job';
  id: number;
  /** The documents whose protocols the runs need. */
  records: [string, ...string[]];
  /** Set for a search, which varies the first record, and for a solution that is being graded. */
  options: string | null;
  /** The URL of the page's translation table; null for English. */
  words: string | null;
}

/** Queues a run of the current job. */
interface RunRequest {
  type: 'run';
  run: number;
  /** Set for a run of a batch. */
  task: string | null;
  /** Set if this run has aborted another worker. */
  abort: Abort | null;
}

/** How many steps of a run succeeded, and the message of the panic in the next one. */
interface Abort {
  steps: number;
  reason: string;
}

type Reply = 'ready' | { done: string } | { aborted: Abort } | 'spent' | 'failed';

/** The functions that the module offers. Outcomes are JSON, and errors are thrown. */
interface Engine {
  speak(table: string): void;
  load(record: string): Promise<void>;
  prepare(record: string, options: string): void;
  begin(run: number, task: string | null): void;
  step(): string | undefined;
  outcomeOfPanic(reason: string): string;
}

/** The functions that the module calls. */
declare var netsplit: {
  serve(engine: Engine): void;
  failToLoad(part: string): void;
  panic(message: string): void;
};

/** `cargo xtask build` replaces this name with the path of the module's script, without its extension. */
declare const PROGRAM_OF_THE_PAGE: string;
