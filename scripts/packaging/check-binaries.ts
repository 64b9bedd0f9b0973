/** Checks the programs and addons of an archive, because the machine that builds it cannot run most platforms. */
import fs from 'node:fs'
import path from 'node:path'
import packageJson from '../../package.json' with { type: 'json' }
import type { Platform } from './platforms.ts'

const HEADER_BYTES = 4_096
const ELF_MACHINES: Readonly<Record<number, string>> = { 62: 'x64', 183: 'arm64' }
const PE_MACHINES: Readonly<Record<number, string>> = { 34404: 'x64', 43620: 'arm64' }
const MACH_O_TYPES: Readonly<Record<number, string>> = { 16777223: 'x64', 16777228: 'arm64' }

/** Returns a sentence for each binary of another platform, and for each native package without its addon. */
export function findBinaryProblems(folder: string, { os, cpu }: Pick<Platform, 'os' | 'cpu'>): string[] {
  const binaries = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name !== 'LICENSE.node' && /^node(\.exe)?$|\.(node|dll|dylib|so)$/.test(name))
  const problems = binaries.flatMap((name) => {
    const targets = readTargets(path.join(folder, name))
    return targets.includes(`${os} ${cpu}`)
      ? []
      : `${name} is for ${targets.join(' and ') || 'an unknown platform'}.`
  })
  // The package of an addon shares a word with the package that loads it: duckdb, crc32, lz4 and snappy.
  const words = Object.keys(packageJson.optionalDependencies).map((name) =>
    name.replaceAll(/@|node-\w+|-napi|\//g, ''),
  )
  const missing = words.filter(
    (word) => !binaries.some((name) => name.includes(word) && name.endsWith('.node')),
  )
  return [...problems, ...missing.map((word) => `The addon of ${word} is missing.`)]
}

function readTargets(file: string): string[] {
  const header = Buffer.alloc(HEADER_BYTES)
  const descriptor = fs.openSync(file, 'r')
  fs.readSync(descriptor, header)
  fs.closeSync(descriptor)
  const magic = header.toString('hex', 0, 4)
  if (magic === '7f454c46') return [`linux ${ELF_MACHINES[header.readUInt16LE(18)]}`]
  if (magic.startsWith('4d5a'))
    return [`win32 ${PE_MACHINES[header.readUInt16LE(header.readUInt32LE(60) + 4)]}`]
  if (magic === 'cffaedfe') return [`darwin ${MACH_O_TYPES[header.readUInt32LE(4)]}`]
  // A universal binary has an entry of 20 bytes for each processor.
  const length = magic === 'cafebabe' ? header.readUInt32BE(4) : 0
  return Array.from({ length }, (_, index) => `darwin ${MACH_O_TYPES[header.readUInt32BE(8 + index * 20)]}`)
}
