import type { StoreApi } from 'zustand/vanilla';
import type { Explorer } from '#engine/scenario/explore/types';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import type { PlaylistStore } from '#engine/session/lesson/playlistPlayer';
import type { SavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import type { SessionOptions } from '#engine/session/playback/core/sessionCore';
import type { Session } from '#engine/session/session';
import type { ProtocolName } from '#protocols/api/settings';
import type { PreemptionPolicy } from '#protocols/shared/preemption';
import type { CoursePlace } from './course/coursePlace.ts';
import type { Drafts } from './drafts/drafts.ts';
import type { LayoutStorage, LayoutStore, PageView } from './layout.ts';
import type { PuzzleGame } from './puzzles/puzzleGame.ts';
import type { SafetyPanelStore } from './safetyPanelStore.ts';
import type { RunDeletion } from './saving/deleteRuns.ts';
import type { SavingState } from './saving/runSaver.ts';
import type { Lifetime } from './saving/runStorage.ts';
import type { RunSummary } from './saving/savedRun.ts';
import type { SavingEnvironment } from './saving/savingEnvironment.ts';
import type {
  CatalogueEntry,
  CatalogueSize,
  ScenarioLoadResult,
} from './scenarios/loadScenario.ts';
import type { ScreenActions } from './screenActions.ts';
import type { TaskProgress } from './taskProgress.ts';
import type { ImportedContent } from './trace/traceState.ts';
import type { TraceChecker } from './trace/workerChecker.ts';
import type { BrowserHistory } from './url/navigation.ts';
import type { UrlOptions } from './url/urlHash.ts';

export interface PageOptions extends SessionOptions {
  /** An embed goes on to choose its slides, so its address must have been opened to the end. */
  readonly isEmbedded?: boolean;
  readonly link: UrlOptions;
  /** With a digest, loads that version if it is still available. */
  loadScenario(id: string, digest?: string): Promise<ScenarioLoadResult>;
  loadCatalogue(size: CatalogueSize): Promise<readonly CatalogueEntry[]>;
  /** Reads the file of a bundled playlist. */
  fetchPlaylist(name: string): Promise<string>;
  readonly tabState: TabStateStorage;
  readonly saving: SavingEnvironment;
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

/** Stores a tab's state as text. It never throws, even if storage is blocked or full. */
export interface TabStateStorage {
  /**
   * After a reload, returns this tab's state. Otherwise returns the latest one, unless the URL
   * asks for something else.
   */
  load(urlHasContent: boolean): string | null;
  /** @param isForDevice a new tab is to begin with it, too */
  save(text: string, isForDevice: boolean): Lifetime;
  /** Removes this tab's state and the device's, each if it passes the test. */
  forget?(isGone: (text: string) => boolean): void;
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
  /** The lessons and playlists that the user wrote. */
  readonly drafts: Pick<Drafts, 'store' | 'savePlaylist'> & {
    open(id: string): Promise<void>;
  };
  /** Runs a change that replaces the run by another version of the same saved run. */
  continueRun<T>(change: () => T): T;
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
export interface SharingActions extends RunDeletion {
  /** Encodes the current branch and cursor for {@link createRunHash}. */
  share(): EncodedLink;
  /** Whether the user has asked to share their speaker notes and solutions. Opening another run ends that. */
  readonly includesPrivateParts: StoreApi<boolean>;
  /** Saves immediately instead of when idle. */
  saveNow(): void;
  readonly saving: StoreApi<SavingState>;
  /** The runs and attempts, most recently changed first, and which of them is open. */
  listRuns(): readonly (RunSummary & { readonly isOpen: boolean })[];
}

export type { ImportedContent };
