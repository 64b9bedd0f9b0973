import { execFileSync, spawnSync } from 'node:child_process'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { listSeeds, pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { listCommands } from './shell-commands.ts'

const SERVICE = {
  name: 'init',
  image: '',
  hostNames: [],
  environment: new Map([['NAMES', 'a:1  b:2']]),
  ports: [],
  usesHostNetwork: false,
  workingFolder: '',
  mounts: [],
  profiles: [],
  replicaCount: 1,
  problems: [],
}
const WORDS = [
  'x',
  '"y z"',
  "'$q'",
  '$NAMES',
  '"$v"',
  '${v}-1',
  '${UNSET:-d}',
  '"${v%%:*}"',
  '${v#*:}',
  'a\\ b',
  '\\\n --c=1',
]

it(
  'finds the commands that bash runs',
  skipUnless(spawnSync('bash', ['--norc', '-c', ':']).status === 0, 'bash was not found'),
  () => {
    const words = fc
      .array(fc.constantFrom(...WORDS), { minLength: 1, maxLength: 3 })
      .map((list) => list.join(' '))
    const { script } = fc.letrec<{ script: string; command: string }>((tie) => ({
      script: fc
        .tuple(
          fc.array(tie('command'), { minLength: 1, maxLength: 2 }),
          fc.constantFrom('; ', '\n', ' && ', ' # note\n'),
        )
        .map(([commands, separator]) => commands.join(separator)),
      command: fc.oneof(
        { maxDepth: 2 },
        words.map((text) => `tool ${text}`),
        words.map((text) => `twice ${text}`),
        fc.constantFrom('v=k:3', 'export v="m:4"'),
        fc
          .tuple(fc.constantFrom('$NAMES', 'e:5 "f:6"'), tie('script'))
          .map(([list, body]) => `for v in ${list}; do ${body}\ndone`),
      ),
    }))
    fc.assert(
      fc.property(script, (body) => {
        const text = `v=s:0\ntwice() {\n tool "$1"; tool "$@"\n}\n${body}`
        const printed = execFileSync(
          'bash',
          ['--norc', '-c', `tool() { printf '%s|' tool "$@"; echo; }\n${text}`],
          {
            env: { PATH: process.env['PATH'], ...Object.fromEntries(SERVICE.environment) },
            encoding: 'utf8',
          },
        )
        const found = listCommands({ ...SERVICE, command: ['/bin/bash', '-ec', text] })
        expect(found.map((each) => `${each.join('|')}|\n`).join('')).toBe(printed)
      }),
      { seed: pickSeed(), numRuns: listSeeds(60).length },
    )
  },
)

it('stops a script that calls itself or multiplies', () => {
  const list = (script: string) => () => listCommands({ ...SERVICE, command: ['sh', '-c', script] })
  expect(list('f() { f; f; f; }; f')).toThrow('steps')
  expect(list('v=x; for i in 1 2 3 4 5 6 7 8 9; do v=$v$v$v$v$v; done')).toThrow('characters')
})
