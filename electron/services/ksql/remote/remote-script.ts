/**
 * Runs the statements of a script on a remote engine. The engine's own parser has the last word, so only the first words of a
 * statement are read here. An unknown statement counts as a change.
 */
import { listSecretParts, MASK } from '#broker/data'
import { KsqlError, labelOf, type Span, tokenize } from '#broker/ecosystem/ksql/index'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { KsqlEvent, KsqlStep, RemoteEngine } from '#contract/kafka/ksql'
import type { ConnectionId } from '#contract/values'
import { EngineClient } from '../../../engines/cluster/index.ts'
import type { KsqlAccess } from '../ksql-servers.ts'

export type RemoteScript = Parameters<AppServices['ksql']['check']>[0] & { readonly allowsChanges: boolean }

export interface RemoteStatement extends Span {
  /** Without the semicolon. */
  readonly text: string
  /** A `setup` statement changes only the session. It runs again before each later statement. */
  readonly kind: 'setup' | 'query' | 'read' | 'change'
}

/** @throws AppError with code `unsupported` if the connection does not name the engine. */
export function openEngine(
  access: KsqlAccess,
  connectionId: ConnectionId,
  engine: RemoteEngine,
): EngineClient {
  const endpoint = access.engineEndpoint(connectionId, engine)
  if (endpoint !== null) return new EngineClient(engine, endpoint)
  const name = engine === 'flink' ? 'Flink SQL Gateway' : 'ksqlDB server'
  throw new AppError('unsupported', `The connection has no ${name}. Add its URL in the connection settings.`)
}

/** Returns the statements of the range, after the setup statements before it. */
export function selectStatements(statements: readonly RemoteStatement[], range: Span): RemoteStatement[] {
  return statements.filter(
    ({ start, end, kind }) => start < range.end && (end > range.start || kind === 'setup'),
  )
}

/** A setup statement needs a step only at the end, because each later step repeats it. */
export function toSteps(statements: readonly RemoteStatement[], range: Span): KsqlStep[] {
  return selectStatements(statements, range)
    .filter(
      ({ kind, end }, index, { length }) => end > range.start && (kind !== 'setup' || index === length - 1),
    )
    .map(({ start, end, text, kind }) => ({
      start,
      end,
      isChange: kind === 'change',
      deletesTopic:
        kind === 'change' &&
        /\bDELETE TOPIC$/.test(
          tokenize(text)
            .map((token) => token.text)
            .join(' ')
            .trim(),
        ),
      label: labelOf(text),
    }))
}

/** Ends with a problem at the first statement that fails. Its message contains none of `secrets`, and no password of the script. */
export async function* runStatements(
  script: RemoteScript,
  {
    statements,
    secrets,
    run,
  }: {
    readonly statements: readonly RemoteStatement[]
    readonly secrets: readonly string[]
    readonly run: (statement: RemoteStatement) => AsyncIterable<KsqlEvent>
  },
): AsyncGenerator<KsqlEvent> {
  const selected = selectStatements(statements, script)
  const change = script.allowsChanges ? undefined : selected.find(({ kind }) => kind === 'change')
  if (change !== undefined) {
    const message = 'This statement changes the cluster, so it needs a confirmation.'
    return yield { type: 'problem', message, start: change.start, end: change.end }
  }
  for (const statement of selected) {
    try {
      for await (const event of run(statement))
        if (statement.kind !== 'setup' || statement === selected.at(-1)) yield event
    } catch (error) {
      if (!(error instanceof AppError || error instanceof KsqlError)) throw error
      const message = hideSecrets(error.message, [...secrets, ...findSecrets(script.text)])
      return yield { type: 'problem', message, ...locate(statement, error) }
    }
  }
}

export function hideSecrets(text: string, secrets: readonly string[]): string {
  return secrets
    .flatMap((secret) => [secret.replaceAll("'", "''"), secret])
    .reduce((rest, secret) => (secret === '' ? rest : rest.replaceAll(secret, MASK)), text)
}

/** Returns the values of options such as `'password' = '…'`. */
function findSecrets(script: string): string[] {
  return tokenize(script).flatMap(({ kind, text }, index, tokens) =>
    kind === 'string' && tokens[index - 1]?.text === '='
      ? listSecretParts(tokens[index - 2]?.text ?? '', text)
      : [],
  )
}

/** Flink writes `line 2, column 5`, and ksqlDB `line 2:5` or `Line: 2, Col: 5`. A server that is down marks no text. */
function locate({ start, end, text }: RemoteStatement, error: AppError | KsqlError): Span {
  if (error instanceof AppError && error.code !== 'invalid-input') return { start: 0, end: 0 }
  const [, line, column] = /\bline:? (\d+)(?::|, col(?:umn|:) )(\d+)/i.exec(error.message) ?? []
  const lines = text.split('\n')
  if (line === undefined || Number(line) > lines.length) return { start, end }
  const offset = lines
    .slice(0, Number(line) - 1)
    .reduce((sum, { length }) => sum + length + 1, Number(column) - 1)
  const span = tokenize(text).find((token) => token.span.end > offset)?.span
  return span === undefined ? { start, end } : { start: start + span.start, end: start + span.end }
}
