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
import type { RunLinks } from './url/runLinks.ts';
import type { UrlOptions } from './url/urlHash.ts';

export interface PageOptions extends SessionOptions {
  /**
   * Whether the page is embedded in another one. An embed selects its slides after startup, so
   * startup must then wait until the content of its URL is fully open.
   */
  readonly isEmbedded?: boolean;
  readonly link: UrlOptions;
  /**
   * Loads a bundled scenario. If a digest is given, it loads that version of the scenario if it is
   * still available.
   */
  loadScenario(id: string, digest?: string): Promise<ScenarioLoadResult>;
  loadCatalogue(size: CatalogueSize): Promise<readonly CatalogueEntry[]>;
  /** Reads the file of a bundled playlist. */
  fetchPlaylist(name: string): Promise<string>;
  readonly tabState: TabStateStorage;
  readonly saving: SavingEnvironment;
  readonly history: BrowserHistory;
  /** Runs the model checker's searches without blocking the page. */
  readonly explorer: Explorer;
  readonly checker: TraceChecker;
  /** Saves the user's layout choices, such as a collapsed sidebar and the current screen. */
  readonly layoutStorage?: LayoutStorage;
  readonly playlistStorage?: PlaylistStorage;
  /** Called with the initial view while the scenario is still loading. */
  prepare?(view: PageView): void;
}

/** Stores a tab's state as text. It never throws, even if storage is blocked or full. */
export interface TabStateStorage {
  /**
   * Returns the stored state to start from. After a reload, that is this tab's own state. Otherwise
   * it is the latest state of any tab, unless the URL says what to open.
   */
  load(urlHasContent: boolean): string | null;
  /**
   * Stores this tab's state, and returns how long it will be kept.
   * @param isForDevice whether to store it for the whole browser too, so that a new tab starts from
   *   it
   */
  save(text: string, isForDevice: boolean): Lifetime;
  /**
   * Removes the state stored for this tab and the state stored for new tabs, each only if `isGone`
   * returns true for it.
   */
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
  /**
   * Whether the stored playlist was saved by an earlier release, which may not have kept the user's
   * edits as a draft.
   */
  isFromEarlierRelease?(): boolean;
}

/**
 * The part of the page's session that the diagrams need. The animation on Home and the slide
 * thumbnails provide only this part.
 */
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
  /**
   * Runs `change`, which replaces the open run with another version of it. The new version
   * continues the same saved run instead of starting a new one.
   */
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
  /** Returns to what was on screen before the last change of screen. */
  undoViewChange(): Promise<void>;
}

export interface ScenarioActions {
  /** The bundled scenarios, without the texts that only Search needs. */
  readonly catalogue: readonly CatalogueEntry[];
  /**
   * Loads the list of bundled scenarios including the texts that only *Search* needs. It is
   * downloaded once, or again after a failure.
   */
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
  /**
   * Opens files that contain a scenario, playlist, trace or client history. Several files are
   * treated as the logs of one run. Invalid input is reported and leaves the current run intact.
   */
  openFiles(files: readonly File[]): Promise<void>;
  follow(link: UrlOptions): Promise<void>;
  /**
   * Reruns the open scenario under another protocol. If its script cannot run under that protocol,
   * this opens the protocol's first lesson instead.
   */
  switchProtocol(protocol: ProtocolName, preemption?: PreemptionPolicy): Promise<void>;
}

/** Sharing and saving the run as a link. */
export interface SharingActions
  extends RunDeletion,
    Pick<RunLinks, 'playsSolution' | 'withholdsLesson'> {
  /** Encodes the current branch and cursor for {@link createRunHash}. */
  share(): EncodedLink;
  /**
   * Whether the user has chosen to include speaker notes and solutions in what they share. It is
   * reset when another run is opened.
   */
  readonly includesPrivateParts: StoreApi<boolean>;
  /** Saves the session immediately, instead of waiting until the page is idle. */
  saveNow(): void;
  readonly saving: StoreApi<SavingState>;
  /** Stores one of the held versions in `saving` as a separate run or draft. */
  keepVersion(id: string): void;
  /**
   * Returns the saved runs and exercise attempts, most recently changed first, each with whether it
   * is the open one.
   */
  listRuns(): readonly (RunSummary & { readonly isOpen: boolean })[];
}

export type { ImportedContent };
