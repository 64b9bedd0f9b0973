/** Turns files into the state that they describe. It does no I/O. */

import { z } from 'zod'
import { toDotPath } from 'zod/v4/core'
import { KsqlError, splitStatements } from '#broker/ecosystem/ksql/index'
import { ObjectKind } from '#contract/kafka/config-files'
import { findRoleProblem } from '#contract/kafka/roles'
import { TopicName } from '#contract/values'
import { replaceSecrets } from '#logic/connect/connector-secrets'
import { lineNumberAt } from '#logic/files/text-file'
import { type OwnerFacts, parseSqlObject } from '../cluster/index.ts'
import {
  type ConnectorState,
  createEmptyState,
  type ReferencedVersion,
  toSecretPlaceholder,
  toVersionName,
} from './cluster-state.ts'
import { KafkaMirrorMaker2, listMirrorConnectors } from './mirror-resource.ts'
import { type FieldPath, type Resource, readDocuments } from './read-documents.ts'
import { describeUnknown } from './resource-fields.ts'
import {
  KafkaConnector,
  KafkaTopic,
  KafkaUser,
  LOUPE_KINDS,
  LOUPE_VERSION,
  QUOTA_FIELDS,
  Role,
  Schema,
  Secret,
  STRIMZI_VERSIONS,
  StreamingSql,
  toConnectorState,
} from './resource-kinds.ts'
import { checkClusterLabels, findReasonToLeave, listIgnoredParts, listWorkers } from './strimzi-extras.ts'

/** They describe servers, which Loupe does not deploy. */
const SERVER_KINDS = [
  'Kafka',
  'KafkaNodePool',
  'KafkaConnect',
  'KafkaBridge',
  'KafkaRebalance',
  'KafkaMirrorMaker',
]

/** Other operators define the same objects with kinds of their own, and templates contain them. */
const OBJECT_KIND = /topic|user|acl|schema|connector|^(Template|HelmRelease)$/i

const SOPS_PREFIX = 'ENC[AES256_GCM,'

const Header = z.object({ apiVersion: z.string(), kind: z.string() })

