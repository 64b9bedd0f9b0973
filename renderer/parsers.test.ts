import { expect, it } from 'vitest'
import { type FuzzedParser, fuzzParser } from '#broker/base/testing/fuzz-parser'
import { parseQuota } from '#logic/access/parse-quota'
import { MAX_LINK_CHARACTERS } from '#logic/app-links'
import { parseLink } from './domain/links/app-link.ts'
import { parseAcls } from './features/acls/transfer/acl-file.ts'
import { parseConfig } from './features/connect/editor/config-text.ts'
import { parseGroupFilter } from './features/groups/group-filter.ts'
import { parseTopicFilter } from './features/topics/topic-filter.ts'
import { parseHex } from './lib/bytes.ts'
import { formatJson, parseJson, tokenizeJson } from './lib/json-lossless.ts'

const PARSERS: Readonly<Record<string, FuzzedParser>> = {
  links: {
    parse: parseLink,
    length: MAX_LINK_CHARACTERS - 500,
    samples: ['loupe://cluster/a-1/topics/a%20b/?record=0-42&tab=["a",{"b":1}]', 'loupe://app/settings'],
  },
  'list filters': {
    parse: (text) => [parseTopicFilter(text), parseGroupFilter(text)],
    samples: ['orders* -"a b" rf:<3 size:>=1.5MB lag:>10k state:empty'],
  },
  'ACL files': {
    parse: parseAcls,
    samples: [
      'principal,host,resourceType,resourceName,pattern,operation,permission\nUser:a,*,TOPIC,"t",LITERAL,READ,ALLOW\n',
      '[{"principal":"User:a","host":"*","resourceType":"TOPIC","resourceName":"t","operation":"READ"}]',
      'kafka-acls --add --allow-principal User:a --consumer --topic t --group g\n',
      'Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=t, patternType=LITERAL)`:\n\t(principal=User:a, host=*, operation=READ, permissionType=ALLOW)\n',
    ],
  },
  quotas: { parse: (text) => parseQuota('producer_byte_rate', text), samples: ['1.5 MiB/s'] },
  hex: { parse: parseHex, samples: ['0x0a ff\n1B'] },
  JSON: {
    parse: (text) => {
      const result = parseJson(text)
      return [result.isOk && formatJson(result.root), tokenizeJson(text), parseConfig(text)]
    },
    samples: ['{"a": [1.0, {"b": "\\u00e9\\""}], "c": null}'],
  },
}

it.each(Object.entries(PARSERS))('no text crashes or freezes the parser of %s', (_, parser) => {
  expect(fuzzParser(parser)).toEqual([])
})
