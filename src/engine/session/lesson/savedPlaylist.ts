/** The text of the playlist file and the index of the current slide. */
export interface SavedPlaylist {
  readonly file: string;
  readonly at: number;
  /** Read it with `getFigureStep`. */
  readonly figureStep?: number;
  /** Set for an unchanged ready-made playlist. */
  readonly name?: string;
  /** Set once the user has edited it. */
  readonly draftId?: string;
}

/** Keeps only the keys that are stored, and only if they are valid. */
export const toSavedPlaylist = ({
  file,
  at,
  figureStep = 0,
  name,
  draftId,
}: SavedPlaylist): SavedPlaylist => ({
  file,
  at,
  ...(Number.isInteger(figureStep) && figureStep > 0 && { figureStep }),
  ...(typeof name === 'string' && { name }),
  ...(typeof draftId === 'string' && { draftId }),
});

/** Null if the stored text is missing or damaged. */
export function parseSavedPlaylist(text: string | null): SavedPlaylist | null {
  try {
    const saved = toSavedPlaylist(JSON.parse(text ?? '{}'));
    return typeof saved.file === 'string' && Number.isInteger(saved.at) ? saved : null;
  } catch {
    return null;
  }
}