export class ConfigFiles {
  readonly state = createEmptyState()
  readonly referencedVersions: ReferencedVersion[] = []
  readonly problems: string[] = []
  readonly warnings: string[] = []
  /** The inputs that may define objects, but are not understood. Pruning would delete those objects. */
  readonly skippedInputs: string[] = []
  readonly workers: OwnerFacts['workers']
  readonly #resources = new Map<string, Resource>()
  /** By `NAME/KEY`. A problem counts only if a resource uses the value. */
  readonly #secrets = new Map<string, { readonly value: string } | { readonly problem: string }>()
  readonly #readers = new Map<string, (resource: Resource) => void>([
    ['KafkaTopic', (resource) => this.#readTopic(resource)],
    ['KafkaUser', (resource) => this.#readUser(resource)],
    ['KafkaConnector', (resource) => this.#readConnector(resource)],
    ['Schema', (resource) => this.#readSchema(resource)],
    ['KafkaMirrorMaker2', (resource) => this.#readMirrors(resource)],
    ['Role', (resource) => this.#readRole(resource)],
    ['StreamingSql', (resource) => this.#readSql(resource)],
  ])
  readonly kinds = [...this.#readers.keys()]
  /** The `Kafka` and `KafkaNodePool` resources. Only a cluster that is about to start can use them. */
  readonly servers: (Resource & { readonly kind: string })[] = []

  constructor(files: readonly { readonly name: string; readonly text: string }[]) {
    const documents = files.map(readDocuments)
    this.problems.push(...documents.flatMap(({ problems }) => problems))
    const resources = documents.flatMap((document) => document.resources)
    const isSecret = ({ value }: Resource) => Header.safeParse(value).data?.kind === 'Secret'
    for (const resource of resources) if (isSecret(resource)) this.#readSecret(resource)
    for (const resource of resources) if (!isSecret(resource)) this.#read(resource)
    this.workers = resources.flatMap(listWorkers)
    this.problems.push(...checkClusterLabels(resources))
    // A failed template or download leaves an empty file.
    for (const { name, text } of files) if (text.trim() === '') this.skippedInputs.push(`${name} is empty.`)
    for (const kind of ObjectKind.options)
      for (const name of this.state[kind].keys()) {
        const resource = this.#resources.get(`${kind} ${name}`)
        const reason = resource && findReasonToLeave(resource)
        if (!reason) continue
        this.state[kind].delete(name)
        this.warnings.push(`${resource.locate([])}: Skipped, because the ${kind} ${name} ${reason}.`)
      }
  }

  get isEmpty(): boolean {
    return this.#resources.size === 0
  }

  /** Returns `FILE:LINE` of a field of `spec`, or null if no file defines the object. */
  locate(kind: ObjectKind, name: string, path: FieldPath = []): string | null {
    return this.#resources.get(`${kind} ${name}`)?.locate(path.length === 0 ? [] : ['spec', ...path]) ?? null
  }

  #read(resource: Resource): void {
    const header = this.parse(Header, resource)
    if (header === null) return
    const { apiVersion, kind } = header
    const read = apiVersion.includes('.k8s.io/') ? undefined : this.#readers.get(kind) // Kubernetes has a Role too
    const versions: readonly string[] = LOUPE_KINDS.includes(kind) ? [LOUPE_VERSION] : STRIMZI_VERSIONS
    const place = resource.locate(['kind'])
    const ignoredParts = read === undefined ? [] : listIgnoredParts(resource)
    if (ignoredParts.length > 0)
      this.warnings.push(
        `${place}: Ignored, because only Strimzi's operator uses them: ${ignoredParts.join(', ')}.`,
      )
    if (read === undefined && !apiVersion.includes('.k8s.io/') && OBJECT_KIND.test(kind))
      this.skippedInputs.push(`${place}: The ${kind} of ${apiVersion} is not read.`)
    if (read !== undefined && versions.includes(apiVersion)) read(resource)
    else if (read !== undefined)
      this.problems.push(
        `${resource.locate(['apiVersion'])}: ${kind} needs the apiVersion ${versions.join(' or ')}.`,
      )
    else if (/^(kafka\.strimzi\.io|loupe)\//.test(apiVersion) && !SERVER_KINDS.includes(kind))
      this.problems.push(`${place}: ${describeUnknown(`kind ${kind}`, kind, this.kinds)}`)
    else if (kind === 'Kafka' || kind === 'KafkaNodePool') this.servers.push({ ...resource, kind })
    else this.warnings.push(`${place}: Skipped, because Loupe does not apply the kind ${kind}.`)
  }

  #readSecret(resource: Resource): void {
    const secret = this.parse(Secret, resource)
    if (secret === null) return
    const { name } = secret.metadata
    const place = resource.locate([])
    const texts = { ...secret.data, ...secret.stringData }
    if (Object.values(texts).some((text) => text.startsWith(SOPS_PREFIX))) {
      this.warnings.push(
        `${place}: Skipped, because the Secret ${name} is encrypted with SOPS. Decrypt it, or provide its passwords in environment variables.`,
      )
      return
    }
    for (const [key, text] of Object.entries(texts)) {
      const value = Object.hasOwn(secret.stringData, key) ? text : decodeBase64Text(text)
      const entry =
        value === null
          ? {
              problem: `${place}: The key ${key} of the Secret ${name} is not base64-encoded text. Plain text belongs in stringData.`,
            }
          : { value }
      const earlier = this.#secrets.get(`${name}/${key}`)
      this.#secrets.set(
        `${name}/${key}`,
        earlier === undefined || ('value' in earlier && earlier.value === value)
          ? entry
          : {
              problem: `${place}: Another Secret ${name} has a different value for the key ${key}. Namespaces are ignored.`,
            },
      )
    }
    this.warnings.push(`${place}: The Secret ${name} is not encrypted. Keep it out of version control.`)
  }

  #findSecret(reference: { readonly owner: string; readonly key: string }): string {
    const entry = this.#secrets.get(`${reference.owner}/${reference.key}`) ?? { value: '' }
    if ('problem' in entry) this.problems.push(entry.problem)
    return ('value' in entry && entry.value) || toSecretPlaceholder(reference)
  }

  #readTopic(resource: Resource): void {
    const topic = this.parse(KafkaTopic, resource)
    if (topic === null) return
    const { topicName: name = topic.metadata.name, partitions = null, replicas = null, config } = topic.spec
    const [issue] = TopicName.safeParse(name).error?.issues ?? []
    if (issue !== undefined)
      this.problems.push(
        `${resource.locate(['metadata', 'name'])}: ${name} is not a topic name. ${issue.message}`,
      )
    this.#define('topic', name, resource)
    this.state.topic.set(name, { partitionCount: partitions, replicationFactor: replicas, configs: config })
  }

  #readUser(resource: Resource): void {
    const user = this.parse(KafkaUser, resource)
    if (user === null) return
    const { authentication, authorization, quotas } = user.spec
    const name = `${authentication?.type.startsWith('tls') ? 'CN=' : ''}${user.metadata.name}`
    // Strimzi keeps the password that it generates in a Secret with the name of the user.
    const { name: owner = name, key = 'password' } = authentication?.password?.valueFrom.secretKeyRef ?? {}
    if (authentication?.type === 'tls')
      this.warnings.push(
        `${resource.locate(['spec', 'authentication'])}: Unlike Strimzi, Loupe issues no certificate for ${name}.`,
      )
    this.#define('user', name, resource)
    this.state.user.set(name, {
      mechanisms: authentication?.type === 'scram-sha-512' ? ['SCRAM-SHA-512'] : [],
      password: this.#findSecret({ owner, key }),
      acls: (authorization?.acls ?? []).flat().map((acl) => ({ principal: `User:${name}`, ...acl })),
      quotas: Object.fromEntries(
        QUOTA_FIELDS.flatMap(([field, quota]) =>
          quotas?.[field] === undefined ? [] : [[quota, quotas[field]]],
        ),
      ),
    })
  }

  #readConnector(resource: Resource): void {
    const connector = this.parse(KafkaConnector, resource)
    if (connector === null) return
    const { metadata, spec } = connector
    this.#addConnector(metadata.name, toConnectorState(spec, { 'connector.class': spec.class }), resource)
  }

