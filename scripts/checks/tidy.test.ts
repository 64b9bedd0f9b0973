import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'
import { findStyleViolations, type RepositoryTree, readRepositoryTree } from './tidy.ts'

const root = path.resolve(import.meta.dirname, '../..')

function createFakeTree(files: Readonly<Record<string, string>>): RepositoryTree {
  const names = Object.keys(files)
  return {
    files: names.filter((name) => name.endsWith('.ts')).map((name) => ({ name, text: files[name] ?? '' })),
    exists: (name) => names.some((file) => file === name || file.startsWith(`${name}/`)),
    read: (name) =>
      files[name] ??
      names
        .filter((file) => file.startsWith(`${name}/`))
        .map((file) => file.slice(name.length + 1))
        .join('\n'),
  }
}

const unfinishedWorkMarker = ['TO', 'DO'].join('')

describe('tidy', () => {
  it('finds no violation in the repository', () => {
    expect(findStyleViolations(readRepositoryTree(root))).toEqual([])
  })

  // The linters skip an ignored file, and `git add` leaves out its new neighbours.
  const hasGit = skipUnless(fs.existsSync(path.join(root, '.git')), 'this is not a git checkout')
  it('finds no committed file that .gitignore matches', hasGit, () => {
    const args = ['ls-files', '--cached', '--ignored', '--exclude-per-directory=.gitignore']
    expect(execFileSync('git', args, { cwd: root, encoding: 'utf8' })).toBe('')
  })

  it.each([
    ['a call of Date.now', { 'broker/server/log/a.ts': 'const now = Date.now()' }, 'accept a Clock'],
    ['a call of setTimeout', { 'broker/server/log/a.ts': 'setTimeout(f, 1)' }, 'accept a Clock'],
    ['random numbers without a seed', { 'electron/a.ts': 'Math.random()' }, 'accept a Random'],
    ['a thread that is started directly', { 'broker/server/node/a.ts': 'new Worker(url)' }, 'startWorker()'],
    ['direct use of Electron IPC', { 'electron/services/a.ts': 'ipcMain.handle("x", f)' }, 'MessagePort'],
    ['a form without a name', { 'renderer/a.ts': '<form onSubmit={f} />' }, 'form-names.ts'],
    ['a dialog without a name', { 'renderer/a.ts': '<Modal opened />' }, 'form-names.ts'],
    ['a rename without retries', { 'electron/a.ts': 'fs.renameSync(a, b)' }, 'virus scanner'],
    [
      'an imported rename',
      { 'electron/a.ts': `import { rename, rm } from 'node:fs/promises'` },
      'virus scanner',
    ],
    ...['{}', `{ windowsHide: true, stdio: 'inherit' }`].map(
      (options): [string, Record<string, string>, string] => [
        `a child process with ${options}`,
        { 'electron/a.ts': `import { spawn } from 'node:child_process'\nspawn('a', ${options})` },
        'console window',
      ],
    ),
    ['an Error without a code', { 'broker/server/log/a.ts': `throw new Error('x')` }, 'KafkaError'],
    ['a way around the types', { 'broker/server/log/a.ts': 'Object(value).name' }, 'fieldsOf()'],
    ['a call of console.log', { 'broker/server/log/a.ts': `console.log('x')` }, 'Logger'],
    ['a conversion to BigInt', { 'broker/protocol/a.ts': 'buffer.readBigInt64BE(0)' }, 'int64.ts'],
    [
      'a comment about unfinished work',
      { 'broker/server/log/a.ts': `// ${unfinishedWorkMarker} later` },
      'finish the work',
    ],
    [
      'a service that takes all others',
      { 'electron/services/a/a.ts': 'services: () => AppServices' },
      'name the services',
    ],
    [
      'services that need each other',
      {
        'electron/services/a/a.ts': `Pick<AppServices, 'b' | 'localCluster'>`,
        'electron/services/local-cluster/b.ts': `AppServices['a']`,
      },
      'a → local-cluster → a',
    ],
    [
      'a rejection that becomes an empty list',
      { 'electron/a.ts': 'read().catch(() => [])' },
      'why it can be dropped',
    ],
    [
      'an error that becomes null',
      { 'electron/a.ts': 'try { read() } catch {\n  return null\n}' },
      'why it can be dropped',
    ],
    [
      'a search for a sentence that Loupe writes',
      {
        'broker/a.ts': `throw new KsqlError('There is no function f.')`,
        'electron/b.ts': 'const isUnknown = /no function/i.test(message)',
      },
      'looks for "no function"',
    ],
    ['a focused test', { 'broker/server/log/a.test.ts': `it.only('x', f)` }, 'focused'],
    ['skipIf', { 'broker/server/log/a.test.ts': `it.skipIf(a)('x', f)` }, 'use skipUnless'],
    [
      'a skip inside a test',
      { 'broker/server/log/a.test.ts': `it('x', ({ skip }) => skip())` },
      'use skipUnless',
    ],
    [
      'an export without a doc comment',
      { 'broker/server/log/a.ts': '/** A. */\nexport const a = 1\nexport const b = 2' },
      'doc comment to b',
    ],
    ['a long file', { 'broker/server/log/a.ts': 'x\n'.repeat(601) }, 'split it'],
    [
      'a crowded folder',
      Object.fromEntries(Array.from({ length: 41 }, (_, index) => [`renderer/a/f${index}.ts`, ''])),
      'add subfolders',
    ],
    ['a handler without a schema', { 'broker/server/handlers/99-nothing.ts': '' }, 'no schema'],
    [
      'a contract module without a service',
      { 'contract/index.ts': `import { acls } from './kafka/acls.ts'\n` },
      'electron/services/acls',
    ],
    [
      'a gap in the ADR numbers',
      { 'docs/adr/0001-a.md': '', 'docs/adr/0003-c.md': '' },
      'number 2 is missing',
    ],
    ['a manual that is too long', { 'README.md': 'word\n'.repeat(110_001) }, 'the manual has 110001 words'],
    ['a guide that is too long', { 'docs/guides/a.md': 'word\n'.repeat(1_001) }, '1001 words'],
    ['a path that does not exist', { 'ARCHITECTURE.md': 'see `broker/gone.ts`' }, 'does not exist'],
  ] satisfies [string, Record<string, string>, string][])('finds %s', (_what, files, message) => {
    expect(findStyleViolations(createFakeTree(files)).join('\n')).toContain(message)
  })

  it('ignores code in comments', () => {
    expect(
      findStyleViolations(
        createFakeTree({ 'broker/server/log/a.ts': '// Date.now() would be wrong\n/* Math.random() */' }),
      ),
    ).toEqual([])
  })
})
