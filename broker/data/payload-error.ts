/** The reason why a payload cannot be decoded or encoded. The message is a sentence for the user. */
export class PayloadError extends Error {
  override readonly name = 'PayloadError'
  /** The location of the error in the text to encode, as [start, end). Null for decoding errors. */
  readonly range: { readonly start: number; readonly end: number } | null

  constructor(message: string, range: PayloadError['range'] = null) {
    super(message)
    this.range = range && { start: range.start, end: range.end }
  }
}
