/** The disk of one machine. `MemoryDisk` stores the files and decides what survives a power failure. */
import { type Disk, DiskError, type DiskFile } from '../../../base/runtime/disk.ts'
import { MemoryDisk } from '../../memory-disk.ts'
import type { SimulatedProcess } from './simulated-process.ts'

/** A change of the disk. `entry` creates, renames or deletes a file. */
export type DiskChange = 'write' | 'sync' | 'entry'

/** Runs before each change. It can throw a `DiskError` or kill the process; a write then stores only some bytes. */
export type DiskFault = (change: DiskChange, path: string) => void

/** Adds time and faults to a `MemoryDisk`. */
export class SimulatedDisk {
  files = new MemoryDisk()
  readonly faults = new Set<DiskFault>()
  /** The factor by which syncs are slower than on a healthy disk. */
  slowdown = 1
  /** A byte that is read with its lowest bit flipped. */
  flippedBit: { readonly path: string; readonly position: number } | null = null

  /** Returns the disk as one process uses it. After its death, the process cannot change anything. */
  viewOf(owner: SimulatedProcess): Disk {
    const { files } = this
    files.openFiles.clear() // those of the process before
    const change = <Result>(kind: DiskChange, path: string, apply: () => Result): Result => {
      this.#applyFaults(owner, kind, path)
      return apply()
    }
    return {
      open: (path, options) => {
        if (options.create && !files.exists(path)) this.#applyFaults(owner, 'entry', path)
        return this.#fileOf(owner, files.open(path, options))
      },
      replaceFile: (path, content) => change('write', path, () => files.replaceFile(path, content)),
      writeFile: async (path, content) => {
        await this.#wait(owner)
        await change('write', path, () => files.writeFile(path, content))
      },
      makeDirectory: (path) => change('entry', path, () => files.makeDirectory(path)),
      rename: (from, to) => change('entry', from, () => files.rename(from, to)),
      removeFile: (path) => change('entry', path, () => files.removeFile(path)),
      removeTree: (path) => change('entry', path, () => files.removeTree(path)),
      readFile: (path) => files.readFile(path),
      exists: (path) => files.exists(path),
      list: (path) => files.list(path),
      join: (...parts) => parts.join('/'),
      // All directories are on one volume, so a faulty disk offers no other directory to move to.
      space: (path) => (this.faults.size > 0 ? { ...files.space(path), usableBytes: 0 } : files.space(path)),
    }
  }

  #fileOf(owner: SimulatedProcess, file: DiskFile): DiskFile {
    const { path } = file
    const syncNow = (): void => {
      this.#applyFaults(owner, 'sync', path)
      file.syncNow()
    }
    return {
      path,
      sizeBytes: () => file.sizeBytes(),
      read: (target, position) => {
        const sizeBytes = file.read(target, position)
        const index = this.flippedBit?.path === path ? this.flippedBit.position - position : -1
        if (index >= 0 && index < sizeBytes) target[index] = (target[index] ?? 0) ^ 1
        return sizeBytes
      },
      close: () => file.close(),
      syncNow,
      sync: () => this.#wait(owner).then(syncNow),
      truncate: (sizeBytes) => {
        this.#applyFaults(owner, 'entry', path)
        file.truncate(sizeBytes)
      },
      write: (chunks, position) => {
        const wasAlive = owner.isAlive
        try {
          this.#applyFaults(owner, 'write', path)
        } catch (error) {
          const bytes = Buffer.concat(chunks)
          if (wasAlive)
            file.write([bytes.subarray(0, Math.floor(owner.dice.next() * bytes.length))], position)
          throw error
        }
        file.write(chunks, position)
      },
    }
  }

  #wait(owner: SimulatedProcess): Promise<void> {
    return owner.sleep(owner.dice.spread(0.2, 3) * this.slowdown)
  }

  #applyFaults(owner: SimulatedProcess, change: DiskChange, path: string): void {
    for (const fault of this.faults) if (owner.isAlive) fault(change, path)
    if (!owner.isAlive) throw new DiskError('IO', path, 'the process is dead')
  }
}
