/**
 * Splits the difference of a connector or a role into what promoting adds, what it removes, and what it never changes.
 * The change of a removal contains the additions, so it replaces their change. It does no I/O.
 */

import type { ClusterChange } from '#contract/kafka/changes'
import type { ClusterDifference } from '#contract/kafka/config-files'
import type { ConnectorConfig } from '#contract/kafka/connect'
import {
  expandRole,
  formatRole,
  NamedResourceType,
  type RoleDefinition,
  RoleResourceType,
} from '#contract/kafka/roles'
import { listChangedSettings, maskSecrets } from '#logic/connect/connector-secrets'
import type { ClusterState, ConnectorState } from '../cluster-state.ts'
import { toPortableConfig } from '../format-state.ts'
import { splitSchemaDifference } from './split-schema-difference.ts'

/** Settings that say how a connector works. Any other may say where, because each plugin has its own names. */
const BEHAVIOUR_SETTING =
  /^(topics|groups|errors|transforms|predicates|auto|pk|behavior|topic\.creation)(\.|$)|(^|\.)(converter|max|retries|mode|enabled?|ms|seconds|size|bytes|records|rows|codec|compression\.type|format)$/
const SYSTEM_SETTING =
  /ur[il]|host|server|endpoint|address|path|file|bucket|user|auth|ssl|sasl|(table|database|index)\.name/i
const SYSTEM_VALUE = /:\/\/|\$\{[\w-]+:/
const LIST_SETTINGS = ['topics', 'groups', 'transforms', 'predicates']

export function splitDifference(difference: ClusterDifference, target: ClusterState): ClusterDifference[] {
  const { change, name } = difference
  if (change?.type === 'role' && change.definition !== null) {
    const current = target.role.get(name)?.definition
    const rows =
      current === undefined
        ? [difference]
        : splitRole({ ...difference, change }, { wanted: change.definition, current })
    // An addition writes the whole role, so it would undo a later grant or revocation on the target.
    const basedOn = current === undefined ? null : formatRole(current)
    return rows.map((row) =>
      row.change?.type === 'role' && !row.isRemoval ? { ...row, change: { ...row.change, basedOn } } : row,
    )
  }
  const schema = difference.kind === 'schema' ? target.schema.get(name) : undefined
  if (schema !== undefined) return splitSchemaDifference(difference, schema)
  const connector = target.connector.get(name)
  if (change?.type === 'connectorState')
    return change.state === 'RUNNING' || connector?.state === 'STOPPED'
      ? [
          {
            ...difference,
            change: null,
            note: 'Check its settings, and change its state under Connect, or with loupe connectors.',
          },
        ]
      : [{ ...difference, isRemoval: true }]
  if (change?.type !== 'saveConnector') return [difference]
  if (connector !== undefined) return splitConnector({ ...difference, change }, connector)
  return [
    {
      ...difference,
      change: { ...change, createAs: 'STOPPED' },
      note: 'The connector is created in the stopped state. Its settings may point to the systems of the source.',
    },
  ]
}

type DifferenceOf<Type> = ClusterDifference & { readonly change: Extract<ClusterChange, { type: Type }> }

function splitConnector(
  { change, ...difference }: DifferenceOf<'saveConnector'>,
  connector: ConnectorState,
): ClusterDifference[] {
  const wanted = change.config
  const current = maskSecrets(connector.config)
  const names = listChangedSettings(current, wanted).sort()
  const isOfSystem = (name: string) =>
    !BEHAVIOUR_SETTING.test(name) ||
    SYSTEM_SETTING.test(name) ||
    SYSTEM_VALUE.test(`${wanted[name]} ${current[name]}`)
  // A new converter or transform would fail without a setting that stays behind.
  const lacksSetting = (name: string) =>
    /^transforms$|converter$/.test(name) &&
    names.some((other) => other.startsWith(`${name}.`) && isOfSystem(other) && !(other in current))
  const keptNames = names.filter(
    (name) => names.includes('connector.class') || isOfSystem(name) || lacksSetting(name),
  )
  const toItems = (text = '') =>
    text
      .split(',')
      .map((item) => item.trim())
      .filter(Boolean)
  const losesItem = (name: string) =>
    LIST_SETTINGS.includes(name) &&
    toItems(current[name]).some((item) => !toItems(wanted[name]).includes(item))
  const promotedNames = names.filter((name) => !keptNames.includes(name))
  const removedNames = promotedNames.filter((name) => !(name in wanted) || losesItem(name))
  const addedNames = promotedNames.filter((name) => !removedNames.includes(name))
  const toChange = (selection: readonly string[]) => ({
    ...change,
    config: Object.fromEntries([
      ...Object.entries(current).filter(([name]) => !selection.includes(name)),
      ...Object.entries(wanted).filter(([name]) => selection.includes(name)),
    ]),
  })
  const toRows = (
    selection: readonly string[],
    fields: Pick<ClusterDifference, 'change'> & Partial<ClusterDifference>,
  ) => {
    const format = (config: ConnectorConfig) =>
      Object.entries(toPortableConfig(difference.name, config))
        .flatMap(([name, value]) => (selection.includes(name) ? `${name}=${value}` : []))
        .join('\n') || null
    return selection.length === 0
      ? []
      : [{ ...difference, source: format(wanted), target: format(connector.config), ...fields }]
  }
  return [
    ...toRows(addedNames, { change: toChange(addedNames) }),
    ...toRows(removedNames, {
      property: 'extra settings',
      change: toChange(promotedNames),
      isRemoval: true,
      note: addedNames.length > 0 ? 'Removing its extra settings also promotes its definition.' : null,
    }),
    ...toRows(keptNames, {
      property: 'own settings',
      change: null,
      note: `These settings are not changed, because they may be specific to each environment: ${keptNames.join(', ')}.`,
    }),
  ]
}

function splitRole(
  difference: DifferenceOf<'role'>,
  { wanted, current }: Record<'wanted' | 'current', RoleDefinition>,
): ClusterDifference[] {
  const removal = { ...difference, property: 'extra grants', isRemoval: true }
  // Merging would give the source's principals operations that neither side gives them.
  if (
    RoleResourceType.options.some((type) =>
      current.permissions[type]?.some((each) => !wanted.permissions[type]?.includes(each)),
    )
  )
    return [removal]
  const wantedAcls = expandRole(wanted)
  if ([...expandRole(current).keys()].every((key) => wantedAcls.has(key))) return [difference]
  const bindings = [
    ...Map.groupBy([...current.bindings, ...wanted.bindings], ({ principal }) => principal),
  ].map(([principal, group]) => ({
    principal,
    patterns: Object.fromEntries(
      NamedResourceType.options.map((type) => [
        type,
        [...new Set(group.flatMap(({ patterns }) => patterns[type] ?? []))],
      ]),
    ),
  }))
  const definition = { permissions: wanted.permissions, bindings }
  if (formatRole(definition) === formatRole(current)) return [removal]
  return [
    {
      ...difference,
      change: { ...difference.change, definition },
      note: 'The bindings of the target are kept.',
    },
    removal,
  ]
}
