/** The response fields that are known to differ between Loupe and Apache Kafka, each with the reason. */
export const KNOWN_DIFFERENCES: readonly (readonly [field: RegExp, reason: string])[] = [
  [/errorMessage$/, 'Loupe has its own error messages.'],
  [
    /\.(clusterId|port|logDir|usableBytes|tokenId|hmac|clientInstanceId|subscriptionId|finalizedFeaturesEpoch)$/,
    'Each cluster has its own ids, metadata offsets, ports and directories.',
  ],
  [
    /\.((issue|max|last|lastFetch|lastCaughtUp)Timestamp(Ms)?|expiryTimestamp|transactionStartTimeMs)$|^CreateDelegationToken.*expiryTimestampMs$/,
    'The requests run at different times.',
  ],
  [
    /^DescribeQuorum.*(leaderId|replicaId|nodeId|highWatermark|logEndOffset|observers)/,
    'In this test, Loupe has a separate controller, and Kafka has a combined node.',
  ],
  [/configs\.confluent\./, 'Loupe has additional topic configs for schema validation.'],
  [
    /configs\.(max\.decompressed\.message\.bytes|remote\.copy\.lag)\./,
    'Loupe does not have these topic configs.',
  ],
  [
    /^StreamsGroupTopologyDescriptionUpdate v0, 1 ACLs: \.errorCode$/,
    'Kafka accepts descriptions only with a plugin.',
  ],
  [
    /min\.insync\.replicas\.configSource$/,
    'Kafka stores the default value as a cluster-wide dynamic config, so only the config source differs.',
  ],
  [
    /^(Add|Remove)RaftVoter v\d, 1 ACLs: \.errorCode$/,
    'Loupe has a static controller quorum, so it rejects the request without validating the voter.',
  ],
  [
    /^CreateDelegationToken v\d, 0 ACLs.*[pP]rincipal|^(Renew|Expire)DelegationToken.*expiryTimestampMs$/,
    'After an error, Loupe returns no principal and no expiry time. Clients read only the error code.',
  ],
  [
    /^ApiVersions.*apiKeys\.7[12]\./,
    'Kafka advertises the telemetry APIs only if a telemetry plugin is configured.',
  ],
  [/^ApiVersions.*Features\.kraft\.version/, 'Loupe has no dynamic quorum.'],
  [
    /^ApiVersions.*Features\.metadata\.version\.(maxVersion|minVersionLevel)/,
    'Loupe reports the metadata version of Kafka 4.2, because later versions require support for cordoning log directories.',
  ],
]
