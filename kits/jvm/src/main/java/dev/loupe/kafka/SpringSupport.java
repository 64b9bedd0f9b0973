package dev.loupe.kafka;

import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Gives each Spring context its own cluster, so that the listeners of a cached context take no records from another. */
final class SpringSupport implements ContextCustomizerFactory {
  @Override
  public ContextCustomizer createContextCustomizer(Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    var settings = TestContextAnnotationUtils.findMergedAnnotation(testClass, LoupeTest.class);
    return settings == null ? null : new Customizer(settings);
  }

  static Loupe clusterOf(ExtensionContext context) {
    return SpringExtension.getApplicationContext(context).getBean(Loupe.class);
  }

  /** Test classes with equal settings share a context. */
  private record Customizer(LoupeTest settings) implements ContextCustomizer {
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      var loupe = Loupe.start(settings);
      var properties = new HashMap<String, Object>();
      // A client's own setting wins over the common one, and may name a real cluster.
      for (var client : List.of("", "consumer.", "producer.", "streams.")) {
        properties.put("spring.kafka." + client + "bootstrap-servers", loupe.bootstrapServers());
        if (loupe.schemaRegistryUrl() == null) continue;
        properties.put("spring.kafka." + client + "properties.schema.registry.url", loupe.schemaRegistryUrl());
      }
      properties.put("spring.cloud.stream.kafka.binder.brokers", loupe.bootstrapServers());
      context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("loupe", properties));
      var beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
      beans.registerSingleton("loupe", loupe);
      beans.registerDisposableBean("loupe", loupe::close);
      // The application creates its topics only once, so a reset must keep them.
      context.addApplicationListener(event -> {
        if (event instanceof ContextRefreshedEvent && event.getSource() == context) loupe.saveBaseline();
      });
    }
  }
}
