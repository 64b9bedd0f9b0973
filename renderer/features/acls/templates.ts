/** ACL templates for common types of clients. Each template grants only the permissions that the client needs. */
import { ACL_WILDCARD, type Acl } from '#contract/kafka/acls'

/** The operation and the resource pattern of an ACL, without its principal, host and permission type. */
export type AclRule = Pick<Acl, 'operation' | 'resourceType' | 'pattern' | 'resourceName'>

export interface TemplateField {
  readonly id: string
  readonly label: string
  readonly placeholder: string
  readonly suggestionSource?: 'topics' | 'groups'
  /** False if the field can be empty. */
  readonly isRequired: boolean
}

export interface Template {
  readonly id: 'producer' | 'transactional' | 'consumer' | 'streams' | 'connect'
  readonly label: string
  readonly fields: readonly TemplateField[]
  /** Builds the rules. `getFieldText` returns the text that the user entered in a field. */
  readonly rulesFor: (getFieldText: (fieldId: string) => string) => readonly AclRule[]
}

const topicsField = {
  id: 'topics',
  label: 'Topics',
  placeholder: 'orders, shop.*',
  suggestionSource: 'topics',
} as const

export const TEMPLATES: readonly [Template, ...Template[]] = [
  {
    id: 'producer',
    label: 'Producer',
    fields: [{ ...topicsField, isRequired: true }],
    rulesFor: (getFieldText) => createRules(['WRITE'], 'TOPIC', getFieldText('topics')),
  },
  {
    id: 'transactional',
    label: 'Transactional producer',
    fields: [
      { ...topicsField, isRequired: true },
      { id: 'ids', label: 'Transactional ids', placeholder: 'billing-*', isRequired: true },
    ],
    rulesFor: (getFieldText) => [
      ...createRules(['WRITE'], 'TOPIC', getFieldText('topics')),
      ...createRules(['WRITE'], 'TRANSACTIONAL_ID', getFieldText('ids')),
    ],
  },
  {
    id: 'consumer',
    label: 'Consumer',
    fields: [
      { ...topicsField, isRequired: true },
      { id: 'groups', label: 'Groups', placeholder: 'billing', suggestionSource: 'groups', isRequired: true },
    ],
    rulesFor: (getFieldText) => [
      ...createRules(['READ'], 'TOPIC', getFieldText('topics')),
      ...createRules(['READ'], 'GROUP', getFieldText('groups')),
    ],
  },
  {
    id: 'streams',
    label: 'Kafka Streams',
    fields: [
      { id: 'application', label: 'Application id', placeholder: 'order-totals', isRequired: true },
      { ...topicsField, id: 'inputs', label: 'Input topics', isRequired: true },
      { ...topicsField, id: 'outputs', label: 'Output topics', isRequired: false },
    ],
    rulesFor: (getFieldText) => {
      const applicationId = getFieldText('application').trim()
      // The names of internal topics and transactional ids start with the application id.
      const internalNamePattern = applicationId === '' ? '' : `${applicationId}-*`
      return [
        ...createRules(['READ'], 'TOPIC', getFieldText('inputs')),
        ...createRules(['WRITE'], 'TOPIC', getFieldText('outputs')),
        ...createRules(['ALL'], 'TOPIC', internalNamePattern),
        ...createRules(['READ'], 'GROUP', applicationId),
        ...createRules(['WRITE'], 'TRANSACTIONAL_ID', internalNamePattern),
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
      { ...topicsField, id: 'sources', label: 'Topics that source connectors write', isRequired: false },
      { ...topicsField, id: 'sinks', label: 'Topics that sink connectors read', isRequired: false },
    ],
    rulesFor: (getFieldText) => [
      ...createRules(['READ'], 'GROUP', getFieldText('group')),
      // Connect creates these topics and checks their `cleanup.policy`.
      ...createRules(['READ', 'WRITE', 'CREATE', 'DESCRIBE_CONFIGS'], 'TOPIC', getFieldText('internal')),
      ...createRules(['WRITE'], 'TOPIC', getFieldText('sources')),
      ...createRules(['READ'], 'TOPIC', getFieldText('sinks')),
      // A sink connector uses the consumer group `connect-<connector name>`.
      ...(getFieldText('sinks').trim() === '' ? [] : createRules(['READ'], 'GROUP', 'connect-*')),
    ],
  },
]

/**
 * Returns a rule for each combination of operation and name. Names are separated by commas or spaces. A trailing `*`
 * makes the name a prefix.
 */
export function createRules(
  operations: readonly AclRule['operation'][],
  resourceType: AclRule['resourceType'],
  names: string,
): readonly AclRule[] {
  return names
    .split(/[\s,]+/)
    .filter((name) => name !== '')
    .flatMap((name) => {
      const isPrefix = name !== ACL_WILDCARD && name.endsWith('*')
      const resource = isPrefix
        ? ({ pattern: 'PREFIXED', resourceName: name.slice(0, -1) } as const)
        : ({ pattern: 'LITERAL', resourceName: name } as const)
      return operations.map((operation) => ({ operation, resourceType, ...resource }))
    })
}
