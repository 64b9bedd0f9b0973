import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')

// With such a rule on any page, Chromium styles all rows of a table again whenever one is added or removed.
it('has no selector for two neighbours that any rows could be', () => {
  const files = fs.globSync('renderer/**/*.css', { cwd: root })
  const slowLines = files.flatMap((file) =>
    fs
      .readFileSync(path.join(root, file), 'utf8')
      .split('\n')
      .filter((line) => /(^| )(\*|div) [+~] (\*|div)\W*[{,]$/.test(line))
      .map((line) => `${file}: ${line}`),
  )
  expect(files.length).toBeGreaterThan(0)
  expect(slowLines).toEqual([])
})
