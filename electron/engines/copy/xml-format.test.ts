/** The format XML against a generator that knows the fields of its documents, and writes them in any of XML's spellings. */
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { Masker } from '#broker/data/masking/masker'
import { rewriteXml, xmlCodec } from '#broker/data/serde/formats/xml'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { DEFAULT_SETTINGS } from '#contract/app/settings'
import type { CopyRule } from '#contract/kafka/copy'
import { createSearchFilter } from '#contract/types/record-filter'
import { indentXml } from '#logic/records/xml-text'
import { Pseudonyms } from '../mask/replacements/pseudonyms.ts'
import { MaskedView } from '../read/filters/masked-view.ts'
import { RecordMatcher } from '../read/filters/record-matcher.ts'
import { RecordMasker } from './exact/record-masker.ts'
import { PayloadReader } from './payload-reader.ts'
import { Pipeline } from './pipeline.ts'
import { BadRecordError, SourceRecord } from './source-record.ts'

type Fields = string | null | Fields[] | { [name: string]: Fields }

const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail('no items')
const some = <Item>(items: readonly Item[]) => items.filter(() => random.below(3) === 0)
const TEXTS = [
  '007',
  '1.10',
  '9007199254740993',
  ' a b ',
  'Müller & Söhne',
  '<b>',
  `"it's"`,
  '東京😀',
  'a]]>b',
]
const SPACES = ['', '', ' ', '\r\n\t']
const toReference = (character: string) => `&#x${character.codePointAt(0)?.toString(16)};`

