/**
 * Builds the UI to `dist/renderer`. Paths are relative, so that the same files work in Electron and over HTTP. The UI
 * imports only the Monaco modules that it needs (see `ui/code-editor`), so the bundle excludes about eighty unused
 * languages.
 */
import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { deferSchemas, treeshake } from './vite.main.config.ts'

/** The workbench runs only after the back end has answered (`app/app.tsx`). Its files can be read and compiled meanwhile. */
const preloadWorkbench: Plugin = {
  name: 'preload-workbench',
  apply: 'build',
  transformIndexHtml(html, { bundle = {} }) {
    const chunk = Object.values(bundle).find((each) => each.type === 'chunk' && each.name === 'workbench')
    if (chunk?.type !== 'chunk') return this.error('The bundle has no chunk named "workbench".')
    return [chunk.fileName, ...chunk.imports]
      .filter((file) => !html.includes(file))
      .map((file) => ({
        tag: 'link',
        attrs: { rel: 'modulepreload', crossorigin: true, href: `./${file}` },
        injectTo: 'head',
      }))
  },
}

/** Some libraries of the UI test for an export by calling it, so only the bundler's warning shows a name that `z` lacks. */
const deferPageSchemas: Plugin = {
  ...deferSchemas,
  apply: 'build',
  renderChunk: () => null,
  onLog(_level, { code, message }) {
    if (code === 'IMPORT_IS_UNDEFINED' && message.includes('deferred-zod')) this.error(message)
  },
}

export default defineConfig({
  root: fileURLToPath(new URL('./renderer', import.meta.url)),
  base: './',
  cacheDir: '../node_modules/.vite-renderer',
  plugins: [react(), preloadWorkbench, deferPageSchemas],
  worker: { format: 'es' },
  // Monaco and Recharts are loaded by dynamic imports. The modules that import them are listed here, so that Vite
  // pre-bundles both libraries at startup instead of on first use.
  optimizeDeps: {
    entries: ['index.html', 'ui/code-editor/monaco.ts', 'ui/charts/time-series-plot.tsx'],
  },
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    license: { fileName: 'THIRD-PARTY-LICENSES.md' },
    // Electron 46 has a newer Chromium than this, and `loupe app --headless` runs in any current browser.
    target: ['chrome146', 'firefox147', 'safari27.3'],
    rolldownOptions: { treeshake },
    chunkSizeWarningLimit: 4_500,
  },
})
