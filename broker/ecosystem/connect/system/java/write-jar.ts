import zlib from 'node:zlib'

/** 1 January 1980, the first date of the format. */
const DOS_DATE = 0x21
const ZIP_VERSION = 10

/** Returns a zip archive of a few small files, without compression (APPNOTE.TXT, 4.3). */
export function writeJar(files: Readonly<Record<string, string | Buffer>>): Buffer {
  const u16 = (...values: number[]) => Buffer.from(values.flatMap((value) => [value & 0xff, value >>> 8]))
  const u32 = (...values: number[]) => u16(...values.flatMap((value) => [value & 0xffff, value >>> 16]))
  let entries = Buffer.alloc(0)
  let directory = Buffer.alloc(0)
  for (const [fileName, content] of Object.entries(files)) {
    const name = Buffer.from(fileName)
    const data = Buffer.from(content)
    const header = [
      u16(ZIP_VERSION, 0, 0, 0, DOS_DATE),
      u32(zlib.crc32(data), data.length, data.length),
      u16(name.length, 0),
    ]
    directory = Buffer.concat([
      directory,
      u32(0x02014b50),
      u16(ZIP_VERSION),
      ...header,
      u16(0, 0, 0),
      u32(0, entries.length),
      name,
    ])
    entries = Buffer.concat([entries, u32(0x04034b50), ...header, name, data])
  }
  const count = Object.keys(files).length
  return Buffer.concat([
    entries,
    directory,
    u32(0x06054b50),
    u16(0, 0, count, count),
    u32(directory.length, entries.length),
    u16(0),
  ])
}
