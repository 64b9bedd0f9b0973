import { clampedInt64, int32, int64, message, string, uuid } from '../schema-dsl.ts'

/** A committed offset. */
export const offsetCommitValue = message({
  name: 'OffsetCommitValue',
  doc: 'A committed offset.',
  versions: '0-4',
  flexible: '4+',
  notes: {
    1: 'Adds the expiry time.',
    2: 'Removes the expiry time.',
    3: 'Adds the leader epoch.',
    4: 'Adds the topic id.',
  },
  fields: {
    offset: int64('0+', 'The committed offset: the next offset to read.'),
    leaderEpoch: int32('3+', 'Leader epoch of the last consumed record, or -1 if it is unknown.', {
      default: -1,
      ignorable: true,
    }),
    metadata: string('0+', 'Metadata that the client stores with the offset.'),
    commitTimestamp: clampedInt64('0+', 'Time of the commit, in ms since 1970.'),
    expireTimestamp: clampedInt64(
      '1',
      "Expiry time of the offset, in ms since 1970, or -1 for the broker's default.",
      {
        default: -1,
        ignorable: true,
      },
    ),
    topicId: uuid('4+', 'The topic id, or the zero UUID if it is unknown.', { tag: 0, ignorable: true }),
  },
})
