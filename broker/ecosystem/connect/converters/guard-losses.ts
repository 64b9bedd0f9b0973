/** Decides what a converter does with a record of which Connect's data model would lose a part. */

import { quoteValue } from '../../../data/index.ts'
import { type Data, DataError, observeLosses, type ReadLoss } from '../../../data/serde/index.ts'
import type { NoteChange } from '../plugin.ts'
import type { SettingDefinition, Settings } from '../settings.ts'

/** The default keeps the records of Java. A new sink of Protobuf or JSON Schema gets `fail` from `completeConfig`. */
export const LOSSES_SETTING = {
  name: 'loupe.losses',
  default: 'warn',
  choices: ['warn', 'fail'],
  doc: 'What happens to a record that Connect cannot represent exactly.',
} as const satisfies SettingDefinition

const KEEP_BYTES = 'To keep the record as bytes, use ByteArrayConverter.'
const TEXTS: Readonly<Record<ReadLoss['kind'], { readonly effect: string; readonly advice: string }>> = {
  undeclared: {
    effect: 'a property that the schema does not declare is dropped',
    advice: 'To keep it, declare it in the schema that the producer uses.',
  },
  fraction: { effect: 'a time is truncated to milliseconds', advice: KEEP_BYTES },
  unsigned: { effect: 'a uint64 of 2^63 or more becomes negative', advice: KEEP_BYTES },
}

/** Returns a function that runs a reader. It throws DataError for a loss, unless the settings accept losses. */
export function guardLosses(
  settings: Settings,
  { isKey, noteChange }: { readonly isKey: boolean; readonly noteChange?: NoteChange | undefined },
): (read: () => Data) => Data {
  const fails = settings.text(LOSSES_SETTING.name) === 'fail'
  const setting = `${isKey ? 'key' : 'value'}.converter.${LOSSES_SETTING.name}`
  return (read) => {
    const { result, losses } = observeLosses(read)
    for (const { kind, field } of losses) {
      const { effect, advice } = TEXTS[kind]
      // The name of an undeclared property is data, and there can be any number of them.
      const isDeclared = kind !== 'undeclared'
      if (fails)
        throw new DataError(
          `Connect cannot hold the field ${isDeclared ? field : quoteValue(field)}: ${effect}. ${advice} To accept the loss, set ${setting}=warn.`,
        )
      noteChange?.({ field: isDeclared ? field : '', cause: 'loss', effect, advice })
    }
    return result
  }
}
