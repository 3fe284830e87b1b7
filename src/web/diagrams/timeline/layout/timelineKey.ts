import { explainSigns, SIGN_GAP } from '../../keySigns';
import { getTextWidth } from '../../textWidth';
import type { TimelineLayout } from './layout';

/** The legend under the timeline. In a picture with bands, it explains the signs that are drawn, as far as they fit. */
export function formatTimelineKey(layout: TimelineLayout): string {
  const { model, ticks, bands, width } = layout;
  const axisName = ticks.length > 0 || model.hasOnlyColumns ? '' : 'time →';
  const join = (signs: readonly string[]): string =>
    [axisName, ...signs, model.footnote].filter(Boolean).join(bands.length > 0 ? SIGN_GAP : ' · ');
  const signs = model.story ? listSigns(layout) : [];
  while (signs.length > 0 && getTextWidth(join(signs)) > width) signs.pop();
  return join(signs);
}

function listSigns({ model, arrows, labels, phases, bands }: TimelineLayout): string[] {
  const parts = [
    ...phases.flatMap(({ phase, headingForm }) => phase[headingForm]),
    ...phases.flatMap(({ phase }) => phase.result),
    ...labels.flatMap(({ request }) => request.rows.flat()),
    ...bands.flatMap(({ result }) => result?.rows.flat() ?? []),
  ];
  const words = parts.filter(({ kind }) => kind !== 'value').map(({ text }) => text);
  const hasDrop = arrows.some(({ arrow }) => arrow.status === 'dropped');
  const hasLoss = hasDrop || Boolean(model.stubs?.length);
  return explainSigns({ words, hasLoss, hasTally: phases.length > 0 });
}
