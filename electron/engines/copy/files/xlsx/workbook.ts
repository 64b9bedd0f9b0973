/** What the sheets of a workbook share (ECMA-376): their names, the strings and the number formats. */
import path from 'node:path'
import { type NumberFormat, toNumberFormat } from './number-format.ts'
import type { WorkbookArchive } from './workbook-archive.ts'

export interface Workbook {
  readonly sheets: readonly { readonly name: string; readonly part: string; readonly isHidden: boolean }[]
  readonly strings: readonly string[]
  /** By the index of a cell's style. */
  readonly formats: readonly NumberFormat[]
}

type Attributes = Readonly<Record<string, string>>

export async function readWorkbook(archive: WorkbookArchive, signal: AbortSignal): Promise<Workbook> {
  /** Returns the attributes of the elements of each `parent/name`. */
  const collect = async (part: string | undefined, ...paths: string[]) => {
    const lists = paths.map((): Attributes[] => [])
    if (part !== undefined)
      await archive.read(
        part,
        { open: (name, attributes, parent) => lists[paths.indexOf(`${parent}/${name}`)]?.push(attributes) },
        signal,
      )
    return lists
  }
  const [relations = []] = await collect('xl/_rels/workbook.xml.rels', 'Relationships/Relationship')
  const findPart = (type: string, id?: string) => {
    const target = relations.find(({ Type, Id }) => Type?.endsWith(`/${type}`) && (id ?? Id) === Id)?.[
      'Target'
    ]
    return target === undefined ? undefined : path.posix.resolve('/xl', target).slice(1)
  }
  const [sheets = [], settings = []] = await collect('xl/workbook.xml', 'sheets/sheet', 'workbook/workbookPr')
  const [ownFormats = [], styles = []] = await collect(findPart('styles'), 'numFmts/numFmt', 'cellXfs/xf')
  const codes = new Map(ownFormats.map(({ numFmtId, formatCode }) => [numFmtId, formatCode]))
  const startsIn1904 = settings.some(({ date1904 }) => date1904 === '1' || date1904 === 'true')
  const strings: string[] = []
  let content = ''
  const close = (name: string, text: string, parent: string | undefined) => {
    if (name === 't' && parent !== 'rPh') content += text // rPh is a pronunciation
    if (name !== 'si') return
    strings.push(content)
    content = ''
  }
  const stringsPart = findPart('sharedStrings')
  if (stringsPart !== undefined) await archive.read(stringsPart, { close }, signal)
  return {
    strings,
    formats: styles.map(({ numFmtId }) =>
      toNumberFormat(Number(numFmtId), codes.get(numFmtId), startsIn1904),
    ),
    sheets: sheets.flatMap(({ name = '', state = 'visible', ...attributes }) => {
      const part = findPart('worksheet', Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1])
      return part === undefined ? [] : { name, part, isHidden: state !== 'visible' }
    }),
  }
}
