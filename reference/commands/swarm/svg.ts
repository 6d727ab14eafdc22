/**
 * The frame and the style that the SVG pictures of `npm run swarm` share. Each picture is self-contained: it has no
 * script, and loads no font or other file.
 */

/** The colours by role, for a light and a dark theme. The page that shows the picture selects the theme. */
const STYLE = `
    svg { --ground: #ffffff; --ink: #1f2328; --faint: #d0d7de; --line: #0969da; --dash: #9a6700; }
    @media (prefers-color-scheme: dark) {
      svg { --ground: #0d1117; --ink: #e6edf3; --faint: #30363d; --line: #58a6ff; --dash: #d29922; }
    }
    text { font: 13px system-ui, sans-serif; fill: var(--ink); }
    .ground { fill: var(--ground); } .grid { stroke: var(--faint); }
    .line { fill: none; stroke: var(--line); stroke-width: 2.5; }
    .dot { fill: var(--line); }
    .oracle { fill: none; stroke: var(--dash); stroke-width: 2; stroke-dasharray: 6 4; }`;

/** Escapes text for the content of an SVG or HTML element. Quotes stay as they are. */
export const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

export interface Frame {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  /** The other attributes of the `svg` element. */
  readonly attributes?: string;
  /** More rules of CSS, each after a line break. */
  readonly style?: string;
  /** The indentation of each element. */
  readonly indent?: string;
}

/** A whole SVG file, with these elements on a plain background. */
export const svgDocument = (frame: Frame, elements: readonly string[]): string => {
  const { width, height, title, attributes = 'role="img"', style = '', indent = '  ' } = frame;
  const content = [
    `<title>${escapeXml(title)}</title>`,
    `<style>${STYLE}${style}`,
    '</style>',
    `<rect class="ground" width="${width}" height="${height}"/>`,
    ...elements,
  ];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" ${attributes}>`,
    ...content.map((line) => `${indent}${line}`),
    '</svg>',
    '',
  ].join('\n');
};
