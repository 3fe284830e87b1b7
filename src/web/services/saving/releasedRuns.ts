/* Up to release 1.4.0, all tabs shared one key for the user's run, and each detail of a run had a key of its own. */

import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { deviceStorage, type SafeStorage, tabStorage } from '../storage';
import type { RunPosition } from '../url/place';
import { selectionTargetSchema } from '../url/sessionLink';
import { UNKNOWN_RUN_ID } from './runIds';
import type { RunDetails, RunStorage } from './runStorage';
import { createRunTitle, nameScenario } from './runTitle';
import { hashActions } from './storedBranches';

const SANDBOX = 'session.sandbox';
const SUFFIXES = ['', '.position', '.picture', '.id', '.earlier'];

/** A detail begins with the end of the text that it was stored with. */
export function readReleasedDetails(
  text: string,
  storages = [tabStorage, deviceStorage],
): RunDetails {
  const prefix = `${text.slice(-16)} `;
  const read = (suffix: string): string | undefined =>
    storages
      .flatMap((storage) => ['session', SANDBOX].map((key) => storage.read(key + suffix)))
      .find((one) => one?.startsWith(prefix))
      ?.slice(prefix.length);
  const [picture = '', round = ''] = read('.picture')?.split(' ') ?? [];
  const decoded = decodeRunLink(text, selectionTargetSchema);
  const hasActions = decoded.ok && decoded.link.path.deviations.length > 0;
  return {
    id: read('.id') ?? UNKNOWN_RUN_ID,
    revision: hasActions ? hashActions([decoded.link.path]) : null,
    replaces: [],
    position: parsePosition(read('.position')),
    drawing: `picture=${picture}&round=${round}`,
    history: read('.earlier'),
  };
}

function parsePosition(text = ''): RunPosition | null {
  const [slide, caption, ...rest] = text.split(' ');
  const resume = rest.join(' ');
  if (!slide || !Number.isInteger(Number(slide))) return null;
  const isKnown = caption === 'newRun' || caption === 'outcome' || caption === 'milestone';
  return { slide: Number(slide), caption: isKnown ? caption : 'event', ...(resume && { resume }) };
}

/** Gives the user's run of an earlier release a record. Its old keys go once that is written. */
export function moveReleasedRuns(runs: RunStorage, now: () => number): void {
  for (const storage of [deviceStorage, tabStorage]) moveRun(storage, runs, now());
}

function moveRun(storage: SafeStorage, runs: RunStorage, editedAt: number): void {
  const run = storage.read(SANDBOX);
  const decoded = run === null ? null : decodeRunLink(run, selectionTargetSchema);
  if (run === null || !decoded?.ok) return;
  const { source, path } = decoded.link;
  const { id, ...details } = readReleasedDetails(run, [storage]);
  const name = 'id' in source ? source.id : nameScenario(source.scenario);
  const title = createRunTitle(name, path.deviations);
  const content = {
    ...details,
    run,
    title,
    events: path.length,
    editedAt,
    revision: hashActions([path]),
  };
  if (!runs.save({ id, revision: null }, content).isSaved) return;
  for (const suffix of SUFFIXES) storage.write(SANDBOX + suffix, null);
}
