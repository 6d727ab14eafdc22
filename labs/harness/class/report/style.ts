/** The style of the page of a class, after the common one. */
export const STYLE = `
main { max-width: 66rem; }
ul { margin: .25rem 0; padding-left: 1.25rem; }
small { font-weight: 400; color: var(--faint); }
.concerns { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr)); gap: 0 2.5rem; }
.talk { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr)); gap: 1rem; }
.talk > section { border: 1px solid var(--line); border-radius: .5rem; padding: .25rem 1rem .5rem; }
.talk h3 { font-size: 1.1rem; line-height: 1.35; }
dl { margin: .5rem 0; display: grid; grid-template-columns: max-content 1fr; gap: .125rem .75rem; font-size: .9rem; }
dt { color: var(--faint); }
dd { margin: 0; min-width: 0; white-space: pre-wrap; }
.counts { list-style: none; padding: 0; columns: 28rem; column-gap: 2.5rem; }
.counts > li { display: grid; grid-template-columns: 3.25rem 4rem 1fr; gap: .5rem; align-items: baseline; line-height: 1.4; break-inside: avoid; }
.bar { display: flex; height: .5rem; background: var(--line); }
.bar > *, .legend i { background: var(--line); print-color-adjust: exact; }
.bar > .good, .legend .good { background: var(--good); }
.bar > .bad, .legend .bad { background: var(--bad); }
.legend i { display: inline-block; width: 1rem; height: .5rem; margin-left: .75rem; }
.students { width: auto; }
.students th, .students td { padding: .125rem 1.25rem .125rem 0; }
.students tbody th { font-weight: 400; min-width: 10rem; }
@media print { section, li, tr { break-inside: avoid; } }
`;
