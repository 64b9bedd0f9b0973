import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import packageJson from '../../package.json' with { type: 'json' }

const read = (name: string) => fs.readFileSync(path.join(import.meta.dirname, '../../dist', name), 'utf8')

it('lists each package that the bundler or package.json names, and no tool of the build', () => {
  const licences = [
    'renderer/THIRD-PARTY-LICENSES',
    'main/THIRD-PARTY-LICENSES',
    'main/THIRD-PARTY-LICENSES-COMMAND',
  ]
  const bundled = licences.flatMap((name) =>
    [...read(`${name}.md`).matchAll(/^## (\S+) - (\d\S*)/gm)].map(
      ([, name, version]) => `${name}@${version}`,
    ),
  )
  const installed = Object.entries(packageJson.dependencies).map((entry) => entry.join('@'))
  const listed = JSON.parse(read('sbom.cdx.json')).components.map(({ purl }: { purl: string }) =>
    decodeURIComponent(purl.replace('pkg:npm/', '').split(/[?#]/)[0] ?? ''),
  )
  expect(bundled.length).toBeGreaterThan(100)
  expect([...bundled, ...installed].filter((name) => !listed.includes(name))).toEqual([])
  expect(listed.filter((name: string) => /^(vitest|typescript|playwright)@/.test(name))).toEqual([])
})
