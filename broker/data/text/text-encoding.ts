/** The encodings in which Excel and Windows save text, by their names in `TextDecoder`. */
export const ENCODING_LABELS = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16',
  'utf-16be': 'UTF-16, big-endian',
  'windows-1252': 'Western European',
  'windows-1250': 'Central European',
  'windows-1251': 'Cyrillic',
  'windows-1253': 'Greek',
  'windows-1254': 'Turkish',
  'windows-1255': 'Hebrew',
  'windows-1256': 'Arabic',
  'windows-1257': 'Baltic',
  'windows-874': 'Thai',
  shift_jis: 'Japanese',
  gbk: 'Simplified Chinese',
  big5: 'Traditional Chinese',
  'euc-kr': 'Korean',
} as const

/** An encoding in which Loupe reads files. */
export type Encoding = keyof typeof ENCODING_LABELS

/** The names of all encodings. The cast is safe, because they are the keys of the type. */
export const ENCODINGS = Object.keys(ENCODING_LABELS) as Encoding[]
