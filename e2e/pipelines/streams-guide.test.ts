import fs from 'node:fs'
import { expect, it } from 'vitest'
import { REQUIRES_BUILD, runTypeScriptProgram } from '../install/typescript-project.ts'

function readExamples(page: string): string[] {
  const text = fs.readFileSync(new URL(`../../docs/${page}`, import.meta.url), 'utf8')
  return [...text.matchAll(/```ts\n([^]*?)```/g)].map(([, code = '']) => code)
}

it('compiles and runs the examples of the streams guide and its reference', REQUIRES_BUILD, () => {
  const guide = readExamples('guides/streams.md')
  // The guide's last example stops the cluster, which the reference still needs.
  const program = guide.toSpliced(-1, 0, ...readExamples('reference/streams.md')).join('\n')
  expect(runTypeScriptProgram(program)).toEqual({
    status: 0,
    stdout: expect.stringMatching(/^SE \d+ 500\n0\n$/),
    stderr: '',
  })
})
