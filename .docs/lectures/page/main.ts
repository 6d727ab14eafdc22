/** The script of a deck: it lays out the slides, and then starts reveal.js. */
import Reveal from 'reveal.js';
import Notes from 'reveal.js/plugin/notes';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './deck.css';
import { prepareFigures } from './figures.ts';
import { fitText } from './layout.ts';
import { playRun } from './runs.ts';

const start = async (): Promise<void> => {
  await prepareFigures();
  document.querySelectorAll<HTMLElement>('.slides > section').forEach(fitText);
  const reveal = new Reveal({
    width: 1280,
    height: 720,
    margin: 0,
    maxScale: 8,
    center: false,
    display: 'flex',
    transition: 'none',
    // A presenter's remote sends Page Down, or one of the arrows. All of them go through every step.
    navigationMode: 'linear',
    controls: matchMedia('(pointer: coarse)').matches,
    slideNumber: 'c',
    // The address has the number of the slide. `fit.ts` opens a deck without an address.
    hash: location.protocol !== 'about:',
    hashOneBasedIndex: true,
    scrollActivationWidth: 0,
    defaultTiming: 0,
    plugins: [Notes],
  });
  document.addEventListener('fragmentshown', (event) => {
    const { fragment } = event as Event & { readonly fragment: Element };
    if (fragment.matches('.run > pre')) void playRun(fragment.parentElement!);
  });
  await reveal.initialize();
};

void start();
