/**
 * Loupe is built for Node 26 and Electron 46. Some machines can test it only in Electron 33, and Wine starts only Node 22.
 * These functions change a copy of the build, so that it runs there. Nothing of this folder is shipped (ADR 23).
 */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { build } from 'vite'
import { MIN_ELECTRON_MAJOR } from '../../electron/launcher/electron-runtime.ts'

const ROOT = path.resolve(import.meta.dirname, '../..')

export const POLYFILL_FILE = 'old-runtime.js'
const USING_DECLARATION = /\busing [\w$]+ ?=/

/** True if ELECTRON_OVERRIDE_DIST_PATH names an Electron that cannot run the build as it is. */
export function hasOldElectron(): boolean {
  const folder = process.env['ELECTRON_OVERRIDE_DIST_PATH']
  if (!folder || !fs.existsSync(path.join(folder, 'version'))) return false
  return Number.parseInt(fs.readFileSync(path.join(folder, 'version'), 'utf8'), 10) < MIN_ELECTRON_MAJOR
}

/** Returns the folder of the app for the Electron of the tests: this checkout, or an adapted copy of its build. */
export async function prepareElectronApp(): Promise<string> {
  if (!hasOldElectron()) return ROOT
  const stamp = fs.readFileSync(path.join(ROOT, 'dist/.loupe-build'))
  const parent = path.join(ROOT, '.loupe/old-runtime')
  const folder = path.join(parent, createHash('sha256').update(stamp).digest('hex').slice(0, 16))
  if (fs.existsSync(folder)) return folder
  for (const earlier of fs.globSync('?'.repeat(16), { cwd: parent }))
    fs.rmSync(path.join(parent, earlier), { recursive: true, force: true })
  const draft = `${folder}.${process.pid}`
  for (const name of ['dist', 'package.json', 'CHANGELOG.md', 'resources/icons'])
    fs.cpSync(path.join(ROOT, name), path.join(draft, name), {
      recursive: true,
      filter: (file) => !file.endsWith('.map'),
    })
  await adaptBuild(draft)
  // Another test process can have finished first.
  if (fs.existsSync(folder)) fs.rmSync(draft, { recursive: true })
  else fs.renameSync(draft, folder)
  return folder
}

/** Changes the `dist` of an app in place: each module loads the polyfills first, and has no `using`. */
export async function adaptBuild(appFolder: string): Promise<void> {
  for (const [part, polyfills] of [
    ['dist/main', 'back-end.ts'],
    ['dist/renderer/assets', 'language.ts'],
  ] as const) {
    const folder = path.join(appFolder, part)
    const files = fs.globSync('*.{js,cjs}', { cwd: folder }).map((name) => path.join(folder, name))
    await lowerSyntax(files)
    // Only an ES module loads the files of CommonJS.
    for (const file of files.filter((name) => name.endsWith('.js')))
      fs.writeFileSync(
        file,
        fs.readFileSync(file, 'utf8').replace(/^(#!.*\n)?/, `$&import './${POLYFILL_FILE}';`),
      )
    const code = await compile(path.join(import.meta.dirname, polyfills), (id) => id.startsWith('node:'))
    fs.writeFileSync(path.join(folder, POLYFILL_FILE), code)
  }
}

/** Rewrites the files that have a `using` declaration. */
export async function lowerSyntax(files: readonly string[]): Promise<void> {
  for (const file of files.filter((name) => USING_DECLARATION.test(fs.readFileSync(name, 'utf8'))))
    fs.writeFileSync(file, await compile(file, (id) => id !== file && !id.includes('oxc-project')))
}

async function compile(file: string, external: (id: string) => boolean): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true, target: 'webworker' },
    build: {
      ssr: file,
      write: false,
      target: 'node20',
      minify: false,
      rolldownOptions: {
        external,
        makeAbsoluteExternalsRelative: false,
        output: { format: file.endsWith('.cjs') ? 'cjs' : 'es', dynamicImportInCjs: false },
      },
    },
  })
  if (!('output' in result)) throw new TypeError(`${file} has not given one bundle.`)
  return result.output[0].code
}
