/**
 * Writes `dist/sbom.cdx.json`, the list of all packages that Loupe ships (CycloneDX). The bundled ones are development dependencies,
 * so a scanner would not find them in `package.json` (ADR 23).
 */
import fs from 'node:fs'
import path from 'node:path'
import sbom from 'rollup-plugin-sbom'
import type { PluginOption } from 'vite'
import { z } from 'zod'
import { root } from '../steps.ts'
import { listInstalledPaths } from './command-folder.ts'

const PART_SUFFIX = '.cdx'
const Bom = z.looseObject({ components: z.array(z.looseObject({ purl: z.string() })) })
const Manifest = z.object({ name: z.string(), version: z.string(), license: z.string() })

/** Lists the packages in the chunks of one build, in a file beside them. */
export function listBundledPackages(name: string): PluginOption {
  const outFilename = name + PART_SUFFIX
  return [
    sbom({ specVersion: '1.6', outDir: '.', outFilename, includeWellKnown: false, saveTimestamp: false }),
    // The plugin looks for Rollup, which Vite no longer uses.
    {
      name: 'without-rollup',
      onLog: (_, { message }) => !message.includes('auto-registration of tool "rollup"'),
    },
  ]
}

/** Joins the lists of the builds, and adds Electron and the packages that are not bundled. */
export function writeSbom(): void {
  const files = fs.globSync(`dist/*/*${PART_SUFFIX}.json`, { cwd: root })
  const parts = files.map((file) => Bom.parse(readJson(file)))
  const folders = [...listInstalledPaths(), 'node_modules/electron'].filter((name) =>
    name.startsWith('node_modules/'),
  )
  const unbundled = folders.map((folder) => {
    const { name, version, license } = Manifest.parse(readJson(`${folder}/package.json`))
    return { ...toComponent(name, version), licenses: [{ expression: license }] }
  })
  const all = [...listEmbeddedPackages(), ...parts.flatMap(({ components }) => components), ...unbundled]
  const components = [...new Map(all.map((component) => [component.purl, component])).values()]
  // Each part knows only some of the edges between the packages.
  const bom = { ...parts[0], components, dependencies: undefined }
  fs.writeFileSync(path.join(root, 'dist/sbom.cdx.json'), JSON.stringify(bom))
  for (const file of files) fs.rmSync(path.join(root, file))
}

/** Some packages contain copies of other libraries, which the bundler does not see as packages. */
function listEmbeddedPackages() {
  // Monaco names its copies as dependencies with exact versions.
  const { dependencies } = z
    .object({ dependencies: z.record(z.string(), z.string()) })
    .parse(readJson('node_modules/monaco-editor/package.json'))
  // A package that was bundled with pnpm keeps the paths of its libraries, such as `.pnpm/@scope+name@1.2.3`.
  const copies = fs
    .globSync('dist/**/*.{js,cjs,map}', { cwd: root })
    .flatMap((file) => [
      ...fs
        .readFileSync(path.join(root, file), 'utf8')
        .matchAll(/node_modules\/\.pnpm\/(@?[\w.+-]{1,214})@(\d[\da-z.-]*)/g),
    ])
  return [
    ...Object.entries(dependencies).map(([name, version]) => toComponent(name, version)),
    ...copies.map(([, name = '', version = '']) => toComponent(name.replace('+', '/'), version)),
  ]
}

function toComponent(name: string, version: string) {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`
  return { type: 'library', name, version, purl, 'bom-ref': purl }
}

function readJson(file: string): unknown {
  return JSON.parse(fs.readFileSync(path.join(root, file), 'utf8'))
}
