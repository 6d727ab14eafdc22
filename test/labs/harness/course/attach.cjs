/**
 * Stands for the script that VS Code preloads into each process that it debugs. It places one breakpoint by the source
 * map, over the inspector protocol, and writes a line to standard error at each stop.
 */
const { writeSync } = require('node:fs');
const inspector = require('node:inspector');
const { SourceMap } = require('node:module');
const { isMainThread } = require('node:worker_threads');

const { fileUrl, lineIndex } = JSON.parse(process.env['VSCODE_INSPECTOR_OPTIONS'] ?? '');

// VS Code leaves this mark, which the closed realm of a grading process cannot remove.
Object.defineProperty(globalThis, '$jsDebugIsRegistered', { value: true });

const END_OF_LINE = 1_000;
const session = new inspector.Session();

session.on('Debugger.scriptParsed', ({ params: { scriptId, url, sourceMapURL, endLine } }) => {
  const [, base64] = sourceMapURL?.split('base64,') ?? [];
  if (base64 === undefined) return;
  const map = new SourceMap(JSON.parse(Buffer.from(base64, 'base64').toString()));
  for (let lineNumber = 0; lineNumber < endLine; lineNumber++) {
    const entry = map.findEntry(lineNumber, END_OF_LINE);
    if (!('originalLine' in entry) || entry.originalLine !== lineIndex) continue;
    if (new URL(entry.originalSource, url).href !== fileUrl) continue;
    session.post('Debugger.setBreakpoint', { location: { scriptId, lineNumber } });
    return;
  }
});

session.on('Debugger.paused', ({ params }) => {
  writeSync(2, `stopped in ${params.callFrames[0]?.functionName}\n`);
  session.post('Debugger.resume');
});

if (isMainThread) {
  inspector.open(0, '127.0.0.1');
  session.connect();
  session.post('Debugger.enable');
}
