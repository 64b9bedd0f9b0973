import { expect, it } from 'vitest'
import { suggestYaml } from './suggest-yaml.ts'

const entry = (label: string, isField: boolean) => [{ label, detail: '', isField }]
const COMPLETIONS = {
  '': entry('kind', true),
  '/kind': entry('A', false),
  'A/spec/acls': entry('host', true),
  'A/spec/acls/operations': entry('Read', false),
}

it.each([
  ['ki|', ['kind: ']],
  ['kind: |', ['A']],
  ['kind: B\n---\nspec:\n  acls:\n  - resource:\n      type: x\n\n    ho|\nkind: A', ['host: ']],
  ['kind: A\nspec:\n  acls:\n    - h|o: x', ['host']],
  ['kind: A\nspec:\n  acls:\n    - operations: [Write, R|]', ['Read']],
  ['kind: A\nspec:\n  acls:\n    - operations:\n      - |', ['Read']],
  ['spec:\n  acls:\n    - |\n---\nkind: A', []],
])('completes %j', (text, expected) => {
  const above = text.slice(0, text.indexOf('|')).split('\n')
  const suggestions = suggestYaml(COMPLETIONS, above.at(-1)?.length ?? 0, {
    lines: text.replace('|', '').split('\n'),
    lineIndex: above.length - 1,
  })
  expect(suggestions?.items.map(({ insertText }) => insertText)).toEqual(expected)
})
