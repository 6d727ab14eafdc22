/** A watched layer is the same layer, however it is written and whoever copies it. */
import { describe, expect, it } from 'vitest';
import { guarded, type Watch } from '#labs/harness/graft/guard.ts';

class Counter {
  readonly #step: number;
  readonly names = ['ann', 'ben'];
  count = 0;
  constructor(step: number) {
    this.#step = step;
  }
  get twice(): number {
    return 2 * this.count;
  }
  add(): number {
    this.count += this.#step;
    return this.count;
  }
  fail(): never {
    throw new TypeError('no more');
  }
}

class Louder extends Counter {
  readonly inner = new Counter(1);
}

/** Notes what is called; what is thrown goes on as it is, and is noted too. */
const createWatch = () => {
  const noted: string[] = [];
  const watch: Watch = {
    called: (name) => noted.push(name),
    returned: () => noted.push('back'),
    failed(thrown) {
      noted.push(String(thrown));
      throw thrown;
    },
  };
  return { noted, watch };
};

describe('a guarded layer', () => {
  it('keeps all that an instance has and inherits, also as a copy', () => {
    const { watch, noted } = createWatch();
    // The node makes such a copy of its trust layer (`reference/node/stack.ts`).
    const copy = Object.assign({}, guarded(new Louder(3), watch));
    expect(copy.add()).toBe(3);
    expect(copy.add()).toBe(6);
    expect(noted).toEqual(['add', 'back', 'add', 'back']);
    expect(Object.keys(copy).sort()).toEqual(['add', 'count', 'fail', 'inner', 'names', 'twice']);
  });

  it('is not copied itself: what changes in the layer shows', () => {
    const layer = guarded(new Louder(3), createWatch().watch);
    layer.add();
    expect([layer.count, layer.twice]).toEqual([3, 6]);
  });

  it('hands data over as it is, and watches the parts of a frozen layer too', () => {
    const { watch, noted } = createWatch();
    const layer = guarded(Object.freeze(new Louder(3)), watch);
    expect(Array.isArray(layer.names)).toBe(true);
    expect(layer.inner).toBe(layer.inner);
    expect(() => layer.inner.fail()).toThrow('no more');
    expect(noted).toEqual(['fail', 'TypeError: no more']);
  });
});
