import type { Disk } from '../base/runtime/disk.ts'

/** Returns a view of `disk` that keeps the letter case of names but ignores it in paths, as on macOS and Windows. */
export function ignoreCase(disk: Disk): Disk {
  const resolve = (path: string) =>
    path.split('/').reduce((parent, name) => {
      const entries = disk.exists(parent) ? disk.list(parent) : []
      const entry = entries.find((candidate) => candidate.name.toLowerCase() === name.toLowerCase())
      return `${parent}/${entry?.name ?? name}`
    })
  return {
    open: (path, options) => disk.open(resolve(path), options),
    readFile: (path) => disk.readFile(resolve(path)),
    replaceFile: (path, content) => disk.replaceFile(resolve(path), content),
    writeFile: (path, content) => disk.writeFile(resolve(path), content),
    exists: (path) => disk.exists(resolve(path)),
    list: (path) => disk.list(resolve(path)),
    makeDirectory: (path) => disk.makeDirectory(resolve(path)),
    rename: (from, to) => disk.rename(resolve(from), resolve(to)),
    removeFile: (path) => disk.removeFile(resolve(path)),
    removeTree: (path) => disk.removeTree(resolve(path)),
    join: (...parts) => disk.join(...parts),
    space: (path) => disk.space(resolve(path)),
  }
}
