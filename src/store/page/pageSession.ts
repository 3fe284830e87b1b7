import type { StoreApi } from 'zustand/vanilla';
import type { ProtocolName } from '../../cluster/settings';
import type { Preemption } from '../../protocol/multi';
import type { Explorer } from '../../scenarios/explore/contract';
import type { EncodedLink } from '../../scenarios/share/link/codec';
import type { Compared } from '../session/comparison';
import type { SessionOptions } from '../session/cursor';
import type { Draft } from '../session/draft';
import type { Session } from '../session/session';
import type { CatalogueEntry, Loaded } from './catalogue';
import type { DraftEnvironment, Drafts } from './drafts';
import type { OpenableFile } from './fileText';
import type { AwaitedFiles, OpenForeign } from './foreign';
import type { OpenHistory } from './history';
import type { KeptOrder, OrderStore } from './inOrder';
import type { LayoutKeeper, LayoutStore, View } from './layout';
import type { LinkRequest } from './link';
import type { OpenLines } from './logLines';
import type { BrowserHistory } from './navigation';
import type { SafetyStore } from './safetyPlace';

/** What the page starts from. */
export interface PageOptions extends SessionOptions {
  readonly link: LinkRequest;
  /** With a digest: as it was then, if that is still known. */
  loadScenario(id: string, digest?: string): Promise<Loaded>;
  loadCatalogue(): Promise<readonly CatalogueEntry[]>;
  /** Where the last session is kept between visits. */
  readonly lastSession: SessionKeeper;
  readonly drafts: DraftEnvironment;
  readonly history: BrowserHistory;
  /** Who searches for runs; never while the page waits. */
  readonly explorer: Explorer;
  /** Whether the server has a later page than this one. */
  isUpdated?(): Promise<boolean>;
  /** Where it is kept between visits which regions a person put away. */
  readonly layoutKeeper?: LayoutKeeper;
  readonly orderKeeper?: OrderKeeper;
  /** Told what will be seen first, while the scenario is still on its way. */
  prepare?(view: View): void;
}

/** The text of a link to the last session. Storage may be missing, full or forbidden, which is never an error. */
export interface SessionKeeper {
  /** After a reload what was there; else the last one, unless the address asks for something. */
  load(isAsked: boolean): string | null;
  save(text: string | null): void;
  /** The saved sessions that were written before drafts had their own storage. */
  fromEarlierRelease?(): readonly string[];
  markMigrated?(): void;
  /** Calls back once: when the page has been quiet for a moment, or after a few seconds if it is not. */
  whenQuiet(callback: () => void): void;
  /** Calls back whenever the page is left or out of sight. */
  whenLeft?(callback: () => void): void;
}

/** Where this tab keeps its running order, for a reload. */
export interface OrderKeeper {
  load(): KeptOrder | null;
  save(order: KeptOrder | null): void;
}

/** The session of the page, with what only a page can do: fetch scenarios and follow links. */
export interface PageSession extends Session {
  readonly scenarios: Scenarios;
  readonly sharing: Sharing;
  /** Who searches for runs; see `exploringOf`. */
  readonly explorer: Explorer;
  /** What a person wrote about the run; it goes with its files and links, and is there after a reload. */
  readonly draft: StoreApi<Draft | null>;
  /** The lessons that the user wrote. */
  readonly drafts: Pick<Drafts, 'store' | 'remove'> & { open(id: string): Promise<void> };
  /** What of the Safety region is open. */
  readonly safety: SafetyStore;
  /** Which regions are on the screen, and where. */
  readonly layout: LayoutStore;
  /** The running order that is told; null while it is a single story. */
  readonly order: OrderStore;
  /** Somebody else's trace, or history of calls, while it is shown in the place of the cluster, whose session stays as it is. */
  readonly foreign: StoreApi<Elsewhere | null>;
  /** Says that something in the page failed, and how to go on with the run. */
  failed(error: Error): Promise<void>;
}

/** What can be opened, and set up in another way. */
export interface Scenarios {
  /** What comes with the page. */
  readonly catalogue: readonly CatalogueEntry[];
  /** One of them, to be looked at beside what is open. */
  load(id: string): Promise<Loaded>;
  /** Opens a scenario that came with the page. */
  openById(id: string, seed?: number | null): Promise<void>;
  /** Opens a scenario, a running order, a foreign trace or a history of calls from a file or a paste; a bad one is reported and nothing on screen is lost. */
  openText(text: string): Promise<void>;
  /** The same for files as they are; several are the logs of one run. */
  openFiles(files: readonly OpenableFile[]): Promise<void>;
  follow(link: LinkRequest): Promise<void>;
  /** Runs the same scenario under another protocol or, when its script is written for one only, the other's first one. */
  runUnder(protocol: ProtocolName, preemption?: Preemption): Promise<void>;
  /**
   * Sets the run up to its present moment beside the other ways to agree, and tells of one after the other.
   * @returns the way to stop
   */
  compare(told: (compared: Compared) => void): () => void;
}

/** The run as a link, and as the page keeps it. */
export interface Sharing {
  /** The text of a link to the shown branch and its cursor, to stand behind {@link runHash}. */
  share(): Promise<EncodedLink>;
  /** Opens a whole run; one that is damaged or too new is reported, and nothing on screen is lost. */
  openRun(text: string): Promise<void>;
  /** Keeps what is shown for the next visit now, and not when it is quiet. */
  keep(): Promise<void>;
  /** Forgets the kept session, and opens the usual beginning. */
  startAfresh(): Promise<void>;
}

/** What others wrote: a trace of servers, a history of calls, or lines of a log that nobody has read yet; or what they are about to write. */
export type Elsewhere = OpenForeign | OpenHistory | OpenLines | AwaitedFiles;
