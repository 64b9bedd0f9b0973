/** Treats the streams, tables and INSERT queries of streaming SQL as named objects, each defined by one statement. */
import { KsqlError, parseStatement, type Span, tokenize } from '#broker/ecosystem/ksql/index'
import type { KsqlQuery, KsqlSource } from '#contract/kafka/ksql'

export interface SqlObject {
  readonly name: string
  /** Without OR REPLACE and IF NOT EXISTS, and with its semicolon. */
  readonly statement: string
  /** The same for statements that differ only in spaces, comments and the case of words. */
  readonly fingerprint: string
  /** The streams and tables that must exist first. */
  readonly needs: readonly string[]
  readonly isInsert: boolean
  /** The topic that CREATE … AS SELECT writes. That of a table is compacted. */
  readonly result?: { readonly topic: string; readonly isCompacted: boolean }
}

/** @throws KsqlError for a mistake, and for a statement that defines no object. */
export function parseSqlObject(script: string, span: Span = { start: 0, end: script.length }): SqlObject {
  const { statement: node, text } = parseStatement(script, { span })
  if (node.kind !== 'createSource' && node.kind !== 'createAsSelect' && node.kind !== 'insertSelect')
    throw new KsqlError('Only CREATE STREAM, CREATE TABLE and INSERT INTO … SELECT can be applied.', span)
  const sources =
    node.kind === 'createSource'
      ? []
      : [node.query.from, ...node.query.joins.map(({ relation }) => relation)].map(
          ({ source }) => source.text,
        )
  const isInsert = node.kind === 'insertSelect'
  const isReadOnly = node.kind === 'createSource' && node.isReadOnly
  const body = isInsert
    ? text
    : `CREATE ${isReadOnly ? 'SOURCE ' : ''}${node.sourceKind} ${script.slice(node.name.span.start, span.end)}`
  const tokens = tokenize(body).filter(({ kind, raw }) => kind !== 'end' && raw !== ';')
  const queryId =
    isInsert && node.properties.length > 0 ? ` AS ${tokens.find(({ kind }) => kind === 'string')?.text}` : ''
  const topic = node.properties.find(({ name }) => name.toUpperCase() === 'KAFKA_TOPIC')?.value
  return {
    name: isInsert ? `${node.target.text} FROM ${sources.join(', ')}${queryId}` : node.name.text,
    statement: `${body.slice(0, tokens.at(-1)?.span.end)};`,
    fingerprint: JSON.stringify(tokens.map((token) => (token.kind === 'string' ? token.raw : token.text))),
    needs: isInsert ? [node.target.text, ...sources] : sources,
    isInsert,
    ...(node.kind === 'createAsSelect' && {
      result: {
        topic: topic?.kind === 'string' ? topic.value : node.name.text,
        isCompacted: node.sourceKind === 'TABLE',
      },
    }),
  }
}

/** Returns the objects of a catalog, each with the statement that removes it. */
export function listSqlObjects(catalog: {
  readonly sources: readonly KsqlSource[]
  readonly queries: readonly Pick<KsqlQuery, 'id' | 'sql'>[]
}): (SqlObject & { readonly removal: string })[] {
  const quote = (name: string) => `\`${name.replaceAll('`', '``')}\``
  return [
    ...catalog.sources
      .filter(({ name }) => name !== 'KSQL_PROCESSING_LOG')
      .map(({ sql, kind, name }) => ({ ...parseSqlObject(sql), removal: `DROP ${kind} ${quote(name)};` })),
    ...catalog.queries
      .map(({ sql, id }) => ({ ...parseSqlObject(sql), removal: `TERMINATE ${quote(id)};` }))
      .filter(({ isInsert }) => isInsert),
  ]
}
