import { describe, expect, test } from 'vitest';
import { createSvgNode, serializeSvg } from './svgNode.ts';

describe('an SVG node', () => {
  test('is serialized as XML', () => {
    const text = createSvgNode('text', { x: 1.23456, 'font-family': '"A", b' }, ['x']);
    expect(
      serializeSvg(createSvgNode('g', {}, [text, null, createSvgNode('path', { d: 'M0 0' })])),
    ).toBe('<g><text x="1.23" font-family="&quot;A&quot;, b">x</text><path d="M0 0"/></g>');
  });

  test('escapes markup in values', () => {
    const hostile = '</text><script>alert("&amp;")</script>]]>';
    expect(serializeSvg(createSvgNode('text', { title: hostile }, [hostile]))).toBe(
      '<text title="&lt;/text&gt;&lt;script&gt;alert(&quot;&amp;amp;&quot;)&lt;/script&gt;]]&gt;">' +
        '&lt;/text&gt;&lt;script&gt;alert("&amp;amp;")&lt;/script&gt;]]&gt;</text>',
    );
  });

  test('replaces only the characters that XML cannot represent', () => {
    const rawText = `a\u0000b\u001b\ud800c\uffff\n\t${'\u{1f980}'}`;
    expect(serializeSvg(createSvgNode('text', {}, [rawText]))).toBe(
      '<text>a\ufffdb\ufffd\ufffdc\ufffd\n\t\u{1f980}</text>',
    );
  });
});
