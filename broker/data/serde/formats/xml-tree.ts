/** Parses XML into fields that know their place in the text. It resolves no entity but the five of XML and character references. */
import sax from 'sax'
import { removePrefix } from '../../masking/xml-labels.ts'
import { PayloadError } from '../../payload-error.ts'

/** Below the depth at which masking hides everything, although a repeated element is two levels of JSON. */
const MAX_XML_DEPTH = 48
/** Bounds the memory for one payload. */
const MAX_XML_FIELDS = 1_000_000

/** The name of the text of an element that also has attributes or children. */
const TEXT_NAME = 'value'

/** Without a prototype, which would make `&constructor;` an entity. */
const ENTITIES = Object.assign(Object.create(null), { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" })

/** A part of a document, from `start` to `end` in its text. */
export interface XmlField {
  readonly kind: 'element' | 'attribute' | 'text' | 'comment' | 'instruction'
  /** Without a namespace prefix, which each producer can choose. */
  readonly name: string
  readonly start: number
  end: number
  /** The name of an element as it is written. */
  readonly tag?: string
  /** The text, or the fields of an element that has more than text. Null for `xsi:nil`. */
  content: string | XmlField[] | null
  /** Where the text is written. Both are the end of the field for `<a/>`. */
  readonly textStart: number
  textEnd: number
}

/** Returns the root element, and the comments and instructions around it. @throws PayloadError, which quotes nothing. */
export function parseXml(text: string): XmlField[] {
  const parser = sax.parser(true)
  parser.ENTITIES = ENTITIES
  const refuse = (reason: string): never => {
    const message = `The XML cannot be read at line ${parser.line + 1}, column ${parser.column}: ${reason}.`
    throw new PayloadError(message, { start: Math.max(0, parser.position - 1), end: parser.position })
  }
  const top: XmlField[] = []
  const open: { readonly element: XmlField; readonly fields: XmlField[] }[] = []
  let attributes: XmlField[] = []
  let fieldCount = 0
  /** The text since the end of the last markup, which is at `position`. */
  let run = ''
  let position = 0
  const add = (field: XmlField, fields = open.at(-1)?.fields ?? top) => {
    fieldCount += 1
    if (fieldCount > MAX_XML_FIELDS) refuse(`it has more than ${MAX_XML_FIELDS} fields`)
    fields.push(field)
  }
  const readRun = (start: number, end: number) =>
    run.includes('\r') ? resolveText(normalizeLineEnds(text.slice(start, end))) : run
  const endRun = () => {
    const [start, end] = [position, parser.startTagPosition - 1]
    if (/[^ \t\r\n]/.test(run))
      add({
        kind: 'text',
        name: TEXT_NAME,
        start,
        end,
        content: readRun(start, end),
        textStart: start,
        textEnd: end,
      })
    run = ''
  }
  const addRemark = (kind: 'comment' | 'instruction', name: string, content: string) => {
    endRun()
    // The event of a comment comes before its last character.
    const [end, markLength] = kind === 'comment' ? [parser.position + 1, 3] : [parser.position, 2]
    const [start, textEnd] = [parser.startTagPosition - 1, end - markLength]
    add({
      kind,
      name,
      start,
      end,
      content: normalizeLineEnds(content),
      textStart: textEnd - content.length,
      textEnd,
    })
    position = end
  }
  parser.onerror = ({ message }) => refuse(message.replace(/[.:\n][^]*/, '').toLowerCase())
  parser.onsgmldeclaration = () => refuse('unknown markup')
  parser.ondoctype = (doctype) => {
    if (doctype.includes('[')) refuse('Loupe does not read a DOCTYPE with declarations')
  }
  parser.ontext = parser.oncdata = (piece) => {
    run += piece
  }
  parser.oncomment = (comment) => addRemark('comment', '#comment', comment)
  parser.onprocessinginstruction = ({ name, body }) => {
    if (name !== 'xml' || top.length > 0) addRemark('instruction', `?${name}`, body)
  }
  parser.onopentagstart = ({ name }) => {
    endRun()
    position = parser.startTagPosition + name.length
    attributes = []
  }
  parser.onattribute = ({ name, value }) => {
    const end = parser.position
    const textStart = text.lastIndexOf(text.charAt(end - 1), end - 2) + 1
    const place = { start: position, end, textStart, textEnd: end - 1 }
    // XML 1.0, 3.3.3: a line end or a tab is a space, unless it is written as a reference.
    const content = /[\t\n\r]/.test(value)
      ? resolveText(text.slice(textStart, end - 1).replaceAll(/\r\n|[\t\n\r]/g, ' '))
      : value
    if (!/^xmlns(?::|$)/.test(name))
      add({ kind: 'attribute', name: removePrefix(name), content, ...place }, attributes)
    position = end
  }
  parser.onopentag = ({ name: tag }) => {
    if (open.length === MAX_XML_DEPTH) refuse(`it is more than ${MAX_XML_DEPTH} elements deep`)
    position = parser.position
    const place = {
      start: parser.startTagPosition - 1,
      end: position,
      textStart: position,
      textEnd: position,
    }
    const element: XmlField = { kind: 'element', name: removePrefix(tag), tag, content: '', ...place }
    add(element)
    open.push({ element, fields: attributes })
  }
  parser.onclosetag = () => {
    const { element, fields } = open.at(-1) ?? refuse('unexpected close tag')
    if (fields.length === 0) element.content = readRun(element.textStart, parser.startTagPosition - 1)
    else {
      endRun()
      const isNil = fields.length === 1 && /:nil\s*=\s*.(?:true|1).$/.test(sourceOf(fields[0], text))
      element.content = isNil ? null : fields
    }
    run = ''
    position = element.end = parser.position
    element.textEnd = Math.max(element.textStart, parser.startTagPosition - 1)
    open.pop()
  }
  parser.write(text)
  if (open.length > 0) refuse('it ends inside an element')
  if (!top.some(({ kind }) => kind === 'element')) refuse('it has no element')
  if (run.trim() !== '') refuse('text data outside of root node')
  parser.close()
  return top
}

/** XML 1.0, 2.11. `sax` keeps the line ends, and its text does not tell them from references such as `&#13;`. */
function normalizeLineEnds(source: string): string {
  return source.replaceAll(/\r\n?/g, '\n')
}

/** Resolves the CDATA sections and the references of a text that the parser has accepted. */
function resolveText(source: string): string {
  return source.replaceAll(/<!\[CDATA\[([^]*?)(?:\]\]>|$)|&(#?\w+);/g, (whole, data?: string, name = '') => {
    if (data !== undefined) return data
    if (!name.startsWith('#')) return ENTITIES[name.toLowerCase()] ?? whole
    return String.fromCodePoint(Number(`0${name.slice(1)}`))
  })
}

function sourceOf(field: XmlField | undefined, text: string): string {
  return field?.kind === 'attribute' ? text.slice(field.start, field.end) : ''
}
