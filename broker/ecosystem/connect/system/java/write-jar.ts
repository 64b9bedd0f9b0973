import { zipSync } from 'fflate'

/** Returns a zip archive of a few small files. The same files always give the same bytes. */
export function writeJar(files: Readonly<Record<string, string | Buffer>>): Buffer {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)])
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 0, mtime: new Date(1980, 0, 2) }))
}
