package dev.loupe.kafka;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class, or its Spring context, a cluster that is reset after each test. Methods and constructors receive
 * it as a parameter of the type {@link Loupe}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(LoupeExtension.class)
public @interface LoupeTest {
  /** YAML files or folders that the cluster starts with, relative to the working directory. */
  String[] apply() default {};

  /** Compose files whose cluster Loupe replaces. With {@code --port=0} in {@link #args}, it takes free ports. */
  String[] compose() default {};

  /** Like {@link #compose}, for the server.properties of each broker. */
  String[] serverProperties() default {};

  /** A .loupe file, relative to the working directory. The cluster starts with it, and each reset returns to it. */
  String from() default "";

  /** Flags of {@code loupe cluster}. */
  String[] args() default {};
}
