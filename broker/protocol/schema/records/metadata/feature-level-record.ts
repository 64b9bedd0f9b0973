import { int16, message, string } from '../../schema-dsl.ts'

/** The finalized level of a feature has changed. */
export const featureLevelRecord = message({
  name: 'FeatureLevelRecord',
  doc: 'The finalized level of a feature has changed.',
  versions: '0',
  flexible: '0+',
  recordType: 12,
  fields: {
    name: string('0+', 'The feature name.'),
    featureLevel: int16('0+', 'The finalized level, or 0 if the feature is disabled.'),
  },
})
