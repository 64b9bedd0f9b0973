/**
 * A faulty and a corrected program for each finding. A program is a list of steps, which a small driver runs with a
 * stock client. `@` stands for the program's own name, which is also its client id, group and topic. A driver ends
 * without closing its clients.
 *
 *     producer ID SETTING…   send ID TOPIC COUNT [BYTES]   init ID   begin ID   commit ID   abort ID
 *     consumer ID TOPIC SETTING…   join ID…   read ID COUNT [commit|short]   store ID   sleep MS   close ID
 *     rewind ID   poll ID MS
 */
import type { FindingKind } from '../../../broker/model/applications/application.ts'

export type Library = 'java' | 'librdkafka' | 'kafkajs'

export interface FindingCase {
  readonly kind: FindingKind
  readonly faulty: string
  readonly corrected: string
  /** The API whose first answer is lost. */
  readonly losesAnswerOf?: string
  /** If true, the first write is refused. */
  readonly refusesWrite?: boolean
  /** The committed records that each program must leave. */
  readonly recordCounts?: { readonly faulty: number; readonly corrected: number }
}

/** Another writer has put this many records with the keys `key0`, `key1`… into the topics that start with `filled`. */
export const FILLED_COUNT = 40

export function listCases(library: Library): FindingCase[] {
  const write = (settings: string, what = '@ 1') => `producer p ${settings}; send p ${what}; close p`
  const plain = 'enable.idempotence=false acks=all'
  const safe = 'enable.idempotence=true'
  const begin = (id: string, transactionalId = '@') =>
    `producer ${id} transactional.id=${transactionalId}; init ${id}; begin ${id}; send ${id} @ 3`
  const manual = 'consumer c filled.@ enable.auto.commit=false'
  const readAborted = (isolation: string, count: number) =>
    `${begin('p')}; abort p; begin p; send p @ 1; commit p; consumer c @ isolation.level=${isolation}; read c ${count}; close c`
  const pollLate = (limitMs: number) =>
    `consumer c filled.@ max.poll.interval.ms=${limitMs} session.timeout.ms=6000; read c 1; sleep 9000`
  const partitioners = {
    java: { faulty: 'partitioner.ignore.keys=true', corrected: '' },
    librdkafka: { faulty: '', corrected: 'partitioner=murmur2_random' },
    kafkajs: { faulty: 'partitioner=legacy', corrected: '' },
  }[library]
  return [
    {
      kind: 'duplicates',
      faulty: write(plain),
      corrected: write(safe),
      losesAnswerOf: 'Produce',
      recordCounts: { faulty: 2, corrected: 1 },
    },
    { kind: 'no-idempotence', faulty: write(plain), corrected: write(safe) },
    { kind: 'acks-0', faulty: write('enable.idempotence=false acks=0'), corrected: write(plain) },
    { kind: 'acks-1', faulty: write('enable.idempotence=false acks=1'), corrected: write(plain) },
    {
      kind: 'split-keys',
      faulty: write(partitioners.faulty, `filled.@ ${FILLED_COUNT}`),
      corrected: write(partitioners.corrected, `filled.@ ${FILLED_COUNT}`),
    },
    {
      kind: 'producer-per-record',
      faulty: `${write(plain)};`.repeat(12),
      corrected: `producer p; ${'send p @ 1;'.repeat(12)} close p`,
    },
    {
      kind: 'record-too-large',
      faulty: write(plain, '@ 1 50000'),
      corrected: write(`${plain} compression.type=${library === 'kafkajs' ? 'gzip' : 'zstd'}`, '@ 1 50000'),
      recordCounts: { faulty: 0, corrected: 1 },
    },
    { kind: 'topic-typo', faulty: write(plain, 'filed.@ 1'), corrected: write(plain, 'filled.@ 1') },
    { kind: 'denied', faulty: write(plain, 'forbidden 1'), corrected: write(plain) },
    {
      kind: 'open-transaction',
      faulty: begin('p'),
      corrected: `${begin('p')}; commit p; ${library === 'kafkajs' ? 'producer p transactional.id=@;' : ''} begin p; send p @ 2; commit p`,
      losesAnswerOf: 'EndTxn',
      recordCounts: { faulty: 0, corrected: 5 },
    },
    {
      kind: 'shared-transactional-id',
      faulty: `${begin('p')}; ${begin('q')}; commit q; commit p`,
      corrected: `${begin('p')}; ${begin('q', '@.other')}; commit q; commit p`,
      recordCounts: { faulty: 3, corrected: 6 },
    },
    {
      kind: 'aborted-reads',
      faulty: readAborted('read_uncommitted', 4),
      corrected: readAborted('read_committed', 1),
    },
    {
      kind: 'commit-per-record',
      faulty: `${manual}; read c ${FILLED_COUNT} commit; close c`,
      corrected: `${manual}; read c ${FILLED_COUNT}; store c; close c`,
    },
    {
      kind: 'never-commits',
      faulty: `${manual}; read c ${FILLED_COUNT}; close c`,
      corrected: `consumer c filled.@; read c ${FILLED_COUNT}; close c`,
    },
    // kafkajs has no poll loop, and reports a slow handler only through its session.
    library === 'kafkajs'
      ? {
          kind: 'poll-interval',
          faulty: 'consumer c filled.@ session.timeout.ms=6000 first.record.ms=9000; join c; join c',
          corrected: 'consumer c filled.@ first.record.ms=9000; read c 2',
        }
      : {
          kind: 'poll-interval',
          faulty: `${pollLate(6_000)}; join c; close c`,
          corrected: `${pollLate(300_000)}; close c`,
        },
    {
      kind: 'rebalance-loop',
      faulty: 'consumer c @; join c; close c;'.repeat(5),
      corrected: 'consumer c @; join c; close c',
    },
    {
      kind: 'mixed-subscriptions',
      faulty: 'consumer c @; consumer d filled.@; join c d',
      corrected: 'consumer c @; consumer d filled.@ group.id=@.other; join c d',
    },
    {
      kind: 'idle-members',
      faulty: 'consumer c @; consumer d @; join c d',
      corrected: 'consumer c filled.@; consumer d filled.@; join c d',
    },
    ...(library === 'kafkajs' ? [] : listProgressCases(library)),
  ]
}

