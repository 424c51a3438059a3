// The data that the scripts of a package share, for the type check alone.

/** What a learning platform offers a SCORM 1.2 package. Every result is a string. */
interface ScormApi {
  LMSInitialize(empty: ''): string;
  LMSGetValue(name: string): string;
  LMSSetValue(name: string, value: string): string;
  LMSCommit(empty: ''): string;
  LMSFinish(empty: ''): string;
}

interface Window {
  API?: ScormApi;
}

/** A prediction, a goal or a question, with SCORM's names. `null` leaves a value as it is. */
interface Interaction {
  id: string;
  type: string;
  student_response: string | null;
  result: string | null;
}

/** What a platform has of an attempt. Its interactions cannot be read back. */
interface Stored {
  location: string;
  work: string;
  score?: number;
  isComplete: boolean;
  interactions: Interaction[];
  /** The id of the copy that writes `location` and `work`, while a tab of its browser is open. */
  holder?: string;
  lease?: Lease;
  /** A state that is missing stays as it is. */
  spare?: Partial<Spare>;
}

/** The right to write the score. */
interface Lease {
  /** The id of the copy that has it. */
  id: string;
  /** When it expires, as from `Date.now()`. */
  until: number;
}

/** The work of a device that was opened while another was the holder. */
interface Spare {
  /** The last work that this device and the holder had in common. */
  base: State;
  latest: State;
}

/** By the id of each copy, the last of its revisions that some work includes. */
type Version = Record<string, number>;

/** Work that a copy has had. */
interface State {
  work: string;
  version: Version;
}

/** The state in a report of the page; embed/messages.schema.json describes it. */
interface PageReport {
  task?: string;
  points: [number, number];
  work?: string;
  turn?: number;
  at_end?: boolean;
  interactions?: Interaction[];
}

/** Packed work before and after a change. */
type Change = [string, string];

/** The browser's copy of an attempt. */
interface Copy {
  id: string;
  /** Grows with every change of what the platform should have. */
  revision: number;
  work: string;
  /** Changes that `work` lacks: those of the spare, and this browser's own if `work` came from another device. */
  unmerged: Change[];
  /** The revisions of other copies that `work` includes, and those that it will include once `unmerged` is merged. */
  seen?: Version;
  unmergedVersion?: Version;
  /** The work that was last sent or adopted, newest first. */
  history?: State[];
  /** What the platform had at the last launch. It outlasts `history` in a long visit. */
  atLaunch?: State;
  /** The work that the platform is known to have had last. */
  delivered: string;
  /** The work that came from another device last. */
  adopted: string;
  /** Never decreases. */
  score?: number;
  /** The score that the platform is known to have had last. */
  storedScore?: number;
  /** When this copy's lease on the score expires. Only a launch sets one that is missing or has expired. */
  leaseUntil?: number;
  hasSinglePoint?: boolean;
  /** Whether `work` goes into the spare, because another device was the holder at the last launch. */
  isSecond?: boolean;
  /** The base that the spare is still to get. */
  spareBase?: State;
  hasReachedEnd?: boolean;
  interactions: Interaction[];
  /** The tab that committed last, whether that arrived, and whether it had the status `completed`. */
  sender?: string;
  hasArrived?: boolean;
  isSentComplete?: boolean;
  /** The responses in `work`. Unlike `interactions`, they show that one was deleted. */
  answers?: (string | null)[];
  /** The last commit that is known to have arrived. */
  confirmed?: { values: Stored; answers: (string | null)[] };
  /** The tab that changed `work` last. */
  author?: string;
  /** Whether `work` was changed in a tab whose session had ended, and so perhaps by somebody else. */
  isInDoubt?: boolean;
}

/** An answer that the platform has, and what was typed in its place. */
interface Replacement {
  stored: string;
  typed: string;
}

/** The last attempt that this browser has named, and when the platform was first known to have that name. */
interface LatestAttempt {
  name: string;
  arrivedAt?: number;
}
