import { join } from 'node:path'
import { generateConfigs } from './generators/generate-configs.ts'
import { generateConnectSettings } from './generators/generate-connect-settings.ts'
import { findStaleFiles, writeFiles } from './generators/generate-files.ts'
import { generatePerformance } from './generators/generate-performance.ts'
import { generateProtocol } from './generators/generate-protocol.ts'
import { generateProtocolReference } from './generators/generate-protocol-reference.ts'
import { generateStreamingFunctions } from './generators/generate-streaming-functions.ts'

/**
 * Runs every generator. `node scripts/generate.ts` writes the files. With `--check`, it only lists the files that are
 * out of date, and exits with code 1 if there are any.
 */

const generators = [
  generateProtocol,
  generateConfigs,
  generateConnectSettings,
  generateProtocolReference,
  generateStreamingFunctions,
  generatePerformance,
]

const root = join(import.meta.dirname, '..')
const isCheck = process.argv.includes('--check')
const changedPaths: string[] = []
for (const generate of generators) {
  const output = await generate(root)
  changedPaths.push(...(isCheck ? findStaleFiles(root, output) : writeFiles(root, output)))
}

for (const path of changedPaths) process.stdout.write(`${isCheck ? 'out of date' : 'written'}: ${path}\n`)
if (isCheck && changedPaths.length > 0) {
  process.stdout.write('Run `npm run generate` and commit the result.\n')
  process.exitCode = 1
}
