import { defineConfig } from 'vite'
import { entries, externalPackages } from './scripts/entries.ts'

/** Builds the back end to `dist/main` as ES modules. Native packages are not bundled. */
export default defineConfig({
  resolve: {
    alias: [{ find: /^@platformatic\/wasm-utils$/, replacement: '@platformatic/wasm-utils/bundled' }],
  },
  ssr: { noExternal: true, external: [...externalPackages] },
  build: {
    ssr: true,
    outDir: 'dist/main',
    emptyOutDir: true,
    license: { fileName: 'THIRD-PARTY-LICENSES.md' },
    target: 'node20',
    minify: false,
    sourcemap: true,
    rolldownOptions: {
      input: { ...entries },
      external: [...externalPackages],
      output: { format: 'es', entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
    },
  },
})
