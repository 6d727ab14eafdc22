import { existsSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { homeAt } from '#reference/daemon/home/home.ts';
import { callNode, readControl } from '#reference/daemon/serving/client.ts';
import { openStore } from '#reference/host/level-store.ts';
import {
  createReader,
  EVENTS_WAITING_MAX,
  type NodeEvent,
} from '#reference/library/nodes/events.ts';
import {
  createHome,
  foundNetwork,
  joinNetwork,
  startNode,
  type NodeOptions,
  type RunningNode,
} from '#reference/library/node.ts';
import { inProcess, resultOf, temporary } from '#test/support/command.ts';
import { spoil } from './spoil.ts';

const nodes: RunningNode[] = [];
const start = async (directory: string, options?: NodeOptions): Promise<RunningNode> => {
  const node = await startNode(directory, options);
  nodes.push(node);
  return node;
};
afterEach(async () => {
  await Promise.all(nodes.splice(0).map((node) => node.stop()));
});

/** The homes of Ann and Ben, who are the members of one network. */
const twoHomes = async (): Promise<readonly [ann: string, ben: string]> => {
  const [ann, ben] = [join(temporary(), 'ann'), join(temporary(), 'ben')];
  const { did } = await createHome(ben);
  const founded = await foundNetwork(ann, {
    network: 'orchard',
    name: 'ann',
    members: { ben: did },
  });
  await joinNetwork(ben, founded.networkFile);
  return [ann, ben];
};

const balanceOf = async (node: RunningNode, name: string): Promise<string | undefined> =>
  (await node.ask('ledger.balance')).accounts.find((each) => each.name === name)?.balance;

/** Reads on until so many payments have come. */
const deliveries = async (events: AsyncIterable<NodeEvent>, count: number): Promise<void> => {
  let left = count;
  for await (const { event } of events) if (event === 'delivered' && --left === 0) return;
};

describe('nodes in one process', () => {
  it('trade while they have no link, and agree when they have one', async () => {
    const [annsHome, bensHome] = await twoHomes();
    const [ann, ben] = [await start(annsHome), await start(bensHome)];
    const [atAnn, atBen] = [ann.events(), ben.events()];
    await ann.ask('ledger.pay', { to: 'ben', amount: '10' });
    await ben.ask('ledger.pay', { to: 'ann', amount: '4' });
    expect(await balanceOf(ann, 'ben')).toBe('+10.00');
    expect(await balanceOf(ben, 'ben')).toBe('-4.00');
    await ben.ask('network.dial', { address: ann.address });
    await Promise.all([deliveries(atAnn, 2), deliveries(atBen, 2)]);
    expect(await balanceOf(ann, 'ben')).toBe('+6.00');
    expect(await balanceOf(ben, 'ben')).toBe('+6.00');
  });

  it('keep what was confirmed over a restart', async () => {
    const [home] = await twoHomes();
    const first = await start(home);
    const { id } = await first.ask('ledger.pay', { to: 'ben', amount: '1.5', memo: 'cherries' });
    await first.stop();
    const { entries } = await (await start(home)).ask('ledger.history');
    expect(entries).toMatchObject([{ id, to: 'ben', amount: '1.50', memo: 'cherries' }]);
  });

  it('take the parameters as they are at the call, so a program may fill one object again', async () => {
    const ann = await start((await twoHomes())[0]);
    const form = { to: 'ben', amount: '', memo: 'rent', once: { since: 0, nth: 0 } };
    const asked = [1, 2, 3].map((nth) => {
      form.amount = '2';
      form.once.nth = nth;
      return ann.ask('ledger.pay', form);
    });
    const invalid = ann.ask('ledger.pay', Object.assign(form, { amount: 9 }));
    Object.assign(form, { amount: '50' });
    await expect(invalid).rejects.toMatchObject({ code: 'params_invalid' });
    await Promise.all(asked);
    expect(await balanceOf(ann, 'ben')).toBe('+6.00');
  });

  it('give answers and events that a program may change', async () => {
    const ann = await start((await twoHomes())[0]);
    const [first, second] = [ann.events(), ann.events()];
    await ann.ask('ledger.pay', { to: 'ben', amount: '1' });
    spoil((await first.next()).value);
    expect((await second.next()).value).toMatchObject({ event: 'delivered', author: 'ann' });
    for (const method of ['ledger.history', 'ledger.balance', 'council.status'] as const) {
      const before = JSON.stringify(await ann.ask(method));
      spoil(await ann.ask(method));
      expect(JSON.stringify(await ann.ask(method))).toBe(before);
    }
  });

  it('take their options as they are at the call', async () => {
    const [annsHome, bensHome] = [join(temporary(), 'ann'), join(temporary(), 'ben')];
    const spoiled = <Options, Result>(
      options: Options,
      call: (given: Options) => Result,
    ): Result => {
      const result = call(options);
      spoil(options);
      return result;
    };
    const founding = { network: 'orchard', name: 'ann', currencies: [{ name: 'apples' }] };
    const { networkFile } = await spoiled(founding, (given) => foundNetwork(annsHome, given));
    await spoiled({ passphrase: 'secret' }, (given) => joinNetwork(bensHome, networkFile, given));
    const ann = await start(annsHome);
    const options = { passphrase: 'secret', peers: [ann.address], control: false };
    const ben = await spoiled(options, (given) => start(bensHome, given));
    expect(await ben.ask('currency.list')).toMatchObject([{ name: 'apples' }]);
    expect(existsSync(homeAt(bensHome).controlPath)).toBe(false);
    await expect.poll(() => ann.ask('network.peers')).toHaveLength(1);
  });

  it('pay once, if a program repeats a payment whose answer it has lost', async () => {
    const [home] = await twoHomes();
    const invoice = { to: 'ben', amount: '2', memo: 'invoice 17', once: { since: 0, nth: 1 } };
    const first = await start(home);
    const { id } = await first.ask('ledger.pay', invoice);
    await first.stop();
    const again = await start(home);
    const repeated = again.ask('ledger.pay', invoice);
    await expect(repeated).rejects.toMatchObject({ code: 'paid_already' });
    await expect(repeated).rejects.toThrow(id);
    expect(await balanceOf(again, 'ben')).toBe('+2.00');
    for (const memo of ['invoice 18', 'Invoice 17', 'invoice 17 ', '7.1', '7.10']) {
      await again.ask('ledger.pay', { ...invoice, memo });
    }
    expect(await balanceOf(again, 'ben')).toBe('+12.00');
  });

  it('answer the commands of this computer only if they were told to', async () => {
    const [annsHome, bensHome] = await twoHomes();
    await start(annsHome);
    expect(existsSync(homeAt(annsHome).controlPath)).toBe(false);
    const ben = await start(bensHome, { control: true });
    const control = await readControl(homeAt(bensHome).controlPath);
    expect(await callNode(control!, 'network.status')).toMatchObject({ value: { did: ben.did } });
  });
});

describe('a newcomer', () => {
  const invited = async () => {
    const [annsHome] = await twoHomes();
    const ann = await start(annsHome, { control: true });
    const { invitation } = resultOf(await inProcess('invite', 'json', 'data', annsHome));
    return { ann, invitation, home: join(temporary(), 'till') };
  };

  it('joins by an invitation, is admitted, and only then gets the books by sync', async () => {
    const { ann, invitation, home } = await invited();
    await ann.ask('ledger.pay', { to: 'ben', amount: '2' });
    const { did, peers, transport } = await joinNetwork(home, invitation);
    const till = await start(home, { peers, transport, wishedName: 'till' });
    const sync = () => till.ask('network.sync', { timeoutMs: 60_000 });
    await expect(sync()).rejects.toMatchObject({ code: 'sync_incomplete' });
    expect(await till.ask('ledger.balance')).toMatchObject({
      accounts: [],
      notServed: expect.stringContaining('waits for admission'),
    });

    const { fingerprint } = (await till.ask('network.status')).newcomer;
    await expect
      .poll(() => ann.ask('council.waiting'))
      .toMatchObject({ waiting: [{ did, fingerprint, name: 'till' }] });
    await ann.ask('council.propose', { kind: 'newcomers', fingerprints: [fingerprint] });
    await ann.ask('ledger.pay', { to: 'till', amount: '3' });
    expect(await sync()).toMatchObject({ peers: ['ann'] });
    expect(await balanceOf(till, 'ben')).toBe('+2.00');
    expect((await till.ask('ledger.feed')).items).toMatchObject([{ to: 'till', change: '+3.00' }]);
  });

  it('gets the same from the file of an invitation, also the second time', async () => {
    const { ann, invitation, home } = await invited();
    const file = join(temporary(), 'invitation.txt');
    writeFileSync(file, `\uFEFF${invitation}\r\n`, 'utf16le');
    const joined = await joinNetwork(home, file);
    expect(joined).toMatchObject({ peers: [ann.address], transport: 'quic' });
    expect(await joinNetwork(home, invitation)).toEqual(joined);
    const byDocument = await joinNetwork(home, joined.networkFile);
    expect(byDocument).toEqual({ ...joined, peers: [], transport: undefined });
  });

  it('gets no home from a damaged invitation', async () => {
    const { invitation, home } = await invited();
    const joining = joinNetwork(home, invitation.slice(0, -20));
    await expect(joining).rejects.toMatchObject({ name: 'NodeError', code: 'invitation_damaged' });
    await expect(joinNetwork(home, undefined)).rejects.toMatchObject({ code: 'network_missing' });
    expect(existsSync(home)).toBe(false);
  });
});

describe('a node says why not', () => {
  it('with a code for the program and a sentence for people', async () => {
    const node = await start((await twoHomes())[0]);
    const pay = (amount: string) => node.ask('ledger.pay', { to: 'ben', amount });
    await expect(pay('101')).rejects.toMatchObject({ name: 'NodeError', code: 'over_limit' });
    await expect(pay('much')).rejects.toThrow(/much/);
    const sync = node.ask('network.sync', { timeoutMs: 0 });
    await expect(sync).rejects.toMatchObject({ code: 'no_peer_answered' });
    await node.stop();
    await expect(pay('1')).rejects.toMatchObject({ code: 'node_not_running' });
  });

  it('if it cannot start', async () => {
    const [home] = await twoHomes();
    const { did } = await createHome(join(temporary(), 'new'));
    await expect(startNode(join(temporary(), 'none'))).rejects.toMatchObject({
      code: 'network_missing',
    });
    await expect(startNode(home, { settings: { digestIntervallMs: 9 } })).rejects.toThrow(
      'there is no setting digestIntervallMs',
    );
    await expect(startNode(home, { peers: ['somewhere'] })).rejects.toThrow(
      'peers: expected host:port',
    );
    await expect(startNode(home, { wishedName: '' })).rejects.toThrow(/^wishedName: /);
    const other = { network: 'vineyard', members: { eve: did } };
    await expect(foundNetwork(home, other)).rejects.toMatchObject({ code: 'network_other' });
    const { address } = await start(home);
    await expect(startNode(home)).rejects.toThrow(/runs already/);
    const link = join(temporary(), 'link');
    symlinkSync(home, link, 'junction');
    await expect(startNode(link)).rejects.toThrow(/runs already/);
    const [, second] = await twoHomes();
    const taken = startNode(second, { listen: address });
    await expect(taken).rejects.toMatchObject({ code: 'port_in_use' });
    await start(second);
  });

  it('if a text of the founding would add members or currencies', async () => {
    const home = join(temporary(), 'home');
    const { did } = await createHome(join(temporary(), 'ben'));
    const founding = (options: object) => foundNetwork(home, { network: 'orchard', ...options });
    const members = { ben: `${did},eve=${did}` };
    await expect(founding({ members })).rejects.toThrow(/^members: ben: expected a text without ,/);
    await expect(founding({ members: { [`eve=${did},ben`]: did } })).rejects.toThrow(/^members: /);
    await expect(founding({ members: { ben: 'README.md' } })).rejects.toThrow(/expected a DID/);
    const currencies = [{ name: 'hours,eur' }];
    await expect(founding({ currencies })).rejects.toThrow(/^currencies: .* got "hours,eur"$/);
    expect(existsSync(homeAt(home).networkPath)).toBe(false);
  });

  it('if another program has its home open', async () => {
    const [home] = await twoHomes();
    const store = await openStore(homeAt(home).storePath);
    await expect(startNode(home)).rejects.toMatchObject({ code: 'store_locked' });
    await store.close();
    await start(home);
  });

  it('if its key is sealed, and asks nobody for the passphrase', async () => {
    const home = join(temporary(), 'sealed');
    await foundNetwork(home, { network: 'orchard', passphrase: 'cherry' });
    await expect(startNode(home)).rejects.toMatchObject({ code: 'passphrase_wrong' });
    await start(home, { passphrase: 'cherry' });
    const plain = join(temporary(), 'plain');
    await createHome(plain);
    const sealing = foundNetwork(plain, { network: 'orchard', passphrase: 'cherry' });
    await expect(sealing).rejects.toThrow(/is not sealed/);
  });
});

describe('the events of a node', () => {
  const event = (number: number): NodeEvent => ({ event: 'connected', peer: `${number}` });

  it('say how many are missing if the program reads too slowly', async () => {
    const reader = createReader(() => undefined);
    for (let number = 0; number < EVENTS_WAITING_MAX + 12; number++) reader.tell(event(number));
    await reader.events.next();
    reader.tell(event(-1));
    reader.end();
    const read: NodeEvent[] = [];
    for await (const each of reader.events) read.push(each);
    expect(read).toHaveLength(EVENTS_WAITING_MAX + 1);
    expect(read.slice(-2)).toEqual([{ event: 'overflow', lost: 12 }, event(-1)]);
  });

  it('end with the node, and with a loop that was left or never began', async () => {
    const node = await start((await twoHomes())[0]);
    const [waiting, unread] = [node.events().next(), node.events()];
    await unread.return?.();
    expect(await unread.next()).toEqual({ done: true, value: undefined });
    await node.stop();
    expect(await waiting).toEqual({ done: true, value: undefined });
    expect(await node.events().next()).toEqual({ done: true, value: undefined });
    expect(await node.stopped).toBeUndefined();
  });
});
