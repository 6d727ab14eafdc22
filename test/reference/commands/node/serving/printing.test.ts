/** What `start` and `watch` print for people. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createPrinter } from '#reference/commands/node/serving/printing.ts';
import type { EventView } from '#reference/operations/events.ts';
import { reachableAt } from '#reference/operations/network/reachable.ts';

const linked = { event: 'connected', peer: 'cy' } as const;
const lost = { event: 'disconnected', peer: 'cy' } as const;

describe('events for people', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  /** The lines without their times. */
  const printed = () => {
    const lines: string[] = [];
    const print = createPrinter((line) => lines.push(line.replace(/^\S+ \S+Z /, '')));
    return { lines, print };
  };

  it('say nothing of a link that is lost and made again at once, however often', () => {
    const { lines, print } = printed();
    for (const event of [linked, lost, linked, lost]) print(event);
    vi.advanceTimersByTime(1_900);
    print(linked);
    vi.advanceTimersByTime(60_000);
    expect(lines).toEqual(['linked with cy']);
  });

  it('say that a link is lost if it stays so, and that it is there again', () => {
    const { lines, print } = printed();
    print(lost);
    expect(lines).toEqual([]);
    vi.advanceTimersByTime(2_000);
    print(linked);
    expect(lines).toEqual(['lost the link with cy', 'linked with cy']);
  });

  it('are sentences, and facts where a newer node tells something unknown', () => {
    const { lines, print } = printed();
    const record = { id: '9de6', topic: 'ledger:hours', author: 'ben', sequence: 1 };
    print({ event: 'delivered', ...record, status: 'accepted' } as EventView);
    print({ event: 'delivered', ...record, status: 'over_limit' } as EventView);
    print({ event: 'merged', hasIssues: false } as EventView);
    print({ event: 'overflow', lost: 12 });
    print({ event: 'moved', to: ['x'] } as unknown as EventView);
    expect(lines).toEqual([
      'ben added record 9de6 to ledger:hours',
      'ben added record 9de6 to ledger:hours, but it does not count: over limit',
      '12 events are missing here',
      'moved to ["x"]',
    ]);
  });
});

it('a node that listens everywhere is shown with the addresses of its computer', () => {
  const hosts = ['192.168.50.12', '10.8.0.2'];
  const both = ['192.168.50.12:7001', '10.8.0.2:7001'];
  expect(reachableAt('0.0.0.0:7001', hosts)).toEqual(both);
  expect(reachableAt('[::]:7001', hosts)).toEqual(both);
  expect(reachableAt('[::1]:7001', hosts)).toEqual(['[::1]:7001']);
});
