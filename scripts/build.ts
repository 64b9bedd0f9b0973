/**
 * Builds the app into `dist/`: the UI, the back end, the preload script and the types of the library.
 * With `--back-end`, it builds only what the command and the cluster need.
 */
import fs from 'node:fs'
import path from 'node:path'
import { build, type PluginOption } from 'vite'
import { preloadEntry } from './entries.ts'
import { listBundledPackages, writeSbom } from './packaging/sbom.ts'
import { pruneTypes } from './prune-types.ts'
import { root, runCommand } from './steps.ts'

if (process.argv.includes('--back-end')) for (const name of ['main', 'command']) await bundle(name)
else await buildAll()

function bundle(name: string, plugins: PluginOption[] = []): Promise<unknown> {
  return build({ configFile: `vite.${name}.config.ts`, logLevel: 'warn', plugins })
}

async function buildAll(): Promise<void> {
  const typesFolder = path.join(root, 'dist', 'types')
  fs.rmSync(typesFolder, { recursive: true, force: true })
  const typesBuild = runCommand(['tsc', '-p', 'broker/tsconfig.library.json'])
  for (const name of ['renderer', 'main', 'command']) await bundle(name, [listBundledPackages(name)])
  writeSbom()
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
