/** Operates the frame of a play in the workbench by keyboard. */

const textIn = (selector) =>
  `[...document.querySelectorAll(${JSON.stringify(selector)})].map((each) => each.innerText).join('\\n')`;
const COUNT_STEPS = `document.querySelectorAll('.turn li').length`;

/** Waits for the play whose title has these words. The frame of an earlier play may still be there. */
export const playIn = async ({ page }, title = '') => {
  await page.waitForFunction(
    (words) =>
      document
        .querySelector('.play iframe')
        ?.contentDocument.querySelector('.view .of')
        ?.textContent.includes(words),
    { polling: 20 },
    title,
  );
  const frame = await (await page.$('.play iframe')).contentFrame();
  const waitFor = (expression) => frame.waitForFunction(expression, { polling: 20 });
  const text = (selector): Promise<string> => frame.evaluate(textIn(selector));
  /** Presses the button whose name begins so. A busy page would ignore that. */
  const press = async (name): Promise<void> => {
    await waitFor(`!document.querySelector('.busy') && [...document.querySelectorAll('button')].some((each) =>
      (each.ariaLabel ?? each.textContent).startsWith(${JSON.stringify(name)}) && (each.focus(), document.activeElement === each))`);
    await page.keyboard.press('Enter');
  };
  const untilStep = async (act): Promise<void> => {
    const count = await frame.evaluate(COUNT_STEPS);
    await act();
    await waitFor(`${COUNT_STEPS} > ${count} && !document.querySelector('.busy')`);
  };

  return {
    frame,
    text,
    press,
    async shows(selector, words): Promise<void> {
      await waitFor(`${textIn(selector)}.includes(${JSON.stringify(words)})`).catch(async () => {
        throw new Error(`${selector} lacks "${words}": ${await text('aside')}`);
      });
    },
    steps: async () => (await text('.turn li button:first-of-type')).split('\n'),
    take: (name) => untilStep(() => press(name)),
    /** Picks each of these messages in the tray, and delivers it. */
    async deliver(...ways): Promise<void> {
      for (const way of ways) {
        await press(way);
        await waitFor(`${textIn('.letters [aria-pressed=true]')}.startsWith('${way}')`);
        await untilStep(() => page.keyboard.press('d'));
      }
    },
    type: (steps) =>
      untilStep(async () => {
        await frame.type('.step-field input', steps);
        await page.keyboard.press('Enter');
      }),
  };
};
