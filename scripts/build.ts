/**
 * Builds the app into `dist/`: the UI, the back end, the preload script and the types of the library.
 * With `--back-end`, it builds only what the command and the cluster need.
 */
import fs from 'node:fs'
import path from 'node:path'
import { build } from 'vite'
import { preloadEntry } from './entries.ts'
import { pruneTypes } from './prune-types.ts'
import { root, runCommand } from './steps.ts'

if (process.argv.includes('--back-end')) await buildBackEnd()
else await buildAll()

async function buildBackEnd(): Promise<void> {
  await build({ configFile: 'vite.main.config.ts', logLevel: 'warn' })
  await build({ configFile: 'vite.command.config.ts', logLevel: 'warn' })
}

async function buildAll(): Promise<void> {
  const typesFolder = path.join(root, 'dist', 'types')
  fs.rmSync(typesFolder, { recursive: true, force: true })
  const typesBuild = runCommand(['tsc', '-p', 'broker/tsconfig.library.json'])
  await build({ configFile: 'vite.renderer.config.ts', logLevel: 'warn' })
  await buildBackEnd()
  await build({
    configFile: false,
    logLevel: 'warn',
    build: {
      outDir: 'dist/preload',
      emptyOutDir: true,
      minify: false,
      lib: { entry: preloadEntry, formats: ['cjs'], fileName: () => 'preload.cjs' },
      rolldownOptions: { external: ['electron'] },
    },
  })
  if (await typesBuild) pruneTypes(typesFolder, ['package-types', 'streams-library'])
  else process.exitCode = 1
}
