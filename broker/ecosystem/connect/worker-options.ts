/** The options of a Connect worker. They are plain data, because they are sent to its threads and processes. */
import type { HttpEndpoint } from '../../system/index.ts'
import type { Config } from './settings.ts'

/** The header in which the app sends `ConnectOptions.appToken`. */
export const APP_TOKEN_HEADER = 'x-loupe-app-token'

/** The Java worker, which runs the connectors that are not built in. */
export interface JavaOptions {
  /** Zips, jars, folders or Maven coordinates, which are added before the start. */
  readonly plugins?: readonly string[] | undefined
  /** The URL of a Maven repository for `plugins`, besides Maven Central. */
  readonly repository?: string | undefined
  /** Keeps the plugins and Kafka's jars. Default: `~/.cache/loupe/java`, of which the worker uses only `plugins`. */
  readonly folder?: string | undefined
  /** Java 17 or later. Default: JAVA_HOME, or the PATH. */
  readonly javaHome?: string | undefined
  /** A folder of Apache Kafka 4, instead of a download. */
  readonly kafkaHome?: string | undefined
  /** Default: 1024. */
  readonly heapMb?: number | undefined
}

/** What the user of a worker can choose. */
export interface ConnectOptions {
  /** The folders in which connectors and `${file:…}` may read and write. Default: none. */
  readonly allowedFolders?: readonly string[]
  /** The folder whose `.js` and `.mjs` files are plugins. */
  readonly pluginFolder?: string
  readonly java?: JavaOptions
  /** Those of the folders above that the worker creates when it is first used. */
  readonly ownFolders?: readonly string[]
  /** The values that `${env:NAME}` may use. */
  readonly environment?: Config
  /** The values that `${loupe:NAME}` may use. `PUT /loupe/secrets` adds more, which last until the worker stops. */
  readonly secrets?: Config
  /** If set, `secrets` serve only requests with this value in `APP_TOKEN_HEADER`, and the configs that those saved. */
  readonly appToken?: string | undefined
  /**
   * Worker properties as in Java: `group.id`, the three `*.storage.topic`, `exactly.once.source.support`, the default
   * converters, and client settings with the prefix `producer.` or `consumer.`.
   */
  readonly properties?: Config
}

/** The options, and what the host adds. */
export interface WorkerOptions extends ConnectOptions {
  /** See `readHostEnvironment`. */
  readonly hostEnvironment?: Config | undefined
  /** The Java plugins that the worker may use. Default: all in their folder. */
  readonly javaPluginIds?: readonly string[]
  /** If set, each request needs this bearer token. */
  readonly token?: string | undefined
  readonly schemaRegistry?: HttpEndpoint | null
  /**
   * The worker creates this file when it first runs connectors, and then continues them at each start. Until then, it
   * leaves the topics alone, because a Java worker may own them. Without a file, it continues them at once.
   */
  readonly markerFile?: string
}

/** Returns the names of the group and of the topics, with the defaults of Kafka's sample configuration. */
export function readWorkerNames({ properties = {} }: ConnectOptions) {
  return {
    groupId: properties['group.id'] ?? 'connect-cluster',
    configTopic: properties['config.storage.topic'] ?? 'connect-configs',
    offsetTopic: properties['offset.storage.topic'] ?? 'connect-offsets',
    statusTopic: properties['status.storage.topic'] ?? 'connect-status',
  }
}

/** Returns the options without the secrets that a job does not need, because it can run the code of a user. */
export function toJobOptions(options: WorkerOptions, config: Config): WorkerOptions {
  const hostEnvironment = config['s3.bucket.name'] === undefined ? undefined : options.hostEnvironment
  return { ...options, environment: {}, secrets: {}, token: undefined, hostEnvironment }
}
