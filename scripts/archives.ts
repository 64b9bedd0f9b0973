/** `npm run archives -- [PLATFORM… | all]`: writes the archive, the wheel and the jars to `out/archives`. */
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { OWN_PLATFORM, PLATFORMS } from './packaging/platforms.ts'
import { writeArchives, writeJunitJar } from './packaging/write-archives.ts'
import { root } from './steps.ts'

const { values, positionals } = parseArgs({
  options: { to: { type: 'string', default: 'out/archives' } },
  allowPositionals: true,
})
const names = positionals.length === 0 ? [OWN_PLATFORM] : positionals
const unknownName = names.find((name) => name !== 'all' && !PLATFORMS.some((each) => each.name === name))
if (unknownName !== undefined) {
  process.stderr.write(
    `loupe: There is no archive for ${unknownName}, only for ${PLATFORMS.map(({ name }) => name).join(', ')}.\n`,
  )
  process.exit(2)
}
const folder = path.resolve(root, values.to)
fs.mkdirSync(folder, { recursive: true })
for (const platform of PLATFORMS)
  if (names.includes('all') || names.includes(platform.name)) writeArchives(platform, folder)
if (!writeJunitJar(folder)) process.stdout.write('SKIPPED loupe-junit: mvn is not on the PATH\n')
for (const name of fs.readdirSync(folder))
  process.stdout.write(`${name}  ${(fs.statSync(path.join(folder, name)).size / 1e6).toFixed(1)} MB\n`)
