/**
 * The default masking rules. They hold all the words by which Loupe tells sensitive fields from harmless ones, and users can edit them.
 * `bench/masking/measure.ts` measures them in both directions.
 */

/** A rule has at most 500 characters, so a long list of words becomes several rules. */
const MAX_WORDS_PER_RULE = 40

/** Who has a name. Any other `…Name` is that of a thing. */
const PERSONS = `
  first last middle given family sur fore maiden birth nick legal preferred married real user screen login person personal
  customer cust client contact member employee staff patient doctor student teacher passenger traveler traveller guest driver rider
  owner holder cardholder accountholder account payer payee debtor creditor beneficiary sender recipient receiver buyer seller shopper
  purchaser subscriber applicant candidate borrower insured claimant nominee guarantor signer signatory author committer reviewer
  assignee reporter requester requestor approver creator actor manager supervisor father mother spouse child guardian kin partner
  billing shipping delivery bill_to ship_to from to by consignee attendee participant visitor caller player resident tenant principal
  profile individual director officer courier cashier witness donor lead people human card on_card vor nach
  consumer counterparty remitter originator emp assistant advisor consultant technician nurse physician pax`

/** What has a `name` that is not personal. The `name` of anything else, also at the top of a record, can be that of a person. */
const THINGS = `
  service event file repo repository repositories fork forkee branch branches tag label milestone release version project package
  module library libraries framework runtime language sdk app application tool plugin extension component feature flag experiment
  span scope trace transaction metric logger thread process class exception error method function operation action command
  host node pod container image cluster namespace deployment instance volume disk network zone region cloud os browser platform
  metadata resource bucket queue topic stream channel connector database db schema table column index dataset model environment env
  job task step stage run workflow pipeline build check suite test hook webhook trigger rule policy policies role permission license
  product item sku variant category categories brand plan price tier coupon discount promotion campaign option report template
  store shop merchant warehouse carrier country countries province currency organization org team group department
  header variable dimension status state type priority alert alarm monitor sensor page site domain route endpoint artifact
  registry clone intent bot location rate meter publication vulnerability program course game
  line workspace definition`

function listWords(words: string, toRule: (alternatives: string) => string): string[] {
  const list = [...new Set(words.trim().split(/\s+/))]
  return Array.from({ length: Math.ceil(list.length / MAX_WORDS_PER_RULE) }, (_, index) =>
    toRule(list.slice(index * MAX_WORDS_PER_RULE, (index + 1) * MAX_WORDS_PER_RULE).join('|')),
  )
}

/** Hashes of passwords, and the numbers that a state gives to a person. Version 0.9.0 lacks these rules. */
export const ADDED_FIELD_RULES = [
  '~(pwd|pw|pass|pin)_(hash|hashed|digest|salt)~',
  '~(national|citizen|tax|taxpayer|passport|social_insurance|national_insurance|driver_license|drivers_license|driving_licence|id_card)_(id|ids|identifier|number|no|nr)(|_value)',
]

