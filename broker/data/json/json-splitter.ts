/**
 * Finds the ends of JSON values in a text that arrives in pieces. It does not check the values. `@streamparser/json` takes more
 * than twice as long, and cannot continue after a broken record (ADR 39).
 */

/** One value, and the line in which it starts. */
export interface SplitValue {
  readonly text: string
  readonly line: number
}

/**
 * `objects`: only braces end a value, and only white space separates values. `documents` and `array` are for files:
 * commas may separate the values, and after a broken value, the next object that starts a line begins a new one.
 */
type Mode = 'objects' | 'documents' | 'array'

/** The characters of a string that cannot end it. */
const PLAIN_RUN = /[^"\\\r\n]*/y

/** Splits concatenated values, or the items of an array. The caller limits the size of `pending`. */
export class JsonSplitter {
  /** The line that the splitter has reached. */
  line = 1
  /** True between the brackets around the values. */
  isInArray = false
  readonly #mode: Mode
  readonly #isIndented: boolean
  #column = 0
  #isLineBlank = true
  #previous = ''
  /** `column` is -1 if the indentation does not tell where the value ends. */
  #value: { text: string; readonly line: number; column: number } | null = null
  #depth = 0
  #isInString = false
  #isEscaped = false

  /** Without `isIndented`, an object that starts a line can be a part of the current value. */
  constructor(mode: Mode, { isIndented = true } = {}) {
    this.#mode = mode
    this.#isIndented = isIndented
  }

  /** The value that has begun but not ended. */
  get pending(): SplitValue | null {
    return this.#value
  }

  /** Returns the values that end in `piece`. */
  push(piece: string): SplitValue[] {
    const values: SplitValue[] = []
    const isFile = this.#mode !== 'objects'
    let start = 0
    const finishValue = (end: number) => {
      if (this.#value !== null)
        values.push({ text: (this.#value.text + piece.slice(start, end)).trim(), line: this.#value.line })
      this.#value = null
      this.#depth = 0
      this.#isInString = false
    }
    for (let index = 0; index < piece.length; index += 1) {
      const character = piece.charAt(index)
      if (isFile && this.#endsValue(character)) finishValue(index)
      if (this.#value === null && this.#startsValue(character)) {
        const column = this.#isIndented && this.#isLineBlank ? this.#column : -1
        this.#value = { text: '', line: this.line, column }
        start = index
      }
      if (isFile) this.#trackLine(character)
      if (this.#value === null) continue
      if (this.#isInString) this.#isInString = this.#isEscaped || character !== '"'
      else if (character === '"') this.#isInString = true
      else if (character === '{' || (isFile && character === '[')) this.#depth += 1
      else if (character === '}' || (isFile && character === ']')) {
        this.#depth -= 1
        if (this.#depth <= 0) finishValue(index + 1)
      }
      this.#isEscaped = this.#isInString && character === '\\' && !this.#isEscaped
      if (!this.#isInString || this.#isEscaped) continue
      PLAIN_RUN.lastIndex = index + 1
      PLAIN_RUN.test(piece)
      index = PLAIN_RUN.lastIndex - 1
    }
    if (this.#value !== null) this.#value.text += piece.slice(start)
    return values
  }

  #endsValue(character: string): boolean {
    if (this.#value === null) return false
    if (this.#depth === 0)
      return '\r\n'.includes(character) || (!this.#isInString && ',]'.includes(character))
    if (!this.#isLineBlank || this.#column > this.#value.column) return false
    if (character === '"') this.#value.column = -1 // the file has no indentation
    // Inside a value, an object follows a colon, or is an item and indented. Otherwise the value lacks its end.
    return character === '{'
  }

  #startsValue(character: string): boolean {
    if (this.#mode === 'array' && character === (this.isInArray ? ']' : '[')) {
      this.isInArray = !this.isInArray
      return false
    }
    return character > ' ' && character !== '\ufeff' && (character !== ',' || this.#mode === 'objects')
  }

  #trackLine(character: string): void {
    const isLineEnd = character === '\n' || character === '\r'
    if (isLineEnd && !(character === '\n' && this.#previous === '\r')) this.line += 1
    if (isLineEnd) this.#isInString = false
    this.#previous = character
    this.#column = isLineEnd ? 0 : this.#column + 1
    this.#isLineBlank = isLineEnd || (this.#isLineBlank && character <= ' ')
  }
}
