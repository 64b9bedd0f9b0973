/**
 * Public event payloads, and which of their fields are sensitive. The fields are model-labelled. A label is a pattern for the
 * end of a path with dots, and a field without a label is harmless. Logins, user ids and IP addresses count as personal data.
 */

export interface PayloadSource {
  /** The folder that has a checkout of `paths`. */
  readonly name: string
  /** On GitHub. */
  readonly repository: string
  readonly commit: string
  readonly paths: readonly string[]
  /** True if this source was first read after the default rules had been tuned on the others. */
  readonly isUnseen?: boolean
  readonly credentials: readonly string[]
  readonly personal: readonly string[]
}

const words = (text: string) => text.trim().split(/\s+/)

export const SOURCES: readonly PayloadSource[] = [
  {
    name: 'aws',
    repository: 'aws/aws-lambda-go',
    commit: '815d21f41769',
    paths: ['events/testdata'],
    credentials: words(`
      set-cookie cookies? apiKey authorizationToken usageIdentifierKey accessKey secretAccessKey sessionToken access_token
      id_token password secret challengeAnswer token outputToken resultToken LifecycleActionToken RotationToken authorization`),
    personal: words(`
      sourceIp sourceIPAddress public-ip x-forwarded-for user (cognito:)?username (cognito:)?phone_number(_alias)? email
      cognito:email_alias given_name family_name claims/(emailaddress|givenname|surname) Endpoint.Address
      commonHeaders.(from|to|cc|returnPath) mail.(source|destination) recipients mail.headers.value`),
  },
  {
    name: 'github',
    repository: 'octokit/webhooks',
    commit: '3a58428aa5c3',
    paths: ['payload-examples/api.github.com'],
    credentials: words('config.secret'),
    personal: words(`
      login username email organization_billing_email authorized_actor_names (author|committer|owner|pusher|inputs).name
      verification.payload`),
  },
  {
    name: 'stripe',
    repository: 'stripe/stripe-mock',
    commit: 'a7c7c338db2b',
    paths: ['embedded/openapi/fixtures3.json'],
    credentials: words('client_secret secret'),
    personal: words(String.raw`
      \w*email account_holder_name sender_name first_name last_name phone phone_number raw_address ip_address \w*last4
      routing_number account_number fingerprint exp_(month|year) tax_id.value created_by \w*address.\w+ bitcoin\w*.address
      (card|billing_details|shipping_details|shipping|cardholder|account_owner|owner).name`),
  },
  {
    name: 'opentelemetry',
    repository: 'open-telemetry/opentelemetry-proto',
    commit: 'ac2c4b5d1f3a',
    paths: ['examples'],
    credentials: [],
    personal: [],
  },
  {
    name: 'google',
    repository: 'googleapis/google-cloudevents',
    commit: '6fda292a458d',
    paths: ['testdata', 'examples'],
    credentials: words(String.raw`secretEnv.\w+`),
    personal: words('principalEmail principalSubject callerIp email providerData.uid updateUser.name'),
  },
  {
    name: 'bitbucket',
    repository: 'go-playground/webhooks',
    commit: '02d182ac4769',
    paths: ['testdata/bitbucket', 'testdata/bitbucket-server'],
    credentials: [],
    personal: words(String.raw`
      nickname username display_?name emailAddress (actor|owner|user|author|\w+Reviewers).(name|slug)`),
  },
  {
    name: 'shopify',
    repository: 'Shopify/shopify_python_api',
    commit: '307fa92c92e0',
    paths: ['test/fixtures'],
    credentials: words('token cart_token checkout_token access_token'),
    personal: words(String.raw`
      \w*email first_name last_name phone address[12] zip shop_owner browser_ip credit_card_number to from bcc
      \w*address(es)?.(name|company|city|province\w*|country\w*|latitude|longitude)`),
  },
  {
    name: 'elastic',
    repository: 'elastic/apm-data',
    commit: '0e26f9f0184b',
    paths: ['input/elasticapm/internal/modeldecoder/v2/testdata'],
    credentials: words(String.raw`cookie cookies.\w+`),
    personal: words('username email remote_address ip'),
  },
  {
    name: 'gitlab',
    repository: 'go-playground/webhooks',
    commit: '02d182ac4769',
    paths: ['testdata/gitlab'],
    isUnseen: true,
    credentials: [],
    personal: words(
      String.raw`\w*email \w*username (user|author|owner)_name (user|author|assignees?|reviewers|owners).name`,
    ),
  },
  {
    name: 'adyen',
    repository: 'Adyen/adyen-java-api-library',
    commit: 'bca8a14bd8bf',
    paths: ['notification', 'balancePlatform-webhooks', 'checkout'].map(
      (name) => `src/test/resources/mocks/${name}`,
    ),
    isUnseen: true,
    credentials: words(
      'sessionData paymentSession authorisationToken token authenticationValue encryptedSecurityCode',
    ),
    personal: words(String.raw`
      \w*email phone.number fullName holderName ownerName accountNumber sortCode iban \w*address.\w+ cardSummary lastFour
      (encrypted)?expiry(Month|Year|Date) encryptedCardNumber`),
  },
]
