// `npm run watch -- FILE…`: builds the page and shows the trace files as they are written.
import { watch } from '../bin/watch.mjs';
import { buildPage } from './build/build.mjs';

await watch('npm run --silent watch --', () => {
  console.log('Building Paxoscope …');
  return buildPage();
});
