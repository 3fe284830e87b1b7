import type { Ref } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { getConfigurationChanges } from '../../session/selectors/configurations';
import { getLogMarkers } from '../../session/selectors/logMarkers';
import { FROZEN_COLUMN_COUNT, getColumnInsetStyle } from './gridLayout';
import { getRowAriaProps, type LogRowProps } from './rowProps';

interface LogHeaderRowProps extends LogRowProps {
  readonly focus: number;
  readonly frozen: Ref<HTMLDivElement>;
}

/** The sticky row of slot numbers. */
export function LogHeaderRow({
  row,
  columns,
  count,
  terms,
  roving,
  highlights,
  selection,
  focus,
  frozen,
}: LogHeaderRowProps) {
  const snapshot = useSession((state) => state.snapshot);
  const changes = getConfigurationChanges(snapshot);
  return (
    <div className="log-row log-header" {...getRowAriaProps(row)}>
      <div className="log-frozen" role="presentation" ref={frozen}>
        <div
          className="log-name"
          title="Server"
          {...roving.props(row, 0, 'Server', { role: 'columnheader' })}
        >
          <span className="visually-hidden">Server</span>
        </div>
        {getLogMarkers(snapshot.protocol, terms).map(({ of, name, label, title }, i) => (
          <div
            key={of}
            className="log-number"
            title={title}
            {...roving.props(row, i + 1, name, { role: 'columnheader' })}
          >
            {label}
          </div>
        ))}
      </div>
      <div
        className="log-lane"
        role="presentation"
        style={{ inlineSize: `calc(var(--log-column) * ${count})` }}
      >
        {columns.map((column) => {
          const seq = terms.first + column;
          const change = changes.find(({ slot }) => slot === seq);
          const name = `${terms.Position} ${seq}${change ? `, ${change.description}` : ''}`;
          return (
            <div
              key={seq}
              className="log-column"
              data-seq={seq}
              data-focus={seq === focus || undefined}
              data-lit={getHighlightKind(highlights, seq)}
              title={change && name}
              style={getColumnInsetStyle(column)}
              {...roving.props(row, FROZEN_COLUMN_COUNT + column, name, {
                role: 'columnheader',
                selected: selection?.kind === 'instance' && selection.seq === seq,
              })}
            >
              {seq}
              {change && <span className="log-changed">{change.brief}</span>}
            </div>
          );
        })}
      </div>
    </div>
  );
}

function getHighlightKind({ hover, selection }: LogRowProps['highlights'], seq: number) {
  if (hover.instances.has(seq)) return 'hover';
  return selection.instances.has(seq) ? 'selection' : undefined;
}
