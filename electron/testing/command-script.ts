import path from 'node:path'

const root = path.resolve(import.meta.dirname, '../..')

/** Returns the entry point of a command. `npm test` uses the bundle, which starts several times faster than the sources. */
export function commandScript(name: 'cluster' | 'headless' | 'loupe'): string {
  return path.join(
    root,
    process.env['LOUPE_BUNDLED_WORKERS'] === '1' ? `dist/main/${name}.js` : `electron/${name}.ts`,
  )
}
