import { expect, test } from 'vitest';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  applyPresentationMessage,
  createPing,
  isConnectionLost,
  NO_CONNECTION,
} from './speakerConnection.ts';
import type { MessageFromPresentation, PresentationStatus } from './speakerMessages.ts';

const lecture = (title: string): LoadedPlaylist => ({ title, slides: [] });
const standing = (at: number): PresentationStatus => ({
  at,
  asked: null,
  isBlank: false,
  whatIf: null,
});
const word = (presentation: string, at: number, title?: string): MessageFromPresentation => ({
  stage: presentation,
  standing: standing(at),
  ...(title && { programme: lecture(title) }),
});

const first = applyPresentationMessage(NO_CONNECTION, word('A', 0, 'Mine'), 1000);

test('stays with one presentation while it responds, ignoring others', () => {
  expect(applyPresentationMessage(first, word('B', 7, 'Another'), 2000)).toBe(first);
  expect(applyPresentationMessage(first, word('A', 1), 2000)).toMatchObject({
    standing: { at: 1 },
    programme: { title: 'Mine' },
  });
});

test('switches when the presentation leaves or times out', () => {
  const left = applyPresentationMessage(first, { stage: 'A', leaves: true }, 1100);
  expect(isConnectionLost(left, 1100)).toBe(true);
  expect(applyPresentationMessage(left, word('B', 7, 'Another'), 1200).stage).toBe('B');
  expect([isConnectionLost(first, 4000), isConnectionLost(first, 5000)]).toEqual([false, true]);
  expect(applyPresentationMessage(first, word('B', 7), 5000).stage).toBe('B');
});

test('requests a missing playlist from its own presentation, or from any', () => {
  expect(createPing(NO_CONNECTION, 0)).toEqual({ to: null, asks: 'programme' });
  expect(createPing(first, 1100)).toEqual({ to: 'A' });
  const silent = applyPresentationMessage(NO_CONNECTION, word('B', 7), 1000);
  expect(createPing(silent, 1100)).toEqual({ to: 'B', asks: 'programme' });
});
