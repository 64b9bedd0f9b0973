/**
 * The allowed imports between folders. The `comment` field of a rule appears in its violation message.
 * `import-rules.test.ts` checks the repository, and checks that every rule detects a sample violation. Third-party
 * dependency checkers do not support TypeScript 7, so this project parses the imports itself (`import-graph.ts`).
 */
import type { Import } from './import-graph.ts'

export interface ImportRule {
  readonly name: string
  readonly comment: string
  /** True when this import breaks the rule. */
  readonly isViolatedBy: (edge: Import) => boolean
}

const TEST_FILE = /[.]test[.]tsx?$|\/testing\//

/**
 * Creates a rule: files that match `from` must not import files that match `to`. An import is exempt if the importing
 * file matches `allowedSources` or the imported file matches `allowedTargets`.
 */
function forbid(
  name: string,
  comment: string,
  rule: {
    readonly from: RegExp
    readonly to: RegExp
    readonly allowedSources?: RegExp
    readonly allowedTargets?: RegExp
  },
): ImportRule {
  return {
    name,
    comment,
    isViolatedBy: ({ from, to }) =>
      rule.from.test(from) &&
      rule.to.test(to) &&
      !(rule.allowedSources?.test(from) ?? false) &&
      !(rule.allowedTargets?.test(to) ?? false),
  }
}

/**
 * Forbids imports between sibling subfolders. The first capture group of `folder` must match the subfolder name.
 * `except` names one subfolder that may import one other.
 */
function forbidSiblingImports(
  name: string,
  comment: string,
  {
    folder,
    except,
  }: { readonly folder: RegExp; readonly except?: { readonly from: string; readonly to: string } },
): ImportRule {
  return {
    name,
    comment,
    isViolatedBy: ({ from, to }) => {
      const sourceFolder = folder.exec(from)?.[1]
      const targetFolder = folder.exec(to)?.[1]
      if (sourceFolder === except?.from && targetFolder === except?.to) return false
      return sourceFolder !== undefined && targetFolder !== undefined && sourceFolder !== targetFolder
    },
  }
}

const NODE_BUILTIN = /^node:/

/** The broker's internal folders. */
const ENGINE_FOLDERS =
  'log|raft|metadata|controller|replication|coordinator|group|share|transaction|telemetry|handlers|node|cluster'

