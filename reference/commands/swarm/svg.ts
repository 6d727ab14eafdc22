/** What the pictures of the swarm share. Each is self-contained: no script, no font, nothing fetched. */

/** Colours by role, in light and in dark: a page that shows the picture says which. */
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

/** Text as it stands in an element of SVG or HTML. Quotes stay as they are. */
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
  /** What stands before each element. */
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
