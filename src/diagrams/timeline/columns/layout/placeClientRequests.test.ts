import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '../../../../protocols/registry';
import { buildPicture, layOut, openRun } from '../../../../testing/narration/clicks.testkit';
import { getLabelWidth } from '../../layout/geometry';
import { withClientRequests } from '../../model/clientRequests';
import { placeClientRequests } from './placeClientRequests';

const PICTURE = { width: 1400, height: 700, em: 14 };

test.each(PROTOCOL_NAMES)(
  '%s: a request stands between the previous slot and its own',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol, peers: 3 });
    for (const value of 'xyz') {
      run.call(0, 'put', value);
      run.rest();
      const model = withClientRequests(buildPicture(run.source(), 'instances'), run.source());
      const layout = layOut(model, run.state(), PICTURE);
      const [own, previous] = layout.columns.columns.toReversed();
      const [request, answer] = placeClientRequests(layout)[0].texts;
      expect(own.column.name).toContain(`a=${value}`);
      expect(request.x).toBeGreaterThanOrEqual(previous?.x ?? 0);
      expect(request.x).toBeLessThan(own.x);
      expect(answer.x + getLabelWidth(answer.label)).toBeGreaterThan(own.x);
      expect(answer.x - own.x).toBeLessThan(10);
    }
  },
);
