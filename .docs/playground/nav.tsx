/** The header of each page of the playground. */
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './nav.css';

const PAGES = {
  Village: 'index.html',
  Predictions: 'predictions.html',
  'The course': '../index.html',
};

/** The name of the kit, and links to the pages. `here` is the page that shows it. */
export const Nav = ({ here }: { readonly here: keyof typeof PAGES }) => (
  <header class="site">
    <b>Murmuration</b>
    <nav aria-label="Playground">
      {Object.entries(PAGES).map(([name, href]) => (
        <a key={name} href={href} aria-current={name === here ? 'page' : undefined}>
          {name}
        </a>
      ))}
    </nav>
  </header>
);
