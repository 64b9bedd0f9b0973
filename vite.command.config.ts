/**
 * Builds the commands that are clients of the contract, such as `loupe topics`, beside the rest of the back end. Scripts
 * call them many times, so their start counts (ADR 34):
 *
 * - What the frequent commands need is one file, which `electron/platform/code-cache.ts` loads.
 * - The format is CommonJS, because only then can that cache keep the functions that a run has compiled.
 */
import fs from 'node:fs'
import path from 'node:path'
import { defineConfig, type Plugin } from 'vite'
import mainConfig from './vite.main.config.ts'

const { build } = mainConfig
const { output, ...rolldownOptions } = build?.rolldownOptions ?? {}

const LICENSE_FILE = 'THIRD-PARTY-LICENSES-COMMAND.md'

/** Most libraries are also in the main build, whose file has their licences already. The package has a size limit. */
const omitRepeatedLicenses: Plugin = {
  name: 'omit-repeated-licenses',
  writeBundle({ dir = '' }) {
    const readSections = (name: string) =>
      fs.readFileSync(path.join(dir, name), 'utf8').split(/^(?=## \S+ - \d)/m)
    const known = new Set(readSections('THIRD-PARTY-LICENSES.md').map((section) => section.trim()))
    const own = readSections(LICENSE_FILE).filter(
      (section, index) => index === 0 || !known.has(section.trim()),
    )
    fs.writeFileSync(path.join(dir, LICENSE_FILE), own.join(''))
  },
}

export default defineConfig({
  ...mainConfig,
  plugins: [mainConfig.plugins, omitRepeatedLicenses],
  build: {
    ...build,
    emptyOutDir: false,
    license: { fileName: LICENSE_FILE },
    rolldownOptions: {
      ...rolldownOptions,
      input: 'electron/command.ts',
      preserveEntrySignatures: 'allow-extension',
      // The entry imports some modules that the commands import only when they need them.
      checks: { ineffectiveDynamicImport: false, ineffectiveChunkOptimization: false },
      output: {
        ...(Array.isArray(output) ? {} : output),
        format: 'cjs',
        // These files repeat much of the back end, and the package has a size limit. Functions keep their names, for stack traces.
        minify: {
          compress: false,
          mangle: { toplevel: true, keepNames: true },
          codegen: { removeWhitespace: true, asciiOnly: true },
        },
        dynamicImportInCjs: false,
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [{ name: 'command', tags: ['$initial'] }],
        },
        entryFileNames: 'command.cjs',
        chunkFileNames: '[name]-[hash].cjs',
      },
    },
  },
})
