import { getQuestionsToAsk } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { TOUR_VERSIONS } from '#engine/scenario/course/tour';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { buildLessonLog } from '../../diagrams/log/model/buildLessonLog.ts';
import { measureLog } from '../../diagrams/log/sizes.ts';
import { layoutSharedRows, SLIDE_ROUNDS_ROOM } from '../../diagrams/rowScale.ts';
import { measurePlot } from '../../diagrams/timeline/layout/geometry/geometry.ts';
import { layoutTimeline } from '../../diagrams/timeline/layout/layout.ts';
import { getHeadingHeight } from '../../screens/presentation/headingHeight.ts';
import { canViolate } from '../slideBanner.ts';
import { getRunFrames } from './runFrames.ts';
import { buildSlidePlan, findLastSlideOfPlan } from './slidePlan.ts';
import { buildSlideTimeline } from './slideTimeline.ts';
import { findPage } from './timelinePages.ts';

/**
 * The space that the style sheets leave for a slide's heading and the inside of its diagram card at
 * 1280×720, in px.
 */
const PAGE = { width: 1150, height: 581, em: 18, captionEm: 30.2, banner: 32, controls: 220 };

function getCard(scenario) {
  const hasChallenge = scenario.challenge !== undefined;
  const questions = hasChallenge ? [] : getQuestionsToAsk(scenario, false);
  const heading = getHeadingHeight(getSlides(scenario), questions, false, !hasChallenge);
  return {
    width: PAGE.width - (hasChallenge ? PAGE.controls : 0),
    height: PAGE.height - heading * PAGE.captionEm - (canViolate(scenario) ? PAGE.banner : 0),
    em: PAGE.em,
  };
}

function layoutFrame(frame) {
  const { source, focusStep, options, highlight, slide, question } = frame;
  const { scenario, snapshot } = source;
  if (!options.diagrams.includes('timeline')) return [];
  const model = buildSlideTimeline(source, focusStep, options, highlight);
  const plan = options.isGrowing
    ? buildSlidePlan(scenario, findLastSlideOfPlan(scenario, slide), 'papers', false)
    : undefined;
  const fitToPage = options.isGrowing ? undefined : findPage(frame, frame, false);

  const labels = getProtocolLabels(snapshot.protocol);
  const log = buildLessonLog({
    snapshot,
    scenario,
    labels,
    options,
    slot: labels.first,
    targets: [],
  });
  const card = getCard(scenario);
  const lanes = model.lanes.map(({ id }) => id);
  const shared = options.diagrams.includes('log')
    ? layoutSharedRows(
        card,
        card.em,
        lanes,
        log.model.rows.length,
        measureLog(log.model, log.columnCount),
        model.rounds && SLIDE_ROUNDS_ROOM,
      )
    : null;
  const box = { ...card, width: card.width * (1 - (shared?.logShare ?? 0)) };
  const { fontSize, plotWidth } = measurePlot(box, model.lanes, 'presentation', shared?.fontSize);
  const layout = layoutTimeline(
    model.view === 'columns' || plan?.view === 'columns' ? model : { ...model, plan },
    {
      width: plotWidth,
      height: box.height / fontSize,
      laneScale: shared?.scale,
      spacing: 'even',
      zoom: 1,
      maxStretch: 4,
      fitToPage,
    },
  );
  return [
    { source, slide, question, options, model, layout, fontSize, isBesideLog: shared !== null },
  ];
}

export const layoutRun = (scenario) => getRunFrames(scenario, 'papers').flatMap(layoutFrame);

/**
 * The laid-out timelines of each run in the tour and the course, including those of its questions,
 * keyed by scenario id.
 */
export const RUNS = new Map(
  [...TOUR_VERSIONS, ...COURSE_LESSONS]
    .flatMap(({ scenarios }) => scenarios)
    .map((id) => [id, layoutRun(getBundledScenarios('.').load(`${id}.json`))]),
);
