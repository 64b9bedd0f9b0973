/**
 * A handler throws this error to reject a request. The server responds with `status` and a JSON body whose `error`
 * field contains the message.
 */
export class HttpError extends Error {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>

  /** `message` is a sentence for the client. */
  constructor(status: number, message: string, headers: Readonly<Record<string, string>> = {}) {
    super(message)
    this.name = 'HttpError'
    this.status = status
    this.headers = headers
  }
}
