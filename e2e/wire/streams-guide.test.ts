import fs from 'node:fs'
import { expect, it } from 'vitest'
import { REQUIRES_BUILD, runTypeScriptProgram } from './typescript-project.ts'

it('compiles and runs the examples of the streams guide', REQUIRES_BUILD, () => {
  const guide = fs.readFileSync(new URL('../../docs/guides/streams.md', import.meta.url), 'utf8')
  const program = [...guide.matchAll(/```ts\n([^]*?)```/g)].map(([, code]) => code).join('\n')
  expect(runTypeScriptProgram(program)).toEqual({
    status: 0,
    stdout: expect.stringMatching(/^SE \d+ 500\n0\n$/),
    stderr: '',
  })
})
