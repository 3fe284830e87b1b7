import type { Size } from '../../../lib/geometry';

/** Where the sandbox has its controls, and how much room its sheet can spare. */
export interface Arrangement {
  readonly name: 'sidebar' | 'toolbar' | 'compact';
  /** Only the user's fold decides between the sidebar and the toolbar. */
  readonly hasRoomForSidebar: boolean;
  readonly hasServerButtons: boolean;
  /** The titles' row joins the caption's, and the sheet has no margin. */
  readonly isTight: boolean;
}

export interface SandboxContents {
  readonly isEmbedded: boolean;
  readonly isSidebarFolded: boolean;
  /** The picture alone, the picture with Details or a chart beside it, or a grid of panels. */
  readonly body: 'picture' | 'side panel' | 'grid';
  readonly hasOpenDrawer: boolean;
  /** A lesson's caption or a bug's banner stands above the picture. */
  readonly hasBanner: boolean;
  readonly serverCount: number;
  readonly clientCount: number;
  /** How much larger than usual the sheet's text is. */
  readonly textScale: number;
}

/** All sizes are in pixels, at the usual size of text. */
const MAX_COMPACT: Size = { width: 760, height: 560 };
const MIN_SIDEBAR_WIDTH = 1260;
/** In a narrower window, the log lies below the timeline. */
const MIN_JOINED_WIDTH = { alone: 984, withPanel: 1260 };
const MIN_ONE_ROW_TOOLBAR_WIDTH = 1000;
const TOOLBAR_WIDTHS = { menus: 560, requests: 550, server: 56 };
/** `fixed` is the header, the sheet's other rows with one line of machines, and the picture's own text. */
const HEIGHTS = {
  fixed: 335,
  toolbar: 40,
  closedDrawer: 28,
  openDrawer: 130,
  banner: 60,
  lane: 42,
};

export function arrangeSandbox(window: Size, contents: SandboxContents): Arrangement {
  const { isEmbedded, isSidebarFolded, body, serverCount, clientCount, textScale } = contents;
  const isSmall = window.width <= MAX_COMPACT.width || window.height <= MAX_COMPACT.height;
  if (isSmall || isEmbedded)
    return { name: 'compact', hasRoomForSidebar: false, hasServerButtons: false, isTight: true };

  const scaled = { width: window.width / textScale, height: window.height / textScale };
  const hasRoomForSidebar = body === 'picture' && scaled.width >= MIN_SIDEBAR_WIDTH;
  const hasSidebar = hasRoomForSidebar && !isSidebarFolded;
  const { menus, requests, server } = TOOLBAR_WIDTHS;
  const sharesRowWithRequests = clientCount > 0 && window.width >= MIN_ONE_ROW_TOOLBAR_WIDTH;
  const toolbarWidth = menus + (sharesRowWithRequests ? requests : 0) + serverCount * server;
  return {
    name: hasSidebar ? 'sidebar' : 'toolbar',
    hasRoomForSidebar,
    hasServerButtons: hasSidebar || window.width >= toolbarWidth,
    isTight: body === 'grid' || wouldSqueezeLanes(scaled, contents, hasSidebar),
  };
}

function wouldSqueezeLanes(window: Size, contents: SandboxContents, hasSidebar: boolean): boolean {
  const { body, hasOpenDrawer, hasBanner, serverCount, clientCount } = contents;
  const hasPanel = body === 'side panel';
  const isStacked = window.width < MIN_JOINED_WIDTH[hasPanel ? 'withPanel' : 'alone'];
  if (isStacked && hasPanel) return true;

  const diagramCount = isStacked ? 2 : 1;
  let height = HEIGHTS.fixed + diagramCount * (serverCount + clientCount) * HEIGHTS.lane;
  if (!hasSidebar) height += HEIGHTS.toolbar;
  if (hasPanel) height += hasOpenDrawer ? HEIGHTS.openDrawer : HEIGHTS.closedDrawer;
  if (hasBanner) height += HEIGHTS.banner;
  return window.height < height;
}
