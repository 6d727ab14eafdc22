/**
 * The section of the live page that shows people's balances as bars around zero. Each side of a partition has its own
 * column.
 */
import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import type { Look } from '../page/look.ts';
import { listed } from '../sentences.ts';
import { More } from './parts.tsx';
import type { Person } from './scene.ts';
import { areAgreed, namesOf, type Side } from './sides.ts';

interface PeopleProps {
  readonly sides: readonly Side[];
  readonly unit: string;
  readonly look: Look;
  readonly find: (text: string) => void;
}

const FEW = 12;
/** A limit that is more than this many times the largest balance would make all bars tiny. */
const LIMIT_FACTOR_MAX = 4;

/** The amount at the end of the axis. It is a round number, so that most payments leave it as it is. */
const reachOf = (people: readonly Person[]): number => {
  const balance = Math.max(...people.map((each) => Math.abs(Number(each.balance))), 0);
  const limit = Math.max(...people.map((each) => Number(each.limit)), 0);
  const least = Math.max(balance, limit <= LIMIT_FACTOR_MAX * balance ? limit : 0) || limit || 1;
  const power = 10 ** Math.floor(Math.log10(least));
  return power * [1, 1.5, 2, 3, 5, 7.5, 10].find((step) => step * power >= least)!;
};

const isMarked = ({ limit }: Person, reach: number): boolean =>
  Number(limit) > 0 && Number(limit) <= reach;

export const People = ({ sides, unit, look, find }: PeopleProps) => {
  const [isLong, setLong] = useState(false);
  const [opened, setOpened] = useState('');
  const books = sides.map((side) => side[0]!);
  const { people, peopleCount, sum, commands } = books[0]!;
  // In a long list, the member of this node comes first.
  const rankOf = ({ name }: Person): number =>
    Number(peopleCount <= FEW || name !== books[0]!.name);
  const rows = people.items.toSorted((a, b) => rankOf(a) - rankOf(b));
  const everybody = books.flatMap((each) => each.people.items);
  const reach = reachOf(everybody);
  // All amounts get the same width, so that the zero lines of all rows are aligned.
  const amountCharacters = Math.max(5, ...everybody.map(({ balance }) => balance.length)) + 1;
  const hasMarks = people.items.some((person) => isMarked(person, reach));
  const isParted = sides.length > 1;
  return (
    <section class="people" aria-labelledby="people">
      <h2 id="people">
        Balances{' '}
        <small>
          in {unit}
          {!isParted && !areAgreed(sides[0]!) && `, as ${books[0]!.name} sees them`}
        </small>
      </h2>
      {peopleCount > FEW && (
        <input
          type="search"
          aria-label="Find a person by name or DID"
          placeholder={`Find one of ${peopleCount.toLocaleString()} people`}
          maxLength={128}
          onInput={({ currentTarget }) => find(currentTarget.value.trim())}
        />
      )}
      <table data-parted={isParted || undefined} style={{ '--amount': `${amountCharacters}ch` }}>
        <thead>
          <tr>
            <th scope="col">
              <span class="spoken">Person</span>
            </th>
            {sides.map((side, place) => (
              <th scope="col" key={place}>
                {isParted ? `on the side of ${listed(namesOf(side))}` : <Axis />}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, isLong ? undefined : FEW).map((person) => {
            const { name, did } = person;
            const views = books.map((each) => each.people.items.find((it) => it.did === did));
            const differs = views.some((view) => view?.balance !== person.balance);
            return (
              <Fragment key={did}>
                <tr class={look.hueOf(name)} data-differs={differs || undefined}>
                  <th scope="row">
                    <button
                      type="button"
                      aria-expanded={opened === did}
                      onClick={() => setOpened(opened === did ? '' : did)}
                    >
                      {name}
                    </button>
                  </th>
                  {views.map((view, place) => (
                    <td key={place}>{view && <Bar person={view} reach={reach} />}</td>
                  ))}
                </tr>
                {opened === did && (
                  <tr class="opened">
                    <td colSpan={sides.length + 1}>
                      {name} may owe {person.limit} {unit}. <code>{did}</code>
                    </td>
                  </tr>
                )}
              </Fragment>
            );
          })}
        </tbody>
      </table>
      {people.count === 0 && <p role="status">No name or DID contains this text.</p>}
      <More
        held={people.items.length}
        count={people.count}
        command={commands?.people}
        {...{ few: FEW, isLong, setLong }}
      />
      <p class="legend">
        The sum of all balances is {sum}.
        {hasMarks && ' A dotted mark shows how much a person may owe.'}
      </p>
    </section>
  );
};

const Axis = () => (
  <>
    <span class="spoken">Balance</span>
    <span class="axis" aria-hidden="true">
      <span>owes</span>
      <span>is owed</span>
    </span>
  </>
);

const Bar = ({ person, reach }: { readonly person: Person; readonly reach: number }) => {
  const [balance, limit] = [Number(person.balance), Number(person.limit)];
  const placeOf = (amount: number): string => `${50 + (50 * amount) / reach}%`;
  return (
    <div class="balance">
      <span class="track" aria-hidden="true">
        <span
          class="fill"
          data-owes={balance < 0 || undefined}
          style={{ left: placeOf(Math.min(0, balance)), right: placeOf(-Math.max(0, balance)) }}
        />
        {isMarked(person, reach) && <span class="limit" style={{ left: placeOf(-limit) }} />}
      </span>
      <span class="amount">{person.balance.replace('-', '−')}</span>
    </div>
  );
};
