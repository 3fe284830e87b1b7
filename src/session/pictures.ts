/** The ways of drawing a run that the timeline's switch offers. Links store these names. */
export const PICTURE_NAMES = ['messages', 'ballots', 'instances', 'cluster'] as const;

export type PictureName = (typeof PICTURE_NAMES)[number];

/** The pictures that are drawn on the timeline's lanes. */
export type TimelinePicture = Exclude<PictureName, 'cluster'>;

/** Accepts any letter case, and `slots`, which is the name of `instances` with a leader. */
export function parsePictureName(text: string): PictureName | null {
  const name = text.toLowerCase();
  if (name === 'slots') return 'instances';
  return PICTURE_NAMES.find((one) => one === name) ?? null;
}
