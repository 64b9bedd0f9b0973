/**
 * The offsets of a standalone Java worker: a `HashMap<byte[], byte[]>` in Java's serialization format. Its keys and
 * values are those of the offsets topic. A second file has what the topic already knows, so that the difference
 * survives a crash of Loupe.
 */
import fs from 'node:fs'
import path from 'node:path'
import { replaceFileSync } from '../../../../system/index.ts'

type Offsets = ReadonlyMap<string, string | null>

const hex = (text: string) => Buffer.from(text.replaceAll(' ', ''), 'hex')
const utf = (text: string) => Buffer.concat([Buffer.of(0, text.length), Buffer.from(text)])
const int = (value: number) => hex(value.toString(16).padStart(8, '0'))

/** The class, up to the value of its field `loadFactor` (Java Object Serialization Specification, 6.4). */
const MAP_START = Buffer.concat([
  hex('aced 0005 73 72'),
  utf('java.util.HashMap'),
  hex('0507dac1c31660d1 03 0002 46'),
  utf('loadFactor'),
  hex('49'),
  utf('threshold'),
  hex('78 70 3f400000'),
])
/** The threshold, and a block with the number of buckets. Java computes both anew. */
const MAP_SIZES = hex('0000000c 77 08 00000010')
const FIRST_ARRAY = Buffer.concat([hex('75 72'), utf('[B'), hex('acf317f8060854e0 02 0000 78 70')])
const NEXT_ARRAY = hex('75 71 007e0002')
const NULL_TAG = 0x70
const END_TAG = 0x78

/** Hands offsets to a worker, and takes its changes back. */
export class OffsetFile {
  readonly path: string
  readonly #knownPath: string

  constructor(folder: string) {
    this.path = path.join(folder, 'offsets')
    this.#knownPath = path.join(folder, 'offsets.known')
  }

  /** What the topic and the worker last agreed on. */
  get known(): Offsets {
    return readOffsets(this.#knownPath) ?? new Map()
  }

  /** Call it while no worker runs. */
  fill(offsets: Offsets): void {
    fs.rmSync(this.path, { force: true })
    writeOffsets(this.#knownPath, offsets)
    writeOffsets(this.path, offsets)
  }

  /** Passes on what the worker has changed. Returns false if it is just writing the file. */
  async drain(
    store: (changes: readonly (readonly [string, string | null])[]) => Promise<void>,
  ): Promise<boolean> {
    const offsets = readOffsets(this.path)
    if (offsets === null) return false
    const { known } = this
    const changes = [...offsets].filter(([key, value]) => (known.get(key) ?? null) !== value)
    if (changes.length === 0) return true
    await store(changes)
    writeOffsets(this.#knownPath, offsets)
    return true
  }
}

function writeOffsets(file: string, offsets: Offsets): void {
  const arrays = [...offsets]
    .flat()
    .flatMap((text, index) =>
      text === null
        ? [Buffer.of(NULL_TAG)]
        : [index === 0 ? FIRST_ARRAY : NEXT_ARRAY, int(Buffer.byteLength(text)), Buffer.from(text)],
    )
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  replaceFileSync(
    file,
    Buffer.concat([MAP_START, MAP_SIZES, int(offsets.size), ...arrays, Buffer.of(END_TAG)]),
  )
}

function readOffsets(file: string): Offsets | null {
  if (!fs.existsSync(file)) return new Map()
  const bytes = fs.readFileSync(file)
  const start = MAP_START.length + MAP_SIZES.length + 4
  let position = start
  const readText = () => {
    if (bytes.readUInt8(position) === NULL_TAG) {
      position += 1
      return null
    }
    const textStart = position + (position === start ? FIRST_ARRAY : NEXT_ARRAY).length + 4
    position = textStart + bytes.readUInt32BE(textStart - 4)
    return bytes.toString('utf8', textStart, position)
  }
  try {
    const offsets = new Map<string, string | null>()
    for (let count = bytes.readUInt32BE(start - 4); count > 0; count -= 1)
      offsets.set(readText() ?? '', readText())
    return bytes[position] === END_TAG ? offsets : null
  } catch {
    return null // the file ends early
  }
}
