/** What a true receipt proves. */
export interface Declaration {
  /** The member's id, such as "nl-kanaalstad". */
  city: string;
  /** The record, such as "dep/17". */
  subject: string;
  revision: number;
  operation: "PUBLISH" | "AMEND" | "WITHDRAW" | "REINSTATE";
  /** By the officer's clock, in RFC 3339. */
  declaredAt: string;
  /** In the city's log. */
  index: bigint;
  body: unknown;
  /** Set if the receipt has an authority of the first release. That form is no longer believed, so it was not checked. */
  formerAuthority?: true;
}

/**
 * "false" means damaged or forged. "untold" means neither true nor false: for example, the receipt must be renewed. The reason
 * "former" means that the receipt is of an alliance of the first release: check it with forLog and its city's trust.json.
 * forAlliance rejects such an alliance's root.json with the same word. The reason "dossier" is for a dossier or a saved proof,
 * which verifyFile checks.
 */
export type Verdict = { answer: "true"; declaration: Declaration; summary?: Summary } | { answer: "false" | "untold"; reason: string };

/**
 * Checks the content of a .receipt file. Like root.json and trust.json, it may have other line ends, a byte order mark, blank lines
 * around it, or be in UTF-16.
 */
export type Verify = (receipt: Uint8Array) => Promise<Verdict>;

/** A claim or a limit, as in "The closing lines" of the specification. Its kind says which values it has. */
export interface Line {
  kind: string;
  /** Says it in English. */
  text: string;
  city?: string;
  term?: string;
  word?: string;
  from?: string;
  time?: string;
  /** In the line "spelling", these have the sought word inside a longer one. Show that line as a warning then. */
  records?: string[];
  /** The id of the member who runs the log. */
  operator?: string;
  /** The titles of the records, and the name of the operator, where they are known. */
  titles?: Record<string, string>;
  standing?: string;
  coded?: number;
  uncoded?: number;
  words?: string[];
}

/** One difference between two versions, as in "Differences" of the specification. A value that a version lacks is absent. */
export interface Change {
  field: string;
  before?: string;
  after?: string;
  /** Says that before has left a list and after has joined it. Its other items stay. */
  of_items?: true;
}

export interface Amendment {
  city: string;
  /** The version, such as "use/3 v2". */
  record: string;
  /** Says that the file has the version before it too. Only then are there changes. */
  compared: boolean;
  changes?: Change[];
}

/** Every verifier ends with these lines, so show them all. A file that is not true has no claims. */
export interface Summary {
  /** Says in English what a true page is about. It is drawn from the claims. */
  headline?: string;
  claims: Line[];
  limits: Line[];
  /** Those among the receipts of a true page without a search. */
  amendments?: Amendment[];
  /** Set for a true page that has no cover. Tell the reader first that what the file displays is not proved. */
  unproved_page?: true;
}

export type FileVerdict = { summary: Summary } & ({ answer: "true"; declarations: Declaration[] } | { answer: "false" | "untold"; reason: string });

/**
 * Checks a receipt, a saved proof or any dossier, by the keys of a function from forAlliance, forPilot or forLog. It rejects a
 * page that holds no receipt, or is too large for a browser.
 */
export function verifyFile(by: Verify, content: Uint8Array): Promise<FileVerdict>;

/** Adds the reader's time, such as new Date(). Verdicts stay the same, but their limits also say if root.json has expired by then. */
export function at(by: Verify, now: Date): Verify;

/** For all members of an alliance. Anybody can make a root.json, so compare its fingerprint with the members first. */
export function forAlliance(rootJSON: Uint8Array | string): Promise<Verify>;

/**
 * For the cities of a pilot, whose root.json forAlliance rejects. One operator runs everything, and nobody independent has
 * witnessed it: say so wherever you show a result. It rejects an alliance's root.json.
 */
export function forPilot(rootJSON: Uint8Array | string): Promise<Verify>;

/** For one city that is in no alliance. Unless its trust.json names witnesses, a receipt rests on the city's keys alone. */
export function forLog(trustJSON: Uint8Array | string): Promise<Verify>;
