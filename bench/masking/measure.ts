/**
 * `node bench/masking/measure.ts FOLDER [--list]`: counts the credentials that the default masking rules leave readable, and the
 * harmless fields that they hide. FOLDER has a checkout of each source of `sources.ts`, under the name of that source.
 * A field is a number or a text that is not empty. It counts as hidden if masking changes any part of it.
 */
import fs from 'node:fs'
import path from 'node:path'
import { isObject } from '#broker/base/objects'
import { Masker } from '#broker/data/masking/masker'
import { DEFAULT_SETTINGS } from '#contract/app/settings'
import { type PayloadSource, SOURCES } from './sources.ts'

interface Field {
  readonly path: string
  readonly isHidden: boolean
}

/** A larger file is an index or a specification, and not an event. */
const MAX_FILE_BYTES = 1024 * 1024

const [folder = '.', flag] = process.argv.slice(2)
const masker = new Masker(DEFAULT_SETTINGS.maskingRules)
const rows = SOURCES.map(measure)
const total = (name: Exclude<keyof (typeof rows)[number], 'source'>) =>
  rows.reduce((sum, row) => sum + row[name], 0)
for (const row of rows) print(JSON.stringify(row))
print(`Credentials: ${total('readableCredentials')} of ${total('credentials')} are readable.`)
print(`Personal data: ${total('readablePersonal')} of ${total('personal')} fields are readable.`)
print(`Hidden although harmless: ${total('hiddenHarmless')} of ${total('fields')} fields.`)

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}

function measure(source: PayloadSource) {
  const fields = readPayloads(path.join(folder, source.name)).flatMap((payload) =>
    listFields(payload, JSON.parse(masker.mask(JSON.stringify(payload))), ''),
  )
  const select = (labels: readonly string[]) => {
    // Pattern cost: the labels are constants of this folder, and a path is short.
    const pattern = new RegExp(`[./](?:${labels.join('|')})$`, 'i')
    return new Set(fields.filter((field) => pattern.test(field.path)))
  }
  const [credentials, personal] = [select(source.credentials), select(source.personal)]
  const mistakes = {
    readableCredentials: [...credentials].filter(({ isHidden }) => !isHidden),
    readablePersonal: [...personal].filter(({ isHidden }) => !isHidden),
    hiddenHarmless: fields.filter((each) => each.isHidden && !credentials.has(each) && !personal.has(each)),
  }
  for (const [kind, wrong] of flag === '--list' ? Object.entries(mistakes) : []) {
    const groups = Map.groupBy(wrong, (field) => field.path.split('.').slice(-2).join('.'))
    print(
      `${source.name} ${kind}: ${[...groups].map(([name, { length }]) => `${name} ${length}`).join(', ')}`,
    )
  }
  return {
    source: source.isUnseen ? `${source.name} (unseen)` : source.name,
    fields: fields.length,
    credentials: credentials.size,
    readableCredentials: mistakes.readableCredentials.length,
    personal: personal.size,
    readablePersonal: mistakes.readablePersonal.length,
    hiddenHarmless: mistakes.hiddenHarmless.length,
    percent: Number(((100 * mistakes.hiddenHarmless.length) / fields.length).toFixed(1)),
  }
}

function readPayloads(sourceFolder: string): unknown[] {
  return fs
    .readdirSync(sourceFolder, { recursive: true, encoding: 'utf8' })
    .map((name) => path.join(sourceFolder, name))
    .filter((file) => /\.(?:nd)?json$/.test(file) && fs.statSync(file).size <= MAX_FILE_BYTES)
    .flatMap((file) => {
      const text = fs.readFileSync(file, 'utf8')
      return file.endsWith('.ndjson') ? text.split('\n') : text
    })
    .flatMap((text) => {
      try {
        return [JSON.parse(text)]
      } catch {
        return [] // the sources also test their own parsers
      }
    })
}

/** Masking can change a name, so the members of an object are compared by their position. */
function listFields(value: unknown, masked: unknown, parentPath: string): Field[] {
  if (value === null || value === '' || typeof value === 'boolean') return []
  if (typeof value !== 'object') return [{ path: parentPath, isHidden: masked !== value }]
  const maskedValues = isObject(masked) || Array.isArray(masked) ? Object.values(masked) : []
  return Object.entries(value).flatMap(([name, item], index) =>
    listFields(item, maskedValues[index], Array.isArray(value) ? parentPath : `${parentPath}.${name}`),
  )
}
