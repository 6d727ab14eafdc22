/** The style of the book's mermaid diagrams, both in the reader's browser and in mermaid-cli. */

/**
 * The settings for mermaid. Labels are SVG text instead of HTML, so that the style of the page does not affect them.
 */
export const MERMAID = {
  theme: 'base',
  // The default look and node widths take more room, which makes the text of a scaled diagram smaller.
  look: 'classic',
  // The browser's small build of mermaid has only this layout.
  layout: 'dagre',
  fontFamily: 'Arial, Helvetica, sans-serif',
  htmlLabels: false,
  flowchart: { htmlLabels: false, minNodeWidth: 0, wrappingWidth: 200 },
  sequence: { width: 120, actorMargin: 24, diagramMarginX: 8 },
  themeVariables: {
    primaryColor: '#e8f0fa',
    primaryBorderColor: '#7a92b0',
    lineColor: '#4a5a6a',
    noteBkgColor: '#fdf6dc',
    noteBorderColor: '#d8c88a',
    clusterBkg: '#fafafa',
    clusterBorder: '#b8b8b8',
    edgeLabelBackground: '#ffffff',
  },
} as const;

/**
 * Gives a diagram a minimum width, so that its text stays readable. In a narrower window it scrolls. `print.css` reads
 * `--width`.
 */
export const withLeastWidth = (svg: string): string =>
  svg.replace(/max-width: ([\d.]+px);/, '$& --width: $1; min-width: calc(0.65 * $1);');
