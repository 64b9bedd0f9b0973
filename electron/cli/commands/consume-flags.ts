/** The flags of `loupe consume`, some of which `copy` and `export` share. */
import { MAX_SCAN_RECORDS } from '#contract/kafka/messages'
import { FormatName } from '#contract/payload-formats'
import {
  CHANGE_FLAGS,
  choiceFlag,
  FORMAT_FLAGS,
  integerFlag,
  listFlag,
  switchFlag,
  textFlag,
} from '../flags.ts'
import { OWN_FORMAT_FLAGS } from '../records/format-flags.ts'

export const CONSUME_FLAGS = {
  from: textFlag(
    'POSITION',
    'earliest (default), latest, an offset, a time, or group:ID for the offsets of a group',
  ),
  to: textFlag('POSITION', 'stop before this offset or time (default: the current end)'),
  'read-to-end': switchFlag(
    'search past a time in --to for late records even if the broker sets the timestamps',
  ),
  partition: { ...listFlag('N', 'read only this partition'), short: 'p' },
  limit: {
    ...integerFlag('stop after this many records', { min: 1, max: Number.MAX_SAFE_INTEGER }),
    short: 'n',
  },
  last: integerFlag('print only this many of the newest records', { min: 1, max: MAX_SCAN_RECORDS }),
  'topic-pattern': textFlag(
    'REGEX',
    'read the topics whose full name matches; with --follow, this includes new topics',
  ),
  follow: { ...switchFlag('keep printing new records'), short: 'f' },
  filter: listFlag('CONDITION', 'a text to search for, or a condition such as "total > 100"'),
  where: textFlag(
    'SCRIPT',
    'a JavaScript condition with key, value, headers, partition, offset and timestamp',
  ),
  'case-sensitive': switchFlag('make filters case-sensitive'),
  'read-uncommitted': switchFlag('include records of open and aborted transactions'),
  'key-format': choiceFlag('how to decode keys', FormatName.options, undefined),
  'value-format': { ...choiceFlag('', FormatName.options, undefined), description: 'the same for values' },
  ...OWN_FORMAT_FLAGS,
  format: choiceFlag(
    'the output format: json prints one record per line, raw prints each value as a line of text, and bytes prints the stored values',
    ['table', 'json', 'csv', 'raw', 'bytes'],
    'table',
  ),
  print: textFlag('TEMPLATE', "print each record as kcat -f does, such as '%p %o %k %s\\n'"),
  spreadsheet: FORMAT_FLAGS.spreadsheet,
  view: textFlag('NAME', 'use a view that was saved in the app, or the file of an exported view'),
  group: { ...textFlag('ID', 'join this consumer group, and commit the printed records'), short: 'G' },
  ...CHANGE_FLAGS,
}
