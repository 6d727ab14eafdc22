/** Runs the program of a slide in a worker, and shows its output in place of the one that the chapter quotes. */
import { work } from '../../playground/predictions/page/run.ts';

/** The script of each command, or null if no browser can run it. */
const WORKERS = new Map<string, string | null>(
  JSON.parse(document.getElementById('workers')!.textContent) as [string, string | null][],
);

const outputOf = async (script: string): Promise<string[]> => {
  let output = '';
  await work(script, (report) => {
    if (report.on === 'print') output += report.text;
  });
  return output.trimEnd().split('\n');
};

const lineOf = (text: string, index: number): HTMLElement => {
  const line = Object.assign(document.createElement('span'), { textContent: `${text}\n` });
  line.style.setProperty('--index', String(index));
  return line;
};

/** If the program cannot run, the quoted output stays, and the slide says so. Never rejects. */
export const playRun = async (run: HTMLElement): Promise<void> => {
  const script = WORKERS.get(run.querySelector('code')!.textContent);
  const status = run.querySelector('output')!;
  const { first = 1, last = Infinity } = run.dataset;
  status.value = 'running …';
  run.ariaBusy = 'true';
  const lines = script ? await outputOf(script).catch(() => undefined) : undefined;
  if (lines) {
    const shown = lines.slice(Number(first) - 1, Number(last));
    run.querySelector('pre')!.replaceChildren(...shown.map(lineOf));
  }
  status.value = lines ? 'run in this browser' : 'recorded output';
  run.ariaBusy = 'false';
};