/** The rules of a new installation. */
export const DEFAULT_MASKING_RULES = {
  fields: [
    // Credentials.
    '*password*',
    '*(passwd|passphrase|passcode|passwort)*',
    '~(pwd|pw|pass|pin|pin_code|otp|totp|mfa_code|auth|creds|jwt|bearer|dsn|signature|sig|csrf|xsrf)',
    '*(secret|secrets|token|credential|credentials|cookie|cookies|apikey)~',
    '*(secret|token)(key|accesskey|value|string|hash|id)',
    'tokens',
    '~(access|refresh|auth|api|id|bearer|session|device|push|oauth)_token(|s)',
    '~(client|api|app)_secret',
    '*authorization(|_header|_code|_value)',
    '~(api|access|private|secret|signing|encryption|master|shared|account|app|application|auth|client|consumer|license|subscription|session|hmac|ssh|tls|sas|login|function|functions|stream|usage_identifier)_key(|s)(|_value|_pem|_data|_base64|_hash)',
    '~(session_id|session_data|sessid|jsessionid|phpsessid|connection_string|jaas_config|code_verifier|saml_response|client_assertion)',
    '~(recovery|backup|verification|security|access|auth|oob|otp|reset|one_time)_code(|s)',
    '~(security|challenge)_answer',
    // Banks and cards.
    '*(iban|ibans|bban)~',
    '~(card|cards|creditcard|debitcard|cardholder|pan|cvv|cvc|cavv|cryptogram|authentication_value|exp_month|exp_year|expiry_month|expiry_year|bank_account|sort_code)',
    'card~',
    '*card_(number|num|no|nr)(|s)~',
    '~(cc|account|acct|routing)_(number|num|no|nr)~',
    '~card_(data|details|info|holder|expiry|expiration|exp|code|pan|last|fingerprint)~',
    // People.
    '*(email|emails|phone|phones|address|addresses)~',
    '~(mobile|mobile_number|msisdn|street|ssn|social_security_number|passport_number|date_of_birth|birth_date|dob)',
    '*(phonenumber|phoneno|emailid|addressline)',
    '(|full_|display_|f|l)name',
    '*(first|last|middle|given|family|sur|user|holder|customer)name',
    ...listWords(PERSONS, (words) => `~(${words})(|s)_(|full_|display_)name`),
    '~(first|last|middle|given|family|sur|fore)_names',
    '~name_(first|last|middle|given|family)',
    ...ADDED_FIELD_RULES,
    // What only describes a sensitive field, or only sounds like one.
    '!~(password|secret|token|cookie|credential|email|phone|address)~(type|count|verified|enabled|status|at|expires_in|usage|limit|policy)',
    '!~(email|phone|address)_(template|provider|check|source|collection)~',
    '!~(address_id|token_use)',
    '!~card_(type|brand|network|scheme|payments)',
    '!~(page|next|continuation|pagination|idempotency)_token',
    '!~(project|response|adaptive|job|rate|score)_card(|s)',
    '!~(head|ear|micro|smart|i)phone(|s)~',
    ...listWords(THINGS, (words) => `!~(${words})(|s|es).(|full_|display_)name`),
  ],
  patterns: [
    '{email}',
    '{card-number}',
    '{iban}',
    '{jwt}',
    '{private-key}',
    '{url-password}',
    // A header value for HTTP, and the keys of Stripe, GitHub, GitLab, Slack, Google, OpenAI and Anthropic.
    String.raw`Bearer [\w.~+/=-]{16,}|[sr]k_(?:live|test)_\w{10,}|whsec_\w{20,}|gh[pousr]_\w{30,}|github_pat_\w{30,}|glpat-[\w-]{20,}|xox[abprs]-[\w-]{10,}|hooks\.slack\.com/services/[\w/]+|AIza[\w-]{35}|sk-(?:proj|ant)-[\w-]{20,}`,
  ],
}

/** The default rules of all versions up to 0.8.0. */
export const EARLIER_MASKING_RULES = {
  fields: '*password* *secret* *token* authorization *email* *phone* *address* *name iban card*'.split(' '),
  patterns: ['[\\w.+-]+@[\\w-]+\\.[\\w.-]+'],
}

type Rules = Readonly<Record<'fields' | 'patterns', readonly string[]>>

/**
 * Returns the defaults, followed by the rules that the user has added. A list with all defaults of earlier versions has inherited them,
 * so they are replaced. In any other list, such a rule can be the user's own.
 */
export function addDefaultRules(rules: Rules): typeof DEFAULT_MASKING_RULES {
  const merge = (list: keyof Rules) => {
    const earlierRules = EARLIER_MASKING_RULES[list]
    const isInherited = earlierRules.every((rule) => rules[list].includes(rule))
    const ownRules = rules[list].filter((rule) => !isInherited || !earlierRules.includes(rule))
    return [...new Set([...DEFAULT_MASKING_RULES[list], ...ownRules])]
  }
  return { fields: merge('fields'), patterns: merge('patterns') }
}

/** True if the rules are the defaults of this version. */
export function isDefaultMasking(rules: Rules): boolean {
  const { fields, patterns } = DEFAULT_MASKING_RULES
  return JSON.stringify([rules.fields, rules.patterns]) === JSON.stringify([fields, patterns])
}
