/**
 * Recognises the stubs of earlier releases by their hashes. An upgrade changes the stubs, but not a learner's copies of
 * them. The workbench (the labs in a browser) uses this file too, so it reads no files.
 */
import { createHash } from 'node:crypto';

/** The first digits of the hash of each released stub. */
const RELEASED = `
  00a99ecf32f6 02c1251b23d1 03f64c9908d8 0b1148edf20c 0b9207905866 0bd038dabcd8 0fb4c6777493 0fde1c41b3b2
  10c62502d94d 111e27604a2f 13bd1c075197 150c7d46c167 17a11e57247c 18c5f056ec84 1938b7cee8aa 1a0a7d3cc144
  1a10c05f4f10 1a2bfb3abe59 1c3225a50424 1dae2fba2bb7 215eb2ed4701 21b53325f2d9 22c901a71288 240877b4cda2
  25cd4e3bc106 27bca4920031 28d76f98028e 299829c38427 2c57da8fcc76 2f333060c13e 2f43a03e1cc0 31c9135638ee
  320b2c19e4dc 3409a36596fc 3457d8160b8c 3537464e5dd9 3678790db4c3 367fd1fe8c57 36d6faa4de1f 37287fdd1447
  37735ad9ba59 3eb5a515fa81 3eedae7cc2c0 43a251ac0605 43e84348eed9 444feda98733 4653497a3fa4 4722e3b2dc58
  472a9cea89a3 4bbca02d0252 4fa6bba913de 518bf6b54aaf 520556e53a90 537c336d7cee 553a86e68a0f 55bd14eacea2
  57683f94fd69 5782d10a28ef 59b2eec8e5c9 5c102145c1b6 5ec5c5886f0c 5eeb0d2e5d2e 60f917cc8293 625943126944
  66c149a74548 6bbd2dd2e940 6be3d3240361 70dfa65cc2bd 742bc8bd1ea8 7709225edf94 796c2bc807a2 79c8d312ea10
  7a730eee3396 7ac32f9d977e 7ea8c238529a 819a59cd60fc 8206bb0d14f2 838c693ae0fc 8551c0671993 869c01712d44
  87476f9dd2e7 89a403a31624 8fc18f79e57e 9332273c6419 94106ec15215 945099de3718 9898624c0154 9a1bf586868f
  9c09ef85d45c 9c2a5d17a574 9fa20eea2fda a0b5a249dc4a a1dc9af2cc88 a5d438da421b a63c29999022 a68cafa5d380
  a761c7368f09 a81095447836 aa23b3e0eaa6 ae8f0a068c4b b0ddc1f4a758 b22d2c12912e b667150e8b89 b6dea46e4916
  b711c7622694 b75b03092e08 b9f438b3c741 baa0a28b9939 bd856e0e6139 c11d2d6515ca c6bdab8183ea c7666ff22f55
  c872d4dd1d7f c8a0ef1652e1 c967af07b412 cbac374aa9a6 cc382d196c7f cd01a86b22fd cd7fd7af89f9 cf30f32118f2
  d0a6a4641a7d d10091bf6887 d7041019c2c5 d733440814b7 d8731ff88a65 d93c2727196a db76f16403e1 dc6964b81e53
  dc9661e04ad8 de2782900e3a de8d9b4af710 e38c102b1479 e4db916a57d4 ec367693513d ec69d8fd0204 edbb87044c7a
  f1947fd43053 f30dea1396c7 f325bfa312f5 f517d1c433f6 f5e98ef515fc f7c41fea5715 f818df6d2cac f89f75c8732c
  f9dee9ab9519 fa269e3f1595 fd463e0d0bc9 fdc6f83ae12e fe85e36ab686
`
  .trim()
  .split(/\s+/);

export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Whether the text with this hash is a released stub. */
export const isReleasedStub = (hash: string): boolean =>
  RELEASED.some((start) => hash.startsWith(start));