  #addConnector(name: string, connector: ConnectorState, resource: Resource): void {
    this.#define('connector', name, resource)
    this.state.connector.set(name, connector)
    replaceSecrets(connector.config, (secret, key) => {
      const placeholder = toSecretPlaceholder({ owner: name, key })
      this.warnings.push(
        `${resource.locate(['spec', 'config', key])}: ${key} contains a password in plain text. Write ${placeholder} instead.`,
      )
      return secret
    })
  }

  #readSchema(resource: Resource): void {
    const schema = this.parse(Schema, resource)
    if (schema === null) return
    const {
      subject = schema.metadata.name,
      version,
      type,
      schema: text,
      references,
      compatibility = null,
      settings = null,
      metadata,
      ruleSet,
    } = schema.spec
    const attachments = { ...(metadata && { metadata }), ...(ruleSet && { ruleSet }) }
    if (version !== undefined) {
      if (compatibility !== null || settings !== null)
        this.problems.push(
          `${resource.locate(['spec', 'version'])}: A Schema with a version cannot specify compatibility or settings, which belong to the subject.`,
        )
      this.#define('schema', toVersionName({ subject, version }), resource)
      return void this.referencedVersions.push({ subject, version, type, text, references, attachments })
    }
    this.#define('schema', subject, resource)
    this.state.schema.set(subject, { type, text, references, attachments, compatibility, settings })
  }

  #readMirrors(resource: Resource): void {
    const mirrors = this.parse(KafkaMirrorMaker2, resource)?.spec ?? []
    for (const { name, path, state } of listMirrorConnectors(mirrors, (each) => this.#findSecret(each)))
      this.#addConnector(name, state, {
        ...resource,
        locate: (field) => resource.locate([...path, ...field.slice(1)]),
      })
  }

  #readRole(resource: Resource): void {
    const role = this.parse(Role, resource)
    if (role === null) return
    const problem = findRoleProblem(role.spec)
    if (problem !== null) this.problems.push(`${resource.locate(['spec'])}: ${problem}`)
    this.#define('role', role.metadata.name, resource)
    this.state.role.set(role.metadata.name, { definition: role.spec })
  }

  #readSql(resource: Resource): void {
    const spec = this.parse(StreamingSql, resource)?.spec
    if (spec === undefined) return
    const { sql, startAt } = spec
    // A text of several lines starts below its field.
    const placeOf = (offset: number) =>
      resource
        .locate(['spec', 'sql'])
        .replace(/(?<!\d)\d+$/, (line) =>
          String(Number(line) + (sql.includes('\n') ? lineNumberAt(sql, offset) : 0)),
        )
    for (const span of splitStatements(sql))
      try {
        const object = parseSqlObject(sql, span)
        this.#define('sql', object.name, { ...resource, locate: () => placeOf(span.start) })
        this.state.sql.set(object.name, { ...object, startAt })
      } catch (error) {
        if (!(error instanceof KsqlError)) throw error
        this.problems.push(`${placeOf((error.span ?? span).start)}: ${error.message}`)
      }
  }

  #define(kind: ObjectKind, name: string, resource: Resource): void {
    const firstPlace = this.locate(kind, name)
    if (firstPlace === null) this.#resources.set(`${kind} ${name}`, resource)
    else
      this.problems.push(`${resource.locate([])}: The ${kind} ${name} is already defined at ${firstPlace}.`)
  }

  /** Returns null after it has added the problems. */
  parse<Format extends z.ZodType>(format: Format, resource: Resource): z.output<Format> | null {
    const result = format.safeParse(resource.value, { error: describeWrongType })
    for (const issue of result.error?.issues ?? []) {
      const path =
        issue.code === 'unrecognized_keys' ? [...issue.path, ...issue.keys.slice(0, 1)] : issue.path
      const field = issue.path.length === 0 ? '' : `${toDotPath(issue.path)}: `
      this.problems.push(`${resource.locate(path)}: ${field}${issue.message}`)
    }
    return result.data ?? null
  }
}

export const readPastedResources = (text: string) => new ConfigFiles([{ name: 'YAML', text }])

/** Node decodes any text, and skips what it does not understand. Returns null unless nothing is lost. */
function decodeBase64Text(encoded: string): string | null {
  const text = Buffer.from(encoded, 'base64').toString()
  const withoutPadding = (base64: string) => base64.replaceAll(/[\s=]/g, '')
  return withoutPadding(Buffer.from(text).toString('base64')) === withoutPadding(encoded) ? text : null
}

function describeWrongType(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code !== 'invalid_type') return undefined
  if (issue.input === undefined) return 'This field is missing.'
  if (issue.expected === 'string') return 'Expected a single value.'
  return issue.expected === 'array' ? 'Expected a list.' : 'Expected fields in the form "name: value".'
}