export const importRules: readonly ImportRule[] = [
  forbid('base-imports-no-folder', 'base/ does not import from other folders.', {
    from: /^broker\/base\//,
    to: /^(contract|broker|electron|renderer|e2e|scripts)\//,
    allowedTargets: /^broker\/(base\/|testing\/case-counts[.]ts$)/,
  }),
  forbid(
    'base-uses-no-node-module',
    'base/ must not use Node modules, because wire/ and raft/ import base/ and must be free of I/O.',
    {
      from: /^broker\/base\//,
      to: NODE_BUILTIN,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'contract-imports-only-zod',
    'contract/ imports only broker/base/, the model of applications, the exact JSON parser, zod, and libraries that run in a browser too.',
    {
      from: /^contract\//,
      to: /^(broker|electron|renderer|e2e|scripts)\/|^node:|^package:(?!(zod|yaml|shlex|chardet|papaparse|jsonc-parser|fastest-levenshtein)$)/,
      allowedTargets: /^broker\/(base\/|applications\/model\/|serde\/json-text\/json-node[.]ts$)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'renderer-imports-only-contract',
    'The UI calls services through contract/. It shares only broker/base/, the model of applications, and the parsers of JSON and of streaming SQL.',
    {
      from: /^renderer\//,
      to: /^(broker|electron|e2e|scripts)\//,
      allowedTargets:
        /^broker\/(base\/|applications\/model\/|serde\/(json-text\/(json-node|keep-layout)|payload-error)[.]ts$|ecosystem\/ksql\/language\/)/,
    },
  ),
  forbid('renderer-uses-no-node-module', 'The renderer is a web page, so it cannot use Node modules.', {
    from: /^renderer\//,
    to: NODE_BUILTIN,
  }),
  forbid('broker-runs-without-app', 'The broker must run without the app, so it cannot import app code.', {
    from: /^broker\//,
    to: /^(contract|electron|renderer|e2e|scripts|resources)\//,
  }),
  forbid(
    'electron-module-in-few-files',
    'Only the window, the preload script and the IPC host use the electron module.',
    {
      from: /./,
      to: /^package:electron$/,
      allowedSources:
        /^electron\/(main|preload)[.]ts$|^electron\/(window|platform\/electron)\/|^electron\/host\/ipc-host[.]ts$|^forge[.]config[.]ts$|^e2e\//,
    },
  ),
  forbidSiblingImports(
    'features-are-independent',
    'Features do not import each other. They share code through domain/ and link to each other through navigation/routes.ts.',
    { folder: /^renderer\/features\/([^/]+)\// },
  ),
  forbidSiblingImports(
    'services-are-independent',
    'Services do not import each other. They receive other services as arguments, and share code through shared/.',
    { folder: /^electron\/services\/(?!shared\/)([^/]+)\// },
  ),
  forbid(
    'shared-imports-no-service',
    'services/shared/ is used by all services, so it imports none of them.',
    {
      from: /^electron\/services\/shared\//,
      to: /^electron\/services\/(?!shared\/)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'command-decides-nothing',
    'The command and MCP collect input and show results. A decision belongs in a service, which they call through contract/.',
    {
      from: /^electron\/cli\//,
      to: /^electron\/services\/|^broker\/(client|config|registry-client|serde|wire)\//,
      // These start the services, or read what only the command has: its flags, its files and its standard input.
      allowedSources: new RegExp(
        `${TEST_FILE.source}|/(own-services|select-connection|kubernetes-flags|service-access|stage-input|line-batches|join-indented|json-lines|run-audit|commands/config-files)[.]ts$`,
      ),
      allowedTargets:
        /\/(sentence|format-permissions|json-node|topic-formats|role-topic|with-fault-errors|value-lines)[.]ts$/,
    },
  ),
  forbid(
    'ecosystem-uses-the-cluster-as-a-client',
    'ecosystem/ reaches the brokers over TCP, like any client.',
    {
      from: /^broker\/ecosystem\/(?!threads\/)/,
      to: /^broker\/(?!(base|client|config|ecosystem|files|http|metrics|ports|registry-client|security|serde|wire)\/)/,
      allowedSources: TEST_FILE,
      allowedTargets: /^broker\/cluster\/(start-worker|worker-entries)[.]ts$/,
    },
  ),
  forbidSiblingImports(
    'ecosystem-parts-are-independent',
    'The parts of ecosystem/ do not import each other, except that ksql/ compiles to streams/.',
    { folder: /^broker\/ecosystem\/(?!threads\/)([^/]+)\//, except: { from: 'ksql', to: 'streams' } },
  ),
  forbid(
    'threads-start-the-parts',
    'ecosystem/threads/ gives each part its clock, network and disk, so no part imports it.',
    {
      from: /^broker\/ecosystem\/(?!threads\/)/,
      to: /^broker\/ecosystem\/threads\//,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'app-uses-one-file-of-each-part',
    'electron/ reaches a part of ecosystem/ only through its index.ts.',
    {
      from: /^electron\//,
      to: /^broker\/ecosystem\/[^/]+\/(?!index[.]ts$)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'registry-client-is-shared',
    'Every part uses registry-client/, so it imports only base/, http/ and serde/.',
    {
      from: /^broker\/registry-client\//,
      to: /^broker\/(?!(base|http|serde|registry-client)\/)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid('client-is-independent-of-broker', 'The Kafka client does not depend on the broker.', {
    from: /^broker\/client\//,
    to: new RegExp(`^broker/(${ENGINE_FOLDERS})/`),
    allowedSources: TEST_FILE,
  }),
  forbid('wire-has-no-io', 'wire/ converts bytes to values, without I/O.', {
    from: /^broker\/wire\//,
    to: /^node:(net|tls|fs|dgram|http|https|worker_threads)(\/|$)/,
    allowedSources: TEST_FILE,
  }),
  forbid('serde-has-no-io', 'serde/ converts payloads to text, without I/O. Callers pass in the schemas.', {
    from: /^broker\/serde\//,
    to: /^broker\/(?!base\/|serde\/|wire\/)|^node:(?!zlib$|buffer$)/,
    allowedSources: TEST_FILE,
  }),
  forbid(
    'metrics-imports-only-base',
    'metrics/ imports only base/. The metrics of the other components are registered in node/.',
    {
      from: /^broker\/metrics\//,
      to: /^broker\/(?!base\/|metrics\/)/,
    },
  ),
  forbid('http-imports-only-base', 'http/ imports only base/, ports/ and Node modules.', {
    from: /^broker\/http\//,
    to: /^broker\/(?!base\/|http\/|ports\/)/,
    allowedSources: TEST_FILE,
  }),
  forbid('raft-has-no-io', 'raft/ uses no clock, socket or disk.', {
    from: /^broker\/raft\//,
    to: NODE_BUILTIN,
    allowedSources: TEST_FILE,
  }),
  forbid(
    'engine-uses-runtime',
    'Access the clock, random numbers, network and disk through the Runtime interface, which node/ implements.',
    {
      from: /^broker\/(?!node\/|cluster\/|files\/|ports\/|http\/|testing\/|wire\/|launch\/start-cluster[.]ts|ecosystem\/threads\/|ecosystem\/connect\/(connectors|system)\/|ecosystem\/ksql\/functions\/function-folder[.]ts)/,
      to: /^node:(net|tls|fs|dgram|http|https|timers|worker_threads|child_process|perf_hooks)(\/|$)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'metadata-below-the-engine',
    'metadata/ is shared by brokers and controllers, so it imports only base/, wire/ and config/.',
    {
      from: /^broker\/metadata\//,
      to: /^broker\/(?!base\/|wire\/|config\/|metadata\/)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'brokers-do-not-import-the-controller',
    'Broker code does not import controller/. It reads the metadata image (metadata/) or sends requests to the controller.',
    {
      from: /^broker\/(log|replication|coordinator|group|share|transaction|telemetry|handlers(?!\/controller))\//,
      to: /^broker\/controller\//,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'security-decides-without-state',
    'security/ and quota/ import only base/, wire/, config/ and serde/values/. Callers pass in the cluster state.',
    {
      from: /^broker\/(security|quota)\//,
      to: /^broker\/(?!base\/|wire\/|config\/|security\/|quota\/|serde\/values\/)/,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'coordinator-is-generic',
    'coordinator/ is the generic coordinator runtime, so it must not depend on a specific coordinator.',
    {
      from: /^broker\/coordinator\//,
      to: /^broker\/(group|transaction|share|handlers|node|cluster|client)\//,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'services-are-passed-in',
    'Do not import node/ or cluster/. They create the services and pass them to the other folders as arguments.',
    {
      from: /^broker\/(handlers|replication|group|controller|metadata|log|net|config|client)\//,
      to: /^broker\/(node|cluster)\//,
      allowedSources: TEST_FILE,
    },
  ),
  forbid(
    'supervisor-uses-messages',
    'The supervisor communicates with nodes only through control messages, because nodes run in other threads.',
    {
      from: /^broker\/cluster\//,
      to: /^broker\//,
      allowedTargets: /^broker\/(base|cluster|files|ports|applications\/model)\//,
      allowedSources: TEST_FILE,
    },
  ),
  forbid('ui-is-independent-of-kafka', 'ui/ and lib/ are independent of Kafka. Move this code to domain/.', {
    from: /^renderer\/(ui|lib)\//,
    to: /^renderer\/(navigation|domain|features|app|bridge)\/|^contract\//,
    allowedTargets: /^contract\/logic\/text\/(format-|csv-text|read-amount)/,
    allowedSources: TEST_FILE,
  }),
  forbid(
    'navigation-below-domain',
    'navigation/ defines routes and links. It must not import pages or domain/, because those import navigation/.',
    {
      from: /^renderer\/navigation\//,
      to: /^renderer\/(domain|features|app|bridge)\/|^contract\//,
      allowedSources: TEST_FILE,
    },
  ),
  forbid('domain-below-features', 'domain/ is shared by all features, so it does not import any feature.', {
    from: /^renderer\/(domain|bridge)\//,
    to: /^renderer\/features\//,
    allowedSources: TEST_FILE,
  }),
  forbid('app-imports-features', 'app/ imports the features, so a feature must not import app/.', {
    from: /^renderer\/(?!app\/|main[.]tsx$)/,
    to: /^renderer\/app\//,
    allowedSources: TEST_FILE,
  }),
  forbid('no-test-code-in-production', 'Production code does not import test code.', {
    from: /./,
    to: TEST_FILE,
    allowedSources: new RegExp(
      `${TEST_FILE.source}|^e2e/|^bench/|^scripts/test-runner/|^(vitest|playwright)[.].*config[.]ts$`,
    ),
  }),
]

/** Returns one message per violation, with the import, the rule name and the reason. */
export function findViolations(
  edges: readonly Import[],
  rules: readonly ImportRule[] = importRules,
): string[] {
  return edges.flatMap((edge) =>
    rules
      .filter((rule) => rule.isViolatedBy(edge))
      .map((rule) => `${edge.from} imports ${edge.to}: ${rule.name}. ${rule.comment}`),
  )
}
