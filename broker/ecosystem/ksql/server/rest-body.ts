/** The bodies of requests and of errors. */
import type { z } from 'zod'
import { InvalidSchemaError } from '../../../data/serde/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { HttpError, type HttpRequest } from '../../../system/index.ts'
import { StreamsError } from '../../streams/index.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** The statement that failed, and the answers to those before it. */
interface FailedStatement {
  readonly statementText: string
  readonly entities: readonly object[]
}

class StatementError extends HttpError {
  readonly statement: FailedStatement

  constructor(message: string, statement: FailedStatement) {
    super(400, message)
    this.statement = statement
  }
}

/** Checks a body. @throws HttpError 400 */
export function parseBody<Body>(json: unknown, schema: z.ZodType<Body>): Body {
  const { data, error } = schema.safeParse(json)
  if (error === undefined) return data
  const [issue] = error.issues
  throw new HttpError(400, `The request is not valid at "${issue?.path.join('.')}": ${issue?.message}`)
}

/** Reads and checks a body. @throws HttpError */
export async function readBody<Body>(request: HttpRequest, schema: z.ZodType<Body>): Promise<Body> {
  return parseBody(await request.json(), schema)
}

/** Converts the errors that a user or a cluster can cause. Others are returned as they are. */
export function toHttpError(error: unknown, statement?: FailedStatement): unknown {
  if (error instanceof KafkaError)
    return new HttpError(500, `The request to the Kafka cluster failed: ${error.message}`)
  if (!(error instanceof KsqlError || error instanceof StreamsError || error instanceof InvalidSchemaError))
    return error
  return statement === undefined
    ? new HttpError(400, error.message)
    : new StatementError(error.message, statement)
}

/** ksqlDB's code is the status times 100, plus 1 for a bad statement. */
export function errorBody(error: HttpError): object {
  const { status, message } = error
  return error instanceof StatementError
    ? { '@type': 'statement_error', error_code: 40_001, message, ...error.statement }
    : { '@type': 'generic_error', error_code: status * 100, message }
}

/** Returns the error for a response that has started. */
export function lateErrorBody(error: unknown): object {
  const converted = toHttpError(error)
  if (converted instanceof HttpError) return errorBody(converted)
  throw error
}

/** Writes each event as one line of JSON. */
export async function* toLines(events: AsyncIterable<object>): AsyncGenerator<string> {
  for await (const event of events) yield `${JSON.stringify(event)}\n`
}
