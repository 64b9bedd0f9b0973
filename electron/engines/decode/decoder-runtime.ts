/** The code around a decoder, inside its sandbox. Bytes cross the border as text with one character for each byte. */

/** Starts a string that stands for a number that JSON.parse or JSON.stringify would change. */
export const NUMBER_MARK = 'loupe-number-7f3a9c1e5b:'

const RUNTIME = String.raw`(load) => {
  const toBytes = (text) => {
    const bytes = new Uint8Array(text.length)
    for (let index = 0; index < text.length; index += 1) bytes[index] = text.charCodeAt(index)
    return bytes
  }
  const toText = (data) => {
    const bytes = ArrayBuffer.isView(data) ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength) : new Uint8Array(data)
    let text = ''
    for (let start = 0; start < bytes.length; start += 8192) text += String.fromCharCode.apply(null, bytes.subarray(start, start + 8192))
    return text
  }
  globalThis.TextEncoder = class {
    encode(text = '') { return toBytes(unescape(encodeURIComponent(text))) }
  }
  globalThis.TextDecoder = class {
    constructor(name = 'utf-8') { if (!/^utf-?8$/i.test(name)) throw new RangeError('TextDecoder reads only UTF-8') }
    decode(bytes) {
      try { return decodeURIComponent(escape(toText(bytes))) } catch { throw new TypeError('The bytes are not UTF-8') }
    }
  }
  const mark = '${NUMBER_MARK}'
  const replace = (_, value) => {
    if (typeof value === 'bigint') return mark + value
    if (typeof value === 'number') return Object.is(value, -0) ? mark + '-0' : Number.isFinite(value) ? value : String(value)
    if (value instanceof ArrayBuffer || value instanceof DataView) return [...toBytes(toText(value))]
    if (value instanceof Promise) throw new TypeError('The function must not be async')
    if (value instanceof Map) return Object.fromEntries(value)
    return value instanceof Set || ArrayBuffer.isView(value) ? [...value] : value
  }
  const revive = (_, value) => (typeof value === 'string' && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value)
  const module = { exports: {} }
  const plugin = { ...load(module, module.exports), ...module.exports }
  const call = (name, ...args) => {
    if (typeof plugin[name] !== 'function') throw new TypeError('The file does not have this function')
    const result = plugin[name](...args)
    if (result instanceof Promise) throw new TypeError('The function must not be async')
    if (result === undefined) throw new TypeError('The function returned nothing')
    return result
  }
  return (name, input, extra) => {
    if (name === 'encode') {
      const bytes = call(name, JSON.parse(input, revive), { text: extra })
      if (ArrayBuffer.isView(bytes) || bytes instanceof ArrayBuffer) return toText(bytes)
      throw new TypeError('The function must return a Uint8Array')
    }
    const context = JSON.parse(extra)
    context.headers = Object.fromEntries(context.headers.map(([key, value]) => [key, value === null ? null : toBytes(value)]))
    const value = call(name, toBytes(input), context)
    return typeof value === 'string' ? value : JSON.stringify(value, replace).replace(/"${NUMBER_MARK}(-?\d+)"/g, '$1')
  }
}`

/** Returns an expression for a function of the name, the input and one more text. The user's lines keep their numbers. */
export function wrapDecoder(source: string): string {
  const script = source
    .replace(/^([ \t]*)export default\b/m, '$1module.exports =')
    .replace(/^([ \t]*)export (?=(?:async|function|const|let|var|class)\b)/gm, '$1')
    .replace(/^export \{[\w\s,]*\}/m, '')
  return `((load, start) => start(load))((module, exports) => { ${script}
; return { decode: typeof decode === 'undefined' ? null : decode, encode: typeof encode === 'undefined' ? null : encode } }, ${RUNTIME})`
}
