/** Unpacks the jars of a plugin, and finds its classes without running them. */
import { createWriteStream } from 'node:fs'
import fs from 'node:fs/promises'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'
import yauzl from 'yauzl'
import { describeError, MIB } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { type JavaClass } from './java-folder.ts'
import { writeJar } from './write-jar.ts'

const MAX_JARS = 1_000
const MAX_UNPACKED_BYTES = 2_048 * MIB
const MAX_CLASS_BYTES = 8 * MIB
const MAX_CLASS_DEPTH = 12
const BASE_TYPES = new Map<string, JavaClass['type']>([
  ['org/apache/kafka/connect/source/SourceConnector', 'source'],
  ['org/apache/kafka/connect/sink/SinkConnector', 'sink'],
  ['org/apache/kafka/connect/storage/Converter', 'converter'],
  ['org/apache/kafka/connect/transforms/Transformation', 'transformation'],
  ['org/apache/kafka/connect/transforms/predicates/Predicate', 'predicate'],
])
/** Reading every class of a large plugin would take many seconds. */
const LIKELY_PLUGIN =
  /(Connector\w{0,255}|Converter|Source|Sink|\$Key|\$Value)$|(kafka|connect).{0,1000}transform|\/smt\//
const MAX_FULLY_READ_ENTRIES = 500
/** The size of each kind of constant, by its tag (JVM specification, 4.4). */
const CONSTANT_BYTES = [0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2]
const PUBLIC_FLAG = 0x1
const ABSTRACT_FLAG = 0x400

/** Copies the jars of a jar, zip or folder into one folder. @throws ConnectError. */
export async function collectJars(
  source: string,
  { folder, signal }: { folder: string; signal: AbortSignal | undefined },
): Promise<void> {
  const stats = await fs.stat(source).catch((cause: unknown) => {
    throw new ConnectError(
      `${source} is neither a file nor a folder, nor Maven coordinates like GROUP:ARTIFACT:VERSION.`,
      { cause },
    )
  })
  let jarCount = 0
  let totalBytes = 0
  const isJar = (name: string) => /\.jar$/i.test(name) && !path.basename(name).startsWith('._')
  const admit = (name: string, sizeBytes: number) => {
    signal?.throwIfAborted()
    jarCount += 1
    totalBytes += sizeBytes
    if (jarCount > MAX_JARS || totalBytes > MAX_UNPACKED_BYTES)
      throw new ConnectError(
        `A plugin can have at most ${MAX_JARS} jars and ${MAX_UNPACKED_BYTES / MIB} MiB.`,
      )
    return path.join(folder, path.basename(name))
  }
  if (stats.isDirectory()) {
    for (const name of (await fs.readdir(source, { recursive: true })).filter(isJar)) {
      const file = path.join(source, name)
      await fs.copyFile(file, admit(name, (await fs.stat(file)).size))
    }
  } else if (isJar(source)) await fs.copyFile(source, admit(source, stats.size))
  else {
    const { zip, entries } = await openArchive(source)
    try {
      for (const entry of entries.filter(({ fileName }) => isJar(fileName))) {
        const file = admit(entry.fileName, entry.uncompressedSize)
        await pipeline(await zip.openReadStreamPromise(entry), createWriteStream(file))
      }
    } finally {
      zip.close()
    }
  }
  if (jarCount === 0) throw new ConnectError(`${path.basename(source)} contains no jar.`)
}

/**
 * Also returns a jar that declares the classes of a plugin from before KIP-898. Without it, Java would have to scan all
 * classes at each start. @throws ConnectError.
 */
