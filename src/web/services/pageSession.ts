import type { StoreApi } from 'zustand/vanilla';
import type { Explorer } from '#engine/scenario/explore/types';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import type { LessonDraft } from '#engine/session/drafts/lessonDraft';
import type { PlaylistStore } from '#engine/session/lesson/playlistPlayer';
import type { SavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import type { SessionOptions } from '#engine/session/playback/core/sessionCore';
import type { Session } from '#engine/session/session';
import type { ProtocolName } from '#protocols/api/settings';
import type { PreemptionPolicy } from '#protocols/shared/preemption';
import type { CoursePlace } from './course/coursePlace';
import type { DraftEnvironment, Drafts } from './drafts/drafts';
import type { LayoutStorage, LayoutStore, PageView } from './layout';
import type { PuzzleGame } from './puzzles/puzzleGame';
import type { SafetyPanelStore } from './safetyPanelStore';
import type { RunDetails, StoredRun } from './saving/runStorage';
import type { CatalogueEntry, CatalogueSize, ScenarioLoadResult } from './scenarios/loadScenario';
import type { ScreenActions } from './screenActions';
import type { TaskProgress } from './taskProgress';
import type { ImportedContent } from './trace/traceState';
import type { TraceChecker } from './trace/workerChecker';
import type { BrowserHistory } from './url/navigation';
import type { UrlOptions } from './url/urlHash';

export interface PageOptions extends SessionOptions {
  /** An embed goes on to choose its slides, so its address must have been opened to the end. */
  readonly isEmbedded?: boolean;
  readonly link: UrlOptions;
  /** With a digest, loads that version if it is still available. */
  loadScenario(id: string, digest?: string): Promise<ScenarioLoadResult>;
  loadCatalogue(size: CatalogueSize): Promise<readonly CatalogueEntry[]>;
  /** Reads the file of a bundled playlist. */
  fetchPlaylist(name: string): Promise<string>;
  readonly lastSession: SavedSessionStorage;
  readonly drafts: DraftEnvironment;
  readonly history: BrowserHistory;
  /** Runs searches without blocking the page. */
  readonly explorer: Explorer;
  readonly checker: TraceChecker;
  /** Saves which panels the user has hidden. */
  readonly layoutStorage?: LayoutStorage;
  readonly playlistStorage?: PlaylistStorage;
  /** Called with the initial view while the scenario is still loading. */
  prepare?(view: PageView): void;
}

/** A session is kept on the device, only until its tab is closed, or not even across a reload. */
export type SessionLifetime = 'device' | 'tab' | 'page';

/** Stores the last session as link text. It never throws, even if storage is blocked or full. */
export interface SavedSessionStorage {
  /**
   * After a reload, returns this tab's session. Otherwise returns the latest one, unless the URL
   * asks for something else.
   */
  load(urlHasContent: boolean): string | null;
  save(text: string, details: RunDetails): void;
  /** What was saved with this session. */
  loadDetails?(text: string): RunDetails;
  /** Gives a record to each run that an earlier release stored. */
  moveReleasedRuns?(environment: DraftEnvironment): void;
  /** How long the latest session will last. Null before the first save. */
  getLifetime?(): SessionLifetime | null;
  /** The saved sessions that were written before drafts had their own storage. */
  fromEarlierRelease?(): readonly string[];
  markMigrated?(): void;
  /** Calls back once, after a short idle period or at most a few seconds. */
  onIdle(callback: () => void): void;
  /** Calls back whenever the page is closed or hidden. */
  onPageHide?(callback: () => void): void;
}

/** Saves this tab's playlist across reloads. */
export interface PlaylistStorage {
  load(): SavedPlaylist | null;
  save(playlist: SavedPlaylist | null): void;
  /** Whether it was saved by a release that may not have kept its edits as a draft. */
  isFromEarlierRelease?(): boolean;
}

/** What the diagrams need. Home's film and the thumbnails of slides provide only this. */
export interface DiagramSession extends Session {
  /** Reports an unexpected error and how to continue. */
  reportError(error: Error): void;
}

/** A session extended with page-level features such as loading scenarios and following links. */
export interface PageSession extends DiagramSession {
  readonly scenarios: ScenarioActions;
  readonly screens: ScreenActions;
  readonly sharing: SharingActions;
  readonly frames: SessionOptions['frames'];
  readonly explorer: Explorer;
  /**
   * The user's captions for the run. They are included in files and links, and survive a reload.
   */
  readonly draft: StoreApi<LessonDraft | null>;
  /** The lessons and playlists that the user wrote. */
  readonly drafts: Pick<Drafts, 'store' | 'remove' | 'savePlaylist' | 'carryEdits'> & {
    open(id: string): Promise<void>;
  };
  readonly puzzleGame: PuzzleGame;
  /** UI state of the Safety panel. */
  readonly safety: SafetyPanelStore;
  readonly layout: LayoutStore;
  /** The active playlist or course lesson; null for a single scenario. */
  readonly order: PlaylistStore;
  /**
   * An imported trace or history shown in place of the cluster. The session underneath is
   * unchanged.
   */
  readonly imported: StoreApi<ImportedContent | null>;
  readonly checker: TraceChecker;
  readonly checkProgress: StoreApi<TaskProgress | null>;
  /** Returns to what was on screen before the view last changed. */
  undoViewChange(): Promise<void>;
}

export interface ScenarioActions {
  /** The bundled scenarios, without the texts that only Search needs. */
  readonly catalogue: readonly CatalogueEntry[];
  /** The same with those texts. It is downloaded once, or again after a failure. */
  loadFullCatalogue(): Promise<readonly CatalogueEntry[]>;
  /** Loads a bundled scenario without opening it. */
  load(id: string): Promise<ScenarioLoadResult>;
  /** Opens a bundled scenario. */
  openById(id: string, seed?: number | null): Promise<void>;
  /** Opens the sandbox with a new run of three servers and a client. */
  openSandbox(): Promise<void>;
  /** Opens a bundled scenario in this view. */
  openInView(id: string, view: PageView): Promise<void>;
  /** Presents a lesson of the course from one of its slides. */
  openLesson(place: CoursePlace): Promise<void>;
  /** Presents a bundled playlist. */
  openPlaylist(name: string): Promise<void>;
  /**
   * Opens a scenario, playlist, trace or client history. Invalid input is reported and leaves the
   * current run intact.
   */
  openText(text: string): Promise<void>;
  /** Like `openText`. Several files are treated as the logs of one run. */
  openFiles(files: readonly File[]): Promise<void>;
  follow(link: UrlOptions): Promise<void>;
  /**
   * Reruns the scenario under another protocol. If its script supports only one, opens the other
   * protocol's first lesson.
   */
  switchProtocol(protocol: ProtocolName, preemption?: PreemptionPolicy): Promise<void>;
}

/** Sharing and saving the run as a link. */
export interface SharingActions {
  /** Encodes the current branch and cursor for {@link createRunHash}. */
  share(): EncodedLink;
  /** Whether the user has asked to share their speaker notes and solutions. Opening another run ends that. */
  readonly includesPrivateParts: StoreApi<boolean>;
  /** Saves immediately instead of when idle. */
  saveNow(): void;
  /** How long the session will last, going by the latest save. Null before the first. */
  getLifetime(): SessionLifetime | null;
  /** The runs with an action, most recently changed first, and which of them is open. */
  listRuns(): readonly (StoredRun & { readonly isOpen: boolean })[];
  /** Opens a new run or the default scenario. */
  reset(): Promise<void>;
}

export type { ImportedContent };
