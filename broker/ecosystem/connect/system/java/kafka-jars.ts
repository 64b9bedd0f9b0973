/** The jars of the Java worker: `connect-runtime` with its dependencies at run time, and Log4j. */

/** The release of Apache Kafka. */
export const KAFKA_VERSION = '4.3.2'

/** The size of all jars. */
export const KAFKA_JARS_BYTES = 36_839_170

/** The SHA-256 of each jar, by its coordinates. */
export const KAFKA_JARS: Readonly<Record<string, string>> = {
  'at.yawk.lz4:lz4-java:1.11.4': '58c8e0b813960d2a248e050c353baea73139b48a2ffc55382d42c69707e17325',
  'com.fasterxml.jackson.core:jackson-annotations:2.21':
    '53ca085f4a150f703f49e1aabd935bd03b43e1ea3d55d135438292af22cef56b',
  'com.fasterxml.jackson.core:jackson-core:2.21.7':
    '8c5623b98f32d5f7e1287ff61ed50e08ab7b11381e991fff89327faabba42261',
  'com.fasterxml.jackson.core:jackson-databind:2.21.7':
    '1290c2795e93e8a6861a6c4d9ff0d844d32f5ea178362cb2721edf5561e828b1',
  'com.fasterxml.jackson.datatype:jackson-datatype-jdk8:2.21.7':
    'b8f62f98363ed9aa259b3a479a64fcbe7e081158a8bec6733972e900d12f4e47',
  'com.fasterxml.jackson.jakarta.rs:jackson-jakarta-rs-base:2.21.7':
    '202b61a95e735d01ae03e411b8f6ae1245bbf19c87d4746c0204579f5c2e456b',
  'com.fasterxml.jackson.jakarta.rs:jackson-jakarta-rs-json-provider:2.21.7':
    '32473ee172e0c181ba63688ee4a94349de77de05bd4279d0846a9515a56bb0fe',
  'com.fasterxml.jackson.module:jackson-module-blackbird:2.21.7':
    'b41fb816cbaa5f2393136cf1c525e0d9a9f9bcea14207a09e8e703df53351596',
  'com.fasterxml.jackson.module:jackson-module-jakarta-xmlbind-annotations:2.21.7':
    '76054ca6e252e7142fec9c0e9a146bd8c43cde13dddf2d1cdaecd9db981c2ddc',
  'com.github.luben:zstd-jni:1.5.6-10': 'b6c3237e24b8252a5a9c3a0e1ae30ef8f323412e74bd358548b7a9e527d676df',
  'com.sun.activation:jakarta.activation:2.0.1':
    'b9e24b7dd6e07495562ea96531be3130c96dba4d78e1dfd88adbbdebf4332871',
  'io.github.classgraph:classgraph:4.8.179':
    '16558357f234052370109127a45d69a9bd6d8646925594792634486dc48b159d',
  'io.swagger.core.v3:swagger-annotations:2.2.39':
    'ea3017076809f8104ff8a130dc4c12db8c67595aa1d978104a9beca8277a7d29',
  'jakarta.activation:jakarta.activation-api:2.1.0':
    '56e8d994095fe49c28138c60291482f66f18d12ac2b720e938697dce6a3135c7',
  'jakarta.annotation:jakarta.annotation-api:2.1.1':
    '5f65fdaf424eee2b55e1d882ba9bb376be93fb09b37b808be6e22e8851c909fe',
  'jakarta.inject:jakarta.inject-api:2.0.1':
    'f7dc98062fccf14126abb751b64fab12c312566e8cbdc8483598bffcea93af7c',
  'jakarta.servlet:jakarta.servlet-api:6.0.0':
    'c034eb1afb158987dbb53a5fea0cadf611c8dae8daadd59c44d9d5ab70129cef',
  'jakarta.validation:jakarta.validation-api:3.0.2':
    '291c25e6910cc6a7ebd96d4c6baebf6d7c37676c5482c2d96146e901b62c1fc9',
  'jakarta.ws.rs:jakarta.ws.rs-api:3.1.0': '6b3b3628b8b4aedda0d24c3354335e985497d8ef3c510b8f3028e920d5b8663d',
  'jakarta.xml.bind:jakarta.xml.bind-api:3.0.1':
    'b8fb4bee3ff5b5c1ef77144d8411316018d7bbd41fcf1ede0646f7978546b867',
  'javax.activation:activation:1.1.1': 'ae475120e9fcd99b4b00b38329bd61cdc5eb754eee03fe66c01f50e137724f99',
  'javax.activation:javax.activation-api:1.2.0':
    '43fdef0b5b6ceb31b0424b208b930c74ab58fac2ceeb7b3f6fd3aeb8b5ca4393',
  'javax.xml.bind:jaxb-api:2.3.1': '88b955a0df57880a26a74708bc34f74dcaf8ebf4e78843a28b50eae945732b06',
  'org.apache.kafka:connect-api:4.3.2': '7bedf5b7295bf71b93a8f7bec8a5b504191e80111a5de21792b6105368ba8037',
  'org.apache.kafka:connect-json:4.3.2': '831e3b754130c12968350198d094e9bdb86916c410e59b123ac7bc29762f2679',
  'org.apache.kafka:connect-runtime:4.3.2':
    'a206518d1321b76fb04d2a6c4feb2bc57660eec031017f89a1a1dc06e9f14f98',
  'org.apache.kafka:connect-transforms:4.3.2':
    '429e238c64aae8c1845bc68dd922cfc530bf55c5e7338eb305f9958eabab6d43',
  'org.apache.kafka:kafka-clients:4.3.2': 'edaf0818414a61a98d1d2e58d6966be8c9f780cef6ded2ffbab10dd841b2bfb8',
  'org.apache.logging.log4j:log4j-api:2.25.5':
    '64777f73ea0b3104c04eb82befbdccc30a425a19e83ad06cb2f93aa303511863',
  'org.apache.logging.log4j:log4j-core:2.25.5':
    '050c4f85deb48b055e9c041ac39043fbb79ce477841a11a1eb2969c86c6a0072',
  'org.apache.logging.log4j:log4j-slf4j-impl:2.25.5':
    '3d25b926bc6025c47ec010459749c12aa66b9d5537ba1922d67d89a098a66607',
  'org.apache.maven:maven-artifact:3.9.15':
    'f154c31f15ac97c37b9cdf9f8d63cde5053c470d2daf54df7dfd3bb3c9e501c6',
  'org.bitbucket.b_c:jose4j:0.9.6': '7314af50cde9c99e8eaf43eee617a23edcc6bb43036221064355094999d837ef',
  'org.codehaus.plexus:plexus-utils:3.6.1':
    '05a63effd67e2d6b9d610cc82e2bd7473289d34802e57a529b28110f28af5679',
  'org.eclipse.jetty.ee10:jetty-ee10-servlet:12.0.37':
    'd652bf5b761ddaf3280c48aebd5cef3698c05730d74406ddc31fce14a71d641c',
  'org.eclipse.jetty.ee10:jetty-ee10-servlets:12.0.37':
    '891c5b7c68d0600a1635d0fe710a385f3bb33f830c83b4e8c73df0d2ad6a842a',
  'org.eclipse.jetty:jetty-alpn-client:12.0.37':
    '85cd09e2f09c021647b28fd5b82bd266115c76fca651c97bae9f256be94de3a3',
  'org.eclipse.jetty:jetty-client:12.0.37':
    'a2e9c60fa1f35adb240dc8d0a3cacab4aac68a5acdfbc03d69abc1adb664444f',
  'org.eclipse.jetty:jetty-http:12.0.37': 'ca2a0bb7bb1962776592df437b6d1dd1fcaba928806c96b3c0793c7f3295cb70',
  'org.eclipse.jetty:jetty-io:12.0.37': 'ae3a3b3c366341457f69c0200dbca2bf255f72bf5d0c5c20ffbe88dcc97b9f51',
  'org.eclipse.jetty:jetty-security:12.0.37':
    '73f0bbe12ebd1810742e0bb3dd0500a6107d091136a7f27029a227ceb24ff895',
  'org.eclipse.jetty:jetty-server:12.0.37':
    '8b204c069ad8f09597f3fb8627815f8c5e3fa82032c284e380be79cb651a34f8',
  'org.eclipse.jetty:jetty-session:12.0.37':
    'a7e70b3f54392a30228625374e6cfd3fcbffd7d3703061bcd0ece14ada5eaf63',
  'org.eclipse.jetty:jetty-util:12.0.37': '42a2a85526dc520b3bfdb13c5949db647a290257a6ae35f9fd83007ca0647a00',
  'org.glassfish.hk2.external:aopalliance-repackaged:3.0.6':
    'a82b6d1a348324ef88dc807c7cd7aaf633985cbff7b30036fb61a1b86981d840',
  'org.glassfish.hk2:hk2-api:3.0.6': 'c049a21a9fd9316c7e291a2bc28835f70d25affb623dc1599a83b6b84ec83a4f',
  'org.glassfish.hk2:hk2-locator:3.0.6': 'e2664d21b017c3aa1518b913264602bea604edc54d356103c10afba99abd04fc',
  'org.glassfish.hk2:hk2-utils:3.0.6': 'fc84d85a0744b576d9ec7db5845eeb998ed532a9450dd19c8c922c3ee6926206',
  'org.glassfish.hk2:osgi-resource-locator:1.0.3':
    'aab5d7849f7cfcda2cc7c541ba1bd365151d42276f151c825387245dfde3dd74',
  'org.glassfish.jersey.containers:jersey-container-servlet-core:3.1.10':
    'fd15e7e37215d772ccdae8d4076c41a11ad3fec9ca88a1f8a8f6dacf4663bb69',
  'org.glassfish.jersey.containers:jersey-container-servlet:3.1.10':
    '4aadc66d2d36afb273b3898581d6aa51e0f992308d56fd51b8e3201efa461f67',
  'org.glassfish.jersey.core:jersey-client:3.1.10':
    '96cf86c23b515da20a30a39633a920f12a420d1e5f02c55ef5577ca2694d11c6',
  'org.glassfish.jersey.core:jersey-common:3.1.10':
    'b8df5de87d48d6abf555f340755a056c8cb29a660af958e959db8a4cb3552b54',
  'org.glassfish.jersey.core:jersey-server:3.1.10':
    '1b33a9be417b72f7ceef3afe9780781b66122b0f1db78f2f82502988072cfab0',
  'org.glassfish.jersey.inject:jersey-hk2:3.1.10':
    '00ed71c496a856ac1f73272482a7abe27b5a96b823c29cc08f4b708c8d3e647e',
  'org.javassist:javassist:3.30.2-GA': 'eba37290994b5e4868f3af98ff113f6244a6b099385d9ad46881307d3cb01aaf',
  'org.slf4j:slf4j-api:1.7.36': 'd3ef575e3e4979678dc01bf1dcce51021493b4d11fb7f1be8ad982877c16a1c0',
  'org.xerial.snappy:snappy-java:1.1.10.11':
    '58d245ec749fc608ecb175e934a16f2840442c5742aed91002cfd4cb9c6c7aee',
}