export async function findPluginClasses(jars: readonly string[]) {
  const zips: yauzl.ZipFile[] = []
  const readers = new Map<string, () => Promise<Buffer>>()
  const candidates: string[] = []
  const declared = new Map<string, JavaClass['type']>()
  const findType = async (name: string, depth: number): Promise<JavaClass['type'] | undefined> => {
    const read = readers.get(name)
    if (BASE_TYPES.has(name) || read === undefined || depth > MAX_CLASS_DEPTH) return BASE_TYPES.get(name)
    const { parents, isOnlyBase } = readClassHeader(await read())
    for (const parent of isOnlyBase && depth === 0 ? [] : parents) {
      const type = await findType(parent, depth + 1)
      if (type !== undefined) return type
    }
    return undefined
  }
  try {
    for (const jar of jars) {
      const { zip, entries } = await openArchive(jar)
      zips.push(zip)
      const isReadFully =
        entries.length <= MAX_FULLY_READ_ENTRIES &&
        (jars.length === 1 || /kafka|connect/i.test(path.basename(jar)))
      for (const entry of entries.filter(({ uncompressedSize }) => uncompressedSize <= MAX_CLASS_BYTES)) {
        const read = async () => buffer(await zip.openReadStreamPromise(entry))
        const className =
          /^(?!META-INF|org\/apache\/kafka\/connect\/(?:transforms|storage|json|tools))(.*)\.class$/.exec(
            entry.fileName,
          )?.[1]
        if (className !== undefined) readers.set(className, read)
        if (className !== undefined && (isReadFully || LIKELY_PLUGIN.test(className)))
          candidates.push(className)
        const type = BASE_TYPES.get(entry.fileName.replace('META-INF/services/', '').replaceAll('.', '/'))
        if (type === undefined) continue
        for (const name of String(await read()).match(/^[\w.$]+/gm) ?? []) declared.set(name, type)
      }
    }
    const types = new Map(declared)
    for (const name of candidates) {
      const type = await findType(name, 0).catch(() => undefined) // Java could not load a damaged class either
      if (type !== undefined) types.set(name.replaceAll('/', '.'), type)
    }
    const classes = [...types].map(([name, type]) => ({ name, type }))
    const services = [...BASE_TYPES].map(([base, type]) => [
      `META-INF/services/${base.replaceAll('/', '.')}`,
      classes.flatMap((each) => (each.type === type ? each.name : [])).join('\n'),
    ])
    return { classes, servicesJar: writeJar(Object.fromEntries(services)) }
  } finally {
    for (const zip of zips) zip.close()
  }
}

/** yauzl refuses paths that leave the archive, and entries that are larger than they declare. */
async function openArchive(file: string) {
  let zip: yauzl.ZipFile | undefined
  try {
    zip = await yauzl.openPromise(file, { autoClose: false })
    const entries: yauzl.Entry[] = []
    for await (const entry of zip.eachEntry()) entries.push(entry)
    return { zip, entries }
  } catch (cause) {
    zip?.close()
    const outsidePath = /(?:invalid relative|absolute) path: (.*)/.exec(describeError(cause))?.[1]
    const problem =
      outsidePath === undefined
        ? 'is not a complete zip or jar. Download it again, or unpack it and add its folder'
        : `has a path outside its folder: ${outsidePath}`
    throw new ConnectError(`${path.basename(file)} ${problem}.`, { cause })
  }
}

function readClassHeader(bytes: Buffer): { parents: string[]; isOnlyBase: boolean } {
  const starts = new Map<number, number>()
  let position = 10
  for (let index = 1; index < bytes.readUInt16BE(8); index += 1) {
    const tag = bytes.readUInt8(position)
    starts.set(index, position + 1)
    position += 1 + (tag === 1 ? 2 + bytes.readUInt16BE(position + 1) : (CONSTANT_BYTES[tag] ?? 0))
    if (CONSTANT_BYTES[tag] === 8) index += 1 // a long or a double takes two places
  }
  const follow = (start: number) => starts.get(bytes.readUInt16BE(start)) ?? 0
  const interfaces = Array.from(
    { length: bytes.readUInt16BE(position + 6) },
    (_, index) => position + 8 + 2 * index,
  )
  return {
    isOnlyBase: (bytes.readUInt16BE(position) & (ABSTRACT_FLAG | PUBLIC_FLAG)) !== PUBLIC_FLAG,
    parents: [position + 4, ...interfaces].map((reference) => {
      const start = follow(follow(reference))
      return bytes.toString('utf8', start + 2, start + 2 + bytes.readUInt16BE(start))
    }),
  }
}
