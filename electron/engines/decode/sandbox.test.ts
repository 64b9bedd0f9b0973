import { expect, it } from 'vitest'
import { compileInSandbox } from './sandbox.ts'

it('runs code that only mentions the word import', () => {
  const code = `() => { // import x
    return [{ import: 'import("a")' }.import, /import/.source, String.raw\`import\`].join() }`
  expect(compileInSandbox(code, 'decoder')()).toBe('import("a"),import,import')
})

it.each([
  "import('a')",
  "() => () => import /* */ ('a')",
  '`${import("a")}`',
  "1 /import('a')/ 2",
  "[...import('a')]",
])('refuses %s', (code) =>
  expect(() => compileInSandbox(`() => ${code}`, 'decoder')).toThrow('A decoder cannot use import.'),
)
