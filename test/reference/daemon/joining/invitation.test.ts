/** Invitations: what survives the way through a chat, what is refused, and what `invite` and `join` write. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { fromBase32, toBase32 } from '#reference/daemon/joining/base32.ts';
import { decodeInvitation, looksLikeInvitation } from '#reference/daemon/joining/invitation.ts';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** An invitation in version 1 of the format. Every later version of the kit must read it. */
const SAMPLE =
  'murmur1uwilw3wciakej634y3kcxwfvnqwn6mvpejjneraeccrnrldpzabl5bt5faa4jp2hfah2ktv2ffdhhdwgct2uad7uybiklk52xi4gf3nfaxatwgjole4puobukainwmiiv3x3oueirhpwy2bdnchnnn5u4y6r2rxx5n6dxtktdepsvp32lbw6wsn7to6yyxmkcpxk5wqrr74pe6tw65kl5g7cu3ceeymx7oidxecroa4qifxh7e6hv7hgxx3dsrbiwtwhyzzxcfkjyfqkznqck7iwvvzx3fqe7k54qd3476f7q3bdn66dbsdivw2yfm63v6wblmrex546ixlgoeggvnfojxjrivkzs65gttgzggcrye3ix34dyl4cr2ycf7yrhwot4aglbrnsfzypnnca9';
const NETWORK = '93390bed658e86440b8571fcf713d5cc1763e465d15fcf7c538d506f93beafe9';
const LINES = SAMPLE.match(/.{1,72}/g)!;

const newHome = () => join(temporary(), 'home');
const fileWith = (content: string | Buffer) => {
  const file = join(temporary(), 'from the chat.txt');
  writeFileSync(file, content);
  return file;
};

/** Makes an invitation with this content and a right checksum, as the manual describes it. */
const crafted = (content: string, version = '1') => {
  const packed = deflateRawSync(content);
  const checksum = createHash('sha256').update(version).update(packed).digest().subarray(0, 8);
  return `murmur${version}${toBase32(Buffer.concat([packed, checksum]))}9`;
};

it.each(
  ['', 'my', 'mzxq', 'mzxw6', 'mzxw6yq', 'mzxw6ytb', 'mzxw6ytboi'].map(
    (text, length) => [text, length] as const,
  ),
)('base32 has the vector "%s" of RFC 4648', (text, length) => {
  const bytes = Buffer.from('foobar'.slice(0, length));
  expect([toBase32(bytes), fromBase32(text)]).toEqual([text, bytes]);
});

it.each([
  ['as it is', () => [SAMPLE]],
  ['in capitals', () => [SAMPLE.toUpperCase()]],
  ['in quotation marks, with a full stop', () => [`“${SAMPLE}”.`]],
  ['with invisible breaks', () => [LINES.join('\u200B')]],
  ['as several words', () => LINES],
  ['in a quoted mail', () => [fileWith(`Hello,\r\n> ${LINES.join('\r\n> ')}\r\nSee you at 9`)]],
  ['in UTF-16', () => [fileWith(Buffer.from(`\uFEFF${SAMPLE}\r\n`, 'utf16le'))]],
])('join takes an invitation %s', async (_how, words) => {
  const ran = await inProcess('join', ...words(), 'name', 'Zoë', 'json', 'data', newHome());
  expect(resultOf(ran)).toMatchObject({
    network: NETWORK,
    addresses: ['127.0.0.1:50575'],
    wishedName: 'Zoë',
  });
});

it('every wrong or missing character is noticed as damage', () => {
  for (let at = 0; at < SAMPLE.length; at++) {
    for (const other of ['', 'a', '2', '9', '*'].filter((each) => each !== SAMPLE[at])) {
      const text = `${SAMPLE.slice(0, at)}${other}${SAMPLE.slice(at + 1)}`;
      expect(looksLikeInvitation(text)).toBe(true);
      expect(() => decodeInvitation(text)).toThrow(/is damaged/);
    }
  }
});

it.each([
  ['invitation_damaged', /cut off/, [SAMPLE.slice(0, 200)]],
  ['invitation_damaged', /beginning/, [SAMPLE.slice(50)]],
  ['invitation_damaged', /unpacked/, [crafted(' '.repeat(3_000_000))]],
  ['invitation_damaged', /addresses/, [crafted('$(date):1\n{}')]],
  ['invitation_damaged', /addresses/, [crafted(`${'a:1 '.repeat(8)}a:1\n{}`)]],
  ['invitation_newer', /upgrade/, [crafted('anything', '2')]],
  ['network_invalid', /the invitation/, [crafted('a:1\n{}')]],
  ['network_missing', /or an invitation/, ['invitation-of-ann.txt']],
  ['usage', /several/, [`${SAMPLE} ${crafted('a:1\n{}')}`]],
  ['usage', /"emil"/, [SAMPLE, 'emil']],
  ['usage', /in place of NAME/, [SAMPLE, 'name', 'NAME']],
  ['usage', /expected letters/, [SAMPLE, 'name', 'a;b']],
])('join refuses with %s %s, and writes nothing', async (status, words, typed) => {
  const home = newHome();
  const ran = await inProcess('join', ...typed, 'data', home);
  expect(ran).toEqual(refusal(status === 'usage' ? 64 : 1, status, words));
  expect(existsSync(home)).toBe(false);
});

it('invite prints one word, the same each time, and says what it gives away', async () => {
  const [ann, ben] = [newHome(), newHome()];
  await inProcess('init', 'network', 'lane', 'data', ann);
  const { out, err } = await inProcess('invite', 'data', ann);
  expect(out).toMatch(/^[a-z0-9]{100,1500}\n$/);
  expect(err).toMatch(/shows the founding members.*no key.*no payment until a steward admits/);
  expect((await inProcess('invite', 'data', ann)).out).toBe(out);
  await inProcess('join', out, 'data', ben);
  expect(readFileSync(join(ben, 'network.json'))).toEqual(readFileSync(join(ann, 'network.json')));
  expect(await inProcess('join', SAMPLE, 'data', ben)).toEqual(
    refusal(1, 'network_other', /another/),
  );
  expect(await inProcess('invite', 'file', join(ann, 'key.json'), 'data', ann)).toEqual(
    refusal(64, 'usage', /not an invitation/),
  );
});

it('a second invitation adds its address, and keeps key and wish', async () => {
  const home = newHome();
  const first = resultOf<{ did: string }>(
    await inProcess('join', SAMPLE, 'name', 'ben', 'json', 'data', home),
  );
  const { out } = await inProcess('invite', 'address', 'coop.example.org:7001', 'data', home);
  expect(resultOf(await inProcess('join', out, 'json', 'data', home))).toMatchObject({
    did: first.did,
    wishedName: 'ben',
  });
  expect(JSON.parse(readFileSync(join(home, 'start.json'), 'utf8')).peers).toEqual([
    '127.0.0.1:50575',
    'coop.example.org:7001',
  ]);
});
