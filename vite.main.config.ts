import path from 'node:path'
import { defineConfig, minifySync, type Plugin } from 'vite'
import { entries, externalPackages } from './scripts/entries.ts'

/** The folders that are imported through entry points. */
const LAYER_FOLDERS = ['broker', 'electron/engines'].map((name) =>
  path.join(import.meta.dirname, name, path.sep),
)

/** Imports have no side effects (STYLE.md). Without this, one name from an entry point would load the modules of all names. */
export const treeshake = {
  moduleSideEffects: (id: string) =>
    LAYER_FOLDERS.some((folder) => path.normalize(id).startsWith(folder)) || id.includes('jsonc-parser')
      ? false
      : undefined,
}

/** What a command needs of local clusters. The bundler would put it into one chunk with the code that starts them. */
const CLUSTER_BASICS =
  /broker.(server.cluster.(control-messages|node-(handle|host|security))|system.http.port-relay|launch.(container-access|deployment|labs|timer-profiles))[.]ts$/

/** The package decodes its WebAssembly one character at a time, which delays the start of every thread by 15 ms. */
const decodeWasmNatively: Plugin = {
  name: 'decode-wasm-natively',
  transform: {
    filter: { id: /wasm-utils.dist.bundled[.]js$/ },
    handler(code) {
      const decoding = /Uint8Array[.]from\(globalThis[.]atob\(('[^']*')\).*/
      if (!decoding.test(code)) this.error('The package has changed, so this plugin may not be needed.')
      return { code: code.replace(decoding, "Buffer.from($1, 'base64');"), map: null }
    },
  },
}

/** mysql2 brings 200 kB of Amazon's certificates for a named `ssl` profile. Loupe always passes an object, and the package has a size limit. */
const omitMysqlProfiles: Plugin = {
  name: 'omit-mysql-profiles',
  load: { filter: { id: /mysql2.lib.constants.ssl_profiles[.]js$/ }, handler: () => 'module.exports = {}' },
}

/** The package has a size limit, and nobody reads the lines of a library in a stack trace. Its functions keep their names. */
const compactLibraries: Plugin = {
  name: 'compact-libraries',
  generateBundle({ format }, bundle) {
    for (const chunk of format === 'es' ? Object.values(bundle) : []) {
      if (chunk.type !== 'chunk' || chunk.moduleIds.length === 0) continue
      if (!chunk.moduleIds.every((id) => id.includes('node_modules'))) continue
      const codegen = { removeWhitespace: true, asciiOnly: true }
      chunk.code = minifySync(chunk.fileName, chunk.code, {
        module: true,
        compress: false,
        mangle: false,
        codegen,
      }).code
    }
  },
}

const DEFERRED_ZOD = path.join(import.meta.dirname, 'electron', 'platform', 'deferred-zod')

/** Building the thousands of schemas that the modules declare would cost each thread time and memory (ADR 34). */
export const deferSchemas: Plugin = {
  name: 'defer-schemas',
  enforce: 'pre',
  // A name that `deferred-zod/z.ts` lacks would otherwise fail only when it is used.
  renderChunk(code, { fileName }) {
    if (/\(void 0\)\(/.test(code)) this.error(`${fileName} calls a function that its module does not export.`)
  },
  resolveId(id, importer = '') {
    const isOwnCode = !importer.includes('node_modules') && !path.normalize(importer).startsWith(DEFERRED_ZOD)
    return id === 'zod' && isOwnCode ? path.join(DEFERRED_ZOD, 'index.ts') : null
  },
}

/** These entries decide how long the app and a cluster take to start. */
const UNSHARED_ENTRIES: readonly string[] = ['main', 'broker-worker']

/**
 * Code that entries share is split into many small chunks, and Node needs about a millisecond to find and link each.
 * An entry whose id has this query gets its own copy of each of Loupe's modules, and so loads few files.
 */
const UNSHARED_QUERY = /[?]unshared=.*$/

const unshareModules: Plugin = {
  name: 'unshare-modules',
  enforce: 'pre',
  async resolveId(id, importer, options) {
    const query = UNSHARED_QUERY.exec(importer ?? '')?.[0]
    if (query === undefined) return null
    const resolved = await this.resolve(id, importer?.replace(query, ''), options)
    const isOwnCode = resolved?.id.endsWith('.ts') === true && !resolved.id.includes('node_modules')
    return isOwnCode ? { ...resolved, id: resolved.id + query } : resolved
  },
}

const input = Object.fromEntries(
  Object.entries(entries).map(([name, file]) => [
    name,
    UNSHARED_ENTRIES.includes(name) ? `${path.join(import.meta.dirname, file)}?unshared=${name}` : file,
  ]),
)

/** Builds the back end to `dist/main` as ES modules. Native packages are not bundled. */
export default defineConfig({
  plugins: [unshareModules, deferSchemas, decodeWasmNatively, omitMysqlProfiles, compactLibraries],
  resolve: {
    alias: [{ find: /^@platformatic\/wasm-utils$/, replacement: '@platformatic/wasm-utils/bundled' }],
  },
  ssr: { noExternal: true, external: [...externalPackages] },
  build: {
    ssr: true,
    outDir: 'dist/main',
    emptyOutDir: true,
    license: { fileName: 'THIRD-PARTY-LICENSES.md' },
    target: 'node26',
    minify: false,
    sourcemap: true,
    rolldownOptions: {
      input,
      external: [...externalPackages],
      // The `index.ts` files that threads load as entries keep a few chunks from being merged.
      checks: { ineffectiveChunkOptimization: false },
      // A comment with the file of each module would add 300 kB.
      experimental: { attachDebugInfo: 'none' },
      treeshake,
      output: {
        // Every thread keeps the text of its modules, and one character beyond Latin-1 doubles the size of a file's text.
        // Names and line breaks stay, for stack traces.
        minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
        comments: false,
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [{ name: 'cluster-basics', test: CLUSTER_BASICS }],
        },
        format: 'es',
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].js',
      },
    },
  },
})
