/** The screen of `watch`: a text that scrolls, above a row for the progress and the list of keys. */
import { stringWidth } from '#reference/terminal/width.cjs';
import { fitTerminal, type Paint } from '../../context/layout.ts';
import { cutToRows } from './rows.ts';
import { openTerminal } from './terminal.ts';

/** The content of the screen. It also handles the keys that do not scroll. */
export interface View {
  text(): readonly string[];
  /** Items of the status row, the most important first. */
  status(): readonly string[];
  /** The items of the list of keys, such as `h hint`. */
  keys(): readonly string[];
  press(key: string): void;
  /** The space bar writes a space, and does not scroll. */
  readonly isTyping?: boolean;
}

export interface Screen {
  show(view: View): void;
  /** Draws the view again. `at` scrolls to the top or the end of its text, and without it the position stays. */
  draw(at?: 'top' | 'end'): void;
  close(): void;
}

/** Items side by side, in as many rows as they need. */
const packed = (items: readonly string[], columns: number): string[] => {
  const rows = items.slice(0, 1);
  for (const item of items.slice(1)) {
    const joined = `${rows.at(-1)}  ${item}`;
    if (stringWidth(joined) <= columns) rows[rows.length - 1] = joined;
    else rows.push(item);
  }
  return rows;
};

export const openScreen = (paint: Paint): Screen => {
  let view: View | undefined;
  /** The first visible row of the text, and the number of visible rows. */
  let [top, height] = [0, 1];

  const draw: Screen['draw'] = (at) => {
    const { columns, rows } = terminal.size();
    fitTerminal({ columns }, {});
    if (!view) return;
    const text = cutToRows(view.text(), columns);
    const keys = view.keys().map((item) => item.replace(/^\S+/, (key) => paint.strong(key)));
    const [status = ''] = packed(view.status(), columns);
    const footer = cutToRows([status, ...packed(keys, columns)], columns);
    const isLong = text.length + footer.length > rows;
    height = Math.max(1, rows - footer.length - Number(isLong));
    const wanted = at === undefined ? top : { top: 0, end: Infinity }[at];
    top = Math.max(0, Math.min(wanted, text.length - height));
    const seen = Array.from({ length: height }, (_, row) => text[top + row] ?? '');
    const place = `-- ${top + 1}-${top + height} of ${text.length}: up, down, space --`;
    const ruler = isLong ? [paint.faint(place.slice(0, columns))] : [];
    terminal.draw([...seen, ...ruler, ...footer].slice(0, rows));
  };

  const onKey = (key: string): void => {
    const steps: { readonly [key: string]: number } = {
      up: -1,
      down: 1,
      pageup: -height,
      pagedown: height,
      home: -Infinity,
      end: Infinity,
      ...(!view?.isTyping && { ' ': height }),
    };
    if (key in steps) top += steps[key]!;
    else view?.press(key);
    draw();
  };

  const terminal = openTerminal(onKey, () => draw());
  draw();
  return {
    show(next) {
      view = next;
      draw();
    },
    draw,
    close: () => terminal.close(),
  };
};
