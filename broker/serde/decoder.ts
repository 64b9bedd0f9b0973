/** The interface that every payload format implements. A format decodes keys, values and headers to text. */

/** Identifies where the bytes come from. Schema-based formats use this information to find the schema. */
export interface PayloadSource {
  readonly topic: string
  readonly part: 'key' | 'value' | 'header'
}

/**
 * The decoded text, or the reason why the bytes could not be decoded. JSON is returned as text, so that large numbers
 * do not lose precision.
 */
export type DecodeResult =
  | { readonly isDecoded: true; readonly kind: 'json' | 'text'; readonly text: string }
  | { readonly isDecoded: false; readonly reason: string }

/** A payload format. */
export interface Decoder {
  /** The name that the user sees, for example `JSON or text`. */
  readonly name: string
  /**
   * Decodes the bytes. If the bytes are invalid, the promise resolves with the reason and does not reject.
   * The method is asynchronous because some formats must load a schema.
   */
  decode(bytes: Buffer, source: PayloadSource): Promise<DecodeResult>
}
