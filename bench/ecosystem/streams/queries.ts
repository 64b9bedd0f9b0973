/** Queries in the shape of Nexmark's. `e2e/interop/java/BenchStreams.java` has the same queries for Kafka Streams. */

export const QUERIES = {
  q1: {
    title: 'projection',
    topics: ['bids'],
    kind: 'STREAM',
    sql: 'SELECT auction, bidder, price * 908 / 1000 AS price, extra FROM bids',
  },
  q2: {
    title: 'filter',
    topics: ['bids'],
    kind: 'STREAM',
    sql: 'SELECT auction, price FROM bids WHERE price % 123 = 0',
  },
  q5: {
    title: 'hopping count',
    topics: ['bids'],
    kind: 'TABLE',
    sql: 'SELECT auction, COUNT(*) AS total FROM bids WINDOW HOPPING (SIZE 10 SECONDS, ADVANCE BY 2 SECONDS, GRACE PERIOD 0 SECONDS) GROUP BY auction',
  },
  q7: {
    title: 'tumbling maximum',
    topics: ['bids'],
    kind: 'TABLE',
    sql: 'SELECT auction, MAX(price) AS total FROM bids WINDOW TUMBLING (SIZE 10 SECONDS, GRACE PERIOD 0 SECONDS) GROUP BY auction',
  },
  q8: {
    title: 'stream join',
    topics: ['persons', 'auctions'],
    kind: 'STREAM',
    sql: 'SELECT p.id, p.name AS name, a.reserve AS reserve FROM persons p JOIN auctions a WITHIN 10 SECONDS GRACE PERIOD 1 HOUR ON p.id = a.seller',
  },
  q11: {
    title: 'sessions',
    topics: ['bids'],
    kind: 'TABLE',
    sql: 'SELECT bidder, COUNT(*) AS total FROM bids WINDOW SESSION (10 SECONDS, GRACE PERIOD 1 HOUR) GROUP BY bidder',
  },
  q13: {
    title: 'table lookup',
    topics: ['bids', 'auctions'],
    kind: 'STREAM',
    sql: 'SELECT b.auction, b.price AS price, a.item AS item FROM bids b JOIN auction_table a ON b.auction = a.id',
  },
  q17: {
    title: 'aggregates without windows',
    topics: ['bids'],
    kind: 'TABLE',
    sql: 'SELECT auction, COUNT(*) AS bids, MIN(price) AS low, MAX(price) AS high, SUM(price) AS total FROM bids GROUP BY auction',
  },
  q21: {
    title: 'regular expression',
    topics: ['bids'],
    kind: 'STREAM',
    sql: "SELECT auction, REGEXP_EXTRACT('(&|^)channel_id=([^&]*)', url, 2) AS channel FROM bids",
  },
  restore: {
    title: 'restore',
    topics: ['visits'],
    kind: 'TABLE',
    sql: 'SELECT id, COUNT(*) AS total FROM visits GROUP BY id',
  },
} as const

/** These run without the cache, on the topics with the prefix `LIVE_PREFIX`. */
export const LIVE_QUERIES = {
  rekey: {
    title: 're-key',
    kind: 'STREAM',
    sql: 'SELECT bidder, price FROM bids PARTITION BY bidder',
  },
  count: {
    title: 'count',
    kind: 'TABLE',
    sql: 'SELECT bidder, COUNT(*) AS total FROM bids GROUP BY bidder',
  },
} as const
export const LIVE_PREFIX = 'live-'

export type QueryName = keyof typeof QUERIES
export type LiveQueryName = keyof typeof LIVE_QUERIES

/** Returns the statements for a query. The names of the source topics start with `prefix`. */
export function statementsFor(
  name: QueryName | LiveQueryName,
  { prefix, sink }: { readonly prefix: string; readonly sink: string },
): string[] {
  const topic = (topicName: string) => `WITH (KAFKA_TOPIC='${prefix}${topicName}', VALUE_FORMAT='JSON')`
  const auction = 'item STRING, seller BIGINT, reserve BIGINT, description STRING'
  const { kind, sql } = { ...QUERIES, ...LIVE_QUERIES }[name]
  return [
    `CREATE STREAM persons (id BIGINT KEY, name STRING, email STRING, city STRING) ${topic('persons')};`,
    `CREATE STREAM auctions (id BIGINT KEY, ${auction}) ${topic('auctions')};`,
    `CREATE TABLE auction_table (id BIGINT PRIMARY KEY, ${auction}) ${topic('auctions')};`,
    `CREATE STREAM bids (auction BIGINT KEY, bidder BIGINT, price BIGINT, url STRING, extra STRING) ${topic('bids')};`,
    `CREATE STREAM visits (id BIGINT KEY, page BIGINT) ${topic('visits')};`,
    `CREATE ${kind} result WITH (KAFKA_TOPIC='${sink}') AS ${sql} EMIT CHANGES;`,
  ]
}
