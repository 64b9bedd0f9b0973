/** Decodes and encodes the payloads of a format that needs no schema. */
export interface FormatCodec {
  /** Returns the text of a payload. @throws PayloadError. */
  decode(bytes: Buffer): string
  /** Returns the payload for a text. @throws PayloadError. */
  encode(text: string): Buffer
  /**
   * Like `encode`, for the changed text of the payload `bytes`. It keeps what the text does not show. A format whose text shows
   * everything lacks it. @throws PayloadError.
   */
  rewrite?(bytes: Buffer, text: string): Buffer
}
