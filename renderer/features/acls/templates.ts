/** Sets of ACLs for common clients. Each template grants only the permissions that the client needs. */
import { type Acl, ANY_NAME } from '#contract/acls'

/** What an ACL allows, without the principal. */
export type Rule = Pick<Acl, 'operation' | 'resourceType' | 'pattern' | 'resourceName'>

export interface TemplateField {
  readonly id: string
  readonly label: string
  readonly placeholder: string
  readonly suggests?: 'topics' | 'groups'
  /** False if the field can be empty. */
  readonly isRequired: boolean
}

export interface Template {
  readonly id: 'producer' | 'transactional' | 'consumer' | 'streams' | 'connect'
  readonly label: string
  readonly fields: readonly TemplateField[]
  /** Builds the rules. `textOf` returns the text that the user entered in a field. */
  readonly rulesFor: (textOf: (fieldId: string) => string) => readonly Rule[]
}

const topics = { id: 'topics', label: 'Topics', placeholder: 'orders, shop.*', suggests: 'topics' } as const

export const TEMPLATES: readonly [Template, ...Template[]] = [
  {
    id: 'producer',
    label: 'Producer',
    fields: [{ ...topics, isRequired: true }],
    rulesFor: (textOf) => rules(['WRITE'], 'TOPIC', textOf('topics')),
  },
  {
    id: 'transactional',
    label: 'Transactional producer',
    fields: [
      { ...topics, isRequired: true },
      { id: 'ids', label: 'Transactional ids', placeholder: 'billing-*', isRequired: true },
    ],
    rulesFor: (textOf) => [
      ...rules(['WRITE'], 'TOPIC', textOf('topics')),
      ...rules(['WRITE'], 'TRANSACTIONAL_ID', textOf('ids')),
    ],
  },
  {
    id: 'consumer',
    label: 'Consumer',
    fields: [
      { ...topics, isRequired: true },
      { id: 'groups', label: 'Groups', placeholder: 'billing', suggests: 'groups', isRequired: true },
    ],
    rulesFor: (textOf) => [
      ...rules(['READ'], 'TOPIC', textOf('topics')),
      ...rules(['READ'], 'GROUP', textOf('groups')),
    ],
  },
  {
    id: 'streams',
    label: 'Kafka Streams',
    fields: [
      { id: 'application', label: 'Application id', placeholder: 'order-totals', isRequired: true },
      { ...topics, id: 'inputs', label: 'Input topics', isRequired: true },
      { ...topics, id: 'outputs', label: 'Output topics', isRequired: false },
    ],
    rulesFor: (textOf) => {
      const application = textOf('application').trim()
      // The names of internal topics and transactional ids start with the application id.
      const internal = application === '' ? '' : `${application}-*`
      return [
        ...rules(['READ'], 'TOPIC', textOf('inputs')),
        ...rules(['WRITE'], 'TOPIC', textOf('outputs')),
        ...rules(['ALL'], 'TOPIC', internal),
        ...rules(['READ'], 'GROUP', application),
        ...rules(['WRITE'], 'TRANSACTIONAL_ID', internal),
      ]
    },
  },
  {
    id: 'connect',
    label: 'Kafka Connect',
    fields: [
      { id: 'group', label: 'group.id of the workers', placeholder: 'connect-cluster', isRequired: true },
      {
        id: 'internal',
        label: 'Topics for offsets, configs and status',
        placeholder: 'connect-*',
        isRequired: true,
      },
      { ...topics, id: 'sources', label: 'Topics that source connectors write', isRequired: false },
      { ...topics, id: 'sinks', label: 'Topics that sink connectors read', isRequired: false },
    ],
    rulesFor: (textOf) => [
      ...rules(['READ'], 'GROUP', textOf('group')),
      // Connect creates these topics and checks their cleanup.policy.
      ...rules(['READ', 'WRITE', 'CREATE', 'DESCRIBE_CONFIGS'], 'TOPIC', textOf('internal')),
      ...rules(['WRITE'], 'TOPIC', textOf('sources')),
      ...rules(['READ'], 'TOPIC', textOf('sinks')),
      // A sink connector uses the consumer group `connect-<connector name>`.
      ...(textOf('sinks').trim() === '' ? [] : rules(['READ'], 'GROUP', 'connect-*')),
    ],
  },
]

/**
 * Returns a rule for each operation and each name. Names are separated by commas or spaces. A trailing `*` makes the
 * name a prefix.
 */
export function rules(
  operations: readonly Rule['operation'][],
  resourceType: Rule['resourceType'],
  names: string,
): readonly Rule[] {
  return names
    .split(/[\s,]+/)
    .filter((name) => name !== '')
    .flatMap((name) => {
      const isPrefix = name !== ANY_NAME && name.endsWith('*')
      const resource = isPrefix
        ? ({ pattern: 'PREFIXED', resourceName: name.slice(0, -1) } as const)
        : ({ pattern: 'LITERAL', resourceName: name } as const)
      return operations.map((operation) => ({ operation, resourceType, ...resource }))
    })
}