/** `client-mistakes.integration.test.ts` has these for kafkajs. */
function listProgressCases(library: Library): FindingCase[] {
  const manual = 'producer p; consumer c @ enable.auto.commit=false;'
  const commitEach = (how: string) =>
    `${manual} ${`send p @ 1; read c 1 ${how}; sleep 1500;`.repeat(3)} close c; close p`
  const retry = (count: number) => `${manual} send p @ 1; ${'read c 1; rewind c;'.repeat(count)} read c 1`
  const resetTo = (place: string) =>
    `consumer c filled.@ auto.offset.reset=${place}; join c; poll c 15000; close c`
  const writeKeys = (setting: string) =>
    `producer p ${setting}; ${'send p filled.@ 11; sleep 200;'.repeat(8)} close p`
  const writeTwice = (retries: number) =>
    `producer p enable.idempotence=false retries=${retries}; send p @ 1 1; send p @ 1 2; close p`
  const random = 'partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner'
  return [
    { kind: 'commit-off-by-one', faulty: commitEach('short'), corrected: commitEach('commit') },
    { kind: 'stuck-record', faulty: retry(17), corrected: `${retry(3)}; store c; close c` },
    { kind: 'reset-skipped', faulty: resetTo('latest'), corrected: resetTo('earliest') },
    {
      kind: 'spread-keys',
      faulty: writeKeys(library === 'java' ? random : 'partitioner=random sticky.partitioning.linger.ms=0'),
      corrected: writeKeys(library === 'java' ? '' : 'partitioner=murmur2_random'),
    },
    {
      kind: 'producer-per-request',
      faulty: 'producer p linger.ms=1000; send p @ 3; close p;'.repeat(25),
      corrected: `producer p; ${'send p @ 3;'.repeat(25)} close p`,
    },
    { kind: 'refused-not-resent', faulty: writeTwice(0), corrected: writeTwice(5), refusesWrite: true },
  ]
}
