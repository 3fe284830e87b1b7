import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, type PageProblems, test } from '../support/test.ts';

// The policy must block these attempts; otherwise the absence of violations elsewhere would prove
// nothing.

async function expectRefusal(misdeeds: PageProblems, directive: string) {
  const refusal = expect.stringContaining(directive);
  await expect.poll(() => misdeeds.violations).toContainEqual(refusal);
}

test('an injected inline script does not run', { tag: '@ci' }, async ({ page, misdeeds }) => {
  misdeeds.provoked.push('script-src');
  await page.goto('./');
  const title = await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'document.title = "stolen"';
    document.body.append(script);
    return document.title;
  });
  expect(title).toBe('Paxoscope');
  await expectRefusal(misdeeds, 'script-src');
});

test('text is not evaluated as a program', async ({ page, misdeeds }) => {
  misdeeds.provoked.push('script-src');
  await page.goto('./');
  // Run from a timer, because code evaluated directly by the debugger is exempt from the policy.
  const outcome = await page.evaluate(
    () =>
      new Promise<string>((resolve) => {
        setTimeout(() => {
          try {
            // biome-ignore lint/security/noGlobalEval: the attack that the policy must stop
            const evaluate = globalThis.eval;
            resolve(`ran: ${evaluate('1 + 1')}`);
          } catch (error) {
            resolve((error as Error).name);
          }
        });
      }),
  );
  expect(outcome).toBe('EvalError');
  await expectRefusal(misdeeds, 'script-src');
});

test('another origin cannot be reached', async ({ page, misdeeds }) => {
  // It would answer anybody, so only the policy can be the reason for a refusal.
  const other = createServer((_request, response) => {
    response.writeHead(200, { 'Access-Control-Allow-Origin': '*', Connection: 'close' }).end();
  });
  await once(other.listen(0, '127.0.0.1'), 'listening');
  try {
    misdeeds.provoked.push('connect-src');
    await page.goto('./');
    const outcome = await page.evaluate(
      (url) =>
        fetch(url).then(
          () => 'answered',
          () => 'refused',
        ),
      `http://127.0.0.1:${other.address().port}/`,
    );
    expect(outcome).toBe('refused');
    await expectRefusal(misdeeds, 'connect-src');
  } finally {
    other.close();
  }
});
