/** The words above the three ledgers. The page has them as HTML, so that they can be read before the simulation runs. */
import { CHEAT, CREDIT_LIMIT } from '../../../reference/sim/ledgers/ledger.ts';

export const INTRODUCTION = `<div class="introduction"><h2>One village, three ledgers</h2>
<p>Five neighbours each run a node. A sixth, ${CHEAT}, has none and pays through theirs. Each may owe ${CREDIT_LIMIT} hours of work.
<b>Cut</b> the network, let ${CHEAT} <b>spend</b> her ${CREDIT_LIMIT} hours on both sides, and <b>heal</b> it. Who waits, and who loses?</p></div>`;
