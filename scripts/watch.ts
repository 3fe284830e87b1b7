// `npm run watch -- FILE…`: builds Paxoscope and checks the trace files as they are written.
import { watch } from '../bin/watch.mjs';
import { buildCommands, buildPage } from './build/build.ts';

await watch('npm run --silent watch --', async () => {
  console.log('Building Paxoscope …');
  return { page: await buildPage(), commands: await buildCommands() };
});