function writeText(text: string, mayBeCdata: boolean): string {
  const escaped = text.replace(/[&<>"'\u{100}-\u{10ffff}]/gu, (mark) =>
    pick([{ '&': '&amp;', '<': '&lt;' }[mark] ?? toReference(mark), toReference(mark)]),
  )
  const isCdata = mayBeCdata && /^[ -\\^-ÿ]+$/.test(text) && random.below(3) === 0
  return isCdata ? `<![CDATA[${text}]]>` : escaped
}

function drawElement(name: string, depth: number): { xml: string; fields: Fields } {
  const tag = pick(['', 'ns2:', 'soap:']) + name
  if (random.below(12) === 0) return { xml: `<${tag} xsi:nil="true"/>`, fields: null }
  const entries: [string, Fields][] = []
  const attributes = some(['id', 'Ccy', 'Ntry']).map((each) => {
    const [text, quote] = [pick([...TEXTS, '']), pick(['"', "'"])]
    entries.push([each, text])
    return ` ${each}${pick(SPACES)}=${pick(SPACES)}${quote}${writeText(text, false)}${quote}`
  })
  const names = depth < 4 ? some(['Ntry', 'Größe', 'Ntry', '__proto__', '#comment']) : []
  const children = names.map((each) => {
    const child =
      each === '#comment' ? { xml: '<!-- <a> -->', fields: ' <a> ' } : drawElement(each, depth + 1)
    entries.push([each, child.fields])
    return pick(SPACES) + child.xml
  })
  const text = pick([pick(TEXTS), children.length > 0 ? '' : pick(TEXTS), ''])
  const groups = Map.groupBy(text === '' ? entries : [...entries, ['value', text] as const], ([key]) => key)
  const fields = [...groups].map(([key, all]) => [
    key,
    all.length > 1 ? all.map(([, each]) => each) : all[0]?.[1],
  ])
  const start = `<${tag}${pick(['', ' xmlns="urn:a"'])}${attributes.join('')}${pick(SPACES)}`
  const content = children.join('') + writeText(text, true)
  return {
    xml:
      content === '' && random.below(2) === 0 ? `${start}/>` : `${start}>${content}</${tag}${pick(SPACES)}>`,
    fields: entries.length === 0 ? text : Object.fromEntries(fields),
  }
}

const ENCODINGS: readonly ((xml: string) => Buffer)[] = [
  (xml) => Buffer.from(xml),
  (xml) => Buffer.from(`\ufeff<?xml version="1.0" encoding="UTF-8"?>\n${xml}\n`),
  (xml) => Buffer.from(`<?xml version="1.0" encoding="utf-16"?><!DOCTYPE a SYSTEM "a.dtd">${xml}`),
  (xml) => Buffer.from(`<?xml version='1.0' encoding='ISO-8859-1'?>${xml}`, 'latin1'),
  (xml) => Buffer.from(`\ufeff${xml}`, 'utf16le'),
  (xml) => Buffer.from(`<?xml version="1.0" encoding="UTF-16"?>${xml}`, 'utf16le').swap16(),
]

/** Replaces some texts. An object keeps its first field and its elements, so that its form stays. */
function change(fields: Fields, name = ''): Fields {
  if (typeof fields === 'string') return name === '#comment' ? 'x' : pick([fields, pick(TEXTS)])
  if (fields === null || Array.isArray(fields)) return fields && fields.map((each) => change(each))
  const kept = Object.entries(fields).filter(([key], index) => index === 0 || key !== 'Ccy')
  return Object.fromEntries(kept.map(([key, each]) => [key, change(each, key)]))
}

it('reads the fields of a document, and writes a change into it', () => {
  for (let run = 0; run < caseCount(5_000); run += 1) {
    const { xml, fields } = drawElement('Doc', 0)
    const bytes = pick(ENCODINGS)(xml)
    const json = JSON.stringify({ Doc: fields })
    expect(xmlCodec.decode(bytes), xml).toBe(json)
    expect(rewriteXml(bytes, json), xml).toEqual(bytes)
    expect(xmlCodec.decode(Buffer.from(indentXml(xml))), xml).toBe(json)
    const changed = JSON.stringify({ Doc: change(fields) })
    expect(xmlCodec.decode(rewriteXml(bytes, changed)), xml).toBe(changed)
  }
})

it.each([
  ['<!DOCTYPE a [<!ENTITY e SYSTEM "other.xml">]><a>&e;</a>', 'DOCTYPE with declarations'],
  ['<a>&constructor;</a>', 'invalid character entity'],
  ['<a b="1" b="2"/>', 'duplicate attribute'],
  ['<a b="1" b="2" c="3"/>', 'duplicate attribute'],
  ['<a/><b/>', 'more than one root'],
  ['<a/><![CDATA[b]]>', 'outside of root'],
  ['<a>\n<b></a>', 'line 2, column 7: unexpected close tag'],
  ['<a><b/>', 'ends inside an element'],
  ['<a>'.repeat(100), '48 elements deep'],
  ['<a>\xe4</a>', 'not UTF-8'],
])('refuses a document with a reason (%#)', (xml, reason) => {
  expect(() => xmlCodec.decode(Buffer.from(xml, 'latin1'))).toThrow(reason)
})

it('writes only XML, in its declared character set', () => {
  const xml = '<?xml version="1.0" encoding="ISO-8859-1"?><a>ä</a>'
  expect(xmlCodec.encode(xml)).toEqual(Buffer.from(xml, 'latin1'))
  expect(() => xmlCodec.encode('{"a":"1"}')).toThrow('takes XML text')
  expect(() => xmlCodec.encode('<a>')).toThrow('ends inside')
})

const toRecord = (xml: string) =>
  SourceRecord.create(
    { key: null, value: Buffer.from(xml), headers: [], timestampMs: 1 },
    { partition: 0, offset: 0, details: null },
  )
const openReader = () => new PayloadReader(null, { topic: 't', formats: { key: 'auto', value: 'xml' } })
const { maskingRules } = DEFAULT_SETTINGS

async function copy(xml: string, rule: CopyRule): Promise<string | undefined> {
  const convert = (record: SourceRecord) => ({ text: String(record.value()) })
  const context = { payloads: openReader(), convert, hashSecret: 'test', maskingRules }
  const [outcome] = await new Pipeline({ filters: [], predicate: '', rules: [rule] }, context).process([
    toRecord(xml),
  ])
  return outcome instanceof BadRecordError ? outcome.message : outcome?.text
}

it.each([
  '<p:IBAN>Qsecret</p:IBAN>',
  '<Acct p:iban="Qsecret"/>',
  '<Address kind="Qsecret"><Line>Qsecret</Line><Line/><Zip xsi:nil="true"/></Address>',
  '<entry key="password">Qsecret</entry>',
  '<All><key>a</key><string>1</string><key>password</key><string>Qsecret</string></All>',
  '<!-- <IBAN>Qsecret</IBAN> -->',
  '<?sent Qsecret@example.org?>',
  '<Body><![CDATA[<IBAN>Qsecret</IBAN>]]></Body>',
])('masks %s on the screen and in copies, which stay XML', async (part) => {
  const start = '<?xml version="1.0"?>\n<p:Doc xmlns:p="urn:p">\n <Amt Ccy=\'EUR\'>1.10</Amt>'
  const xml = `${start}${part}</p:Doc>`
  const options = {
    pseudonyms: new Pseudonyms(),
    keepsUndecodable: false,
    exceptFields: null,
    masksNames: false,
  }
  const exact = new RecordMasker(maskingRules, options).mask(toRecord(xml), {
    payloads: openReader(),
    topic: 't',
    partition: 0,
  })
  expect(new Masker(maskingRules).mask(xmlCodec.decode(Buffer.from(xml)))).not.toContain('Qsecret')
  for (const result of [await copy(xml, { action: 'maskingRules' }), String(exact.change?.value)]) {
    expect(result).toContain(start)
    expect(xmlCodec.decode(Buffer.from(result ?? ''))).not.toContain('Qsecret')
  }
})

it('applies the rules of a copy to fields, and refuses to add one', async () => {
  const xml = '<a:Doc xmlns:a="u"><N b="1">x</N><M/><N>y</N></a:Doc>'
  const at = (path: string) => ({ type: 'field' as const, path: path.split('.') })
  expect(await copy(xml, { action: 'mask', target: at('Doc.N') })).toBe(xml.replaceAll(/\b[1xy]\b/g, '••••'))
  expect(await copy(xml, { action: 'remove', target: at('Doc.N') })).toBe('<a:Doc xmlns:a="u"><M/></a:Doc>')
  expect(await copy(xml, { action: 'set', target: at('Doc.M'), value: '1.10' })).toContain('<M>1.10</M>')
  expect(await copy(xml, { action: 'set', target: at('Doc.O'), value: '1' })).toContain('cannot add a field')
})

it('reads line ends as XML 1.0 does, and writes only the character set that a document declares', () => {
  const xml = '<a n="1\r\n2\t3&#10;"><b>x\r\ny\rz&#13;<![CDATA[\r\n&amp;]]>&lt;</b></a>'
  expect(JSON.parse(xmlCodec.decode(Buffer.from(xml)))).toEqual({
    a: { n: '1 2 3\n', b: 'x\ny\nz\r\n&amp;<' },
  })
  const declare = (name: string, text: string) => `<?xml version="1.0" encoding="${name}"?><a>${text}</a>`
  for (const name of ['ISO-8859-9', 'US-ASCII']) {
    expect(() => xmlCodec.encode(declare(name, 'ş'))).toThrow('&#351;')
    expect(String(xmlCodec.encode(declare(name, '&#351;')))).toBe(declare(name, '&#351;'))
  }
  expect(() => xmlCodec.encode(declare('UTF-32', 'a'))).toThrow('Declare UTF-8.')
})

it('finds a pasted element, but with masking only if the element is not hidden', () => {
  const record = toRecord('<a><p:Ref c="1">R-42</p:Ref><password>Qsecret</password></a>')
  const view = openReader().decodedView(record)
  const views = [view, new MaskedView(view, new Masker({ fields: ['password'], patterns: [] }))]
  const search = (text: string) =>
    views.map((each) =>
      new RecordMatcher({ filters: [createSearchFilter(text)], predicate: '' }).matches(each, 0),
    )
  expect(search('<p:Ref c="1">R-42</p:Ref>')).toEqual([true, true])
  expect(search('<password>Qs')).toEqual([true, false])
  expect(search('<p:Ref c="2">')).toEqual([false, false])
})
