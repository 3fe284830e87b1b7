import type { ReactElement, ReactNode } from 'react';

const BLUE = 'var(--phase-1)';
const AMBER = 'var(--phase-2)';
const GREEN = 'var(--phase-3)';
const RED = 'var(--violation)';
const GREY = 'var(--control-border)';

/** Three servers, top first, each filled with a colour or, for null, empty. */
function drawServers(colors: readonly (string | null)[]): ReactElement[] {
  return [
    [44, 14],
    [20, 50],
    [68, 50],
  ].map(([x, y], i) => (
    <circle
      key={`${x} ${y}`}
      cx={x}
      cy={y}
      r="7"
      fill={colors[i] ?? 'var(--surface)'}
      stroke={colors[i] ?? 'var(--ink-3)'}
      strokeWidth="1.5"
    />
  ));
}

const drawLine = (path: string, color: string, width = 2): ReactElement => (
  <path
    d={path}
    fill="none"
    stroke={color}
    strokeWidth={width}
    strokeLinecap="round"
    strokeLinejoin="round"
    opacity={width > 8 ? 0.25 : 1}
  />
);

const LANES = drawLine('M8 14h72M8 32h72M8 50h72', GREY, 1.5);

/** Decided, accepted, forgotten, hole and empty. */
const CELLS: Readonly<Record<string, object>> = {
  d: { fill: GREEN, opacity: 0.55 },
  a: { fill: AMBER, opacity: 0.6 },
  f: { fill: GREY, opacity: 0.6 },
  h: { fill: 'var(--surface)', stroke: RED, strokeDasharray: '2.5 2' },
  '.': { fill: 'var(--surface)', stroke: GREY },
};

/** A log with one word per server and one letter per slot. */
function drawLog(rows: string): ReactElement[] {
  return rows.split(' ').flatMap((row, y) =>
    [...row].map((cell, x) => (
      <rect
        // biome-ignore lint/suspicious/noArrayIndexKey: a cell is its position
        key={`${x} ${y}`}
        x={9 + 18 * x}
        y={9 + 16.5 * y}
        width="15"
        height="13"
        rx="3"
        {...CELLS[cell]}
      />
    )),
  );
}

/** By lesson, from 1. */
const PICTURES: readonly ReactNode[] = [
  <>
    {drawLine('M20 50 44 14l24 36', BLUE)}
    {drawServers([BLUE, BLUE, BLUE])}
  </>,
  <>
    {drawLine('M20 50 44 14', BLUE, 22)}
    {drawLine('M68 50 44 14', AMBER, 22)}
    {drawServers(['var(--ink)', BLUE, AMBER])}
  </>,
  <>
    {LANES}
    {drawLine('M10 14l7 18 7-18', BLUE)}
    {drawLine('M26 14l7 18 7-18', AMBER)}
    {drawLine('M50 50l8-18 8 18', BLUE)}
  </>,
  <>
    {LANES}
    {drawLine('M10 14l7 18 7-18M46 14l7 18 7-18', BLUE)}
    {drawLine('M28 50l7-18 7 18M64 50l7-18 7 18', AMBER)}
  </>,
  drawLog('ddda ddda dd..'),
  drawLog('dddd dddd dhhd'),
  <>
    {LANES}
    {drawLine('M12 14l10 18M48 14l12 36 12-36', BLUE)}
    {drawLine('M22 32l6-9M27 16l7 7m0-7-7 7', RED)}
  </>,
  <>
    {drawLog('ffdd ffdd ffd.')}
    {drawLine('M43.5 6v52', 'var(--accent)')}
  </>,
  <>
    {drawLine('M20 50 44 14l24 36', AMBER)}
    {drawServers([AMBER, null, null])}
  </>,
  drawLog('aaff .da. hda.'),
  <>
    {LANES}
    {drawLine('M26 14l8 18 8-18', BLUE)}
    {drawLine('M12 50 76 14', RED)}
  </>,
  <>
    {drawLog('fffd ffdd ffda')}
    {drawLine('M61.5 6v17.5h-18V58', 'var(--accent)')}
  </>,
  <>
    {drawLine('M14 24 44 14l30 10M20 50 44 14l24 36', GREY)}
    {drawServers([AMBER, GREEN, GREEN])}
    <rect x="8" y="18" width="12" height="12" rx="3" fill={BLUE} />
    <rect x="68" y="18" width="12" height="12" rx="3" fill={BLUE} />
  </>,
  <>
    {drawLine('M20 50 44 14', GREEN, 22)}
    {drawLine('M68 50 44 14', AMBER, 22)}
    {drawServers([RED, GREEN, AMBER])}
  </>,
];

/** A sketch of the lesson's main diagram. */
export function LessonPicture({ number }: { readonly number: number }): ReactElement {
  return (
    <svg viewBox="0 0 88 64" aria-hidden="true">
      {PICTURES[number - 1]}
    </svg>
  );
}
