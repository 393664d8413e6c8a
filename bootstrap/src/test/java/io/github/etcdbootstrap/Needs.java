package io.github.etcdbootstrap;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Skips a unit test, with the reason, on a machine that is not Linux or lacks something else. */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Needs {
  /** Linux with its shell and usual tools, which differ on other systems. */
  String LINUX = "sh";

  /** The busybox of the test hosts. */
  String BUSYBOX = "the busybox of the test hosts";

  /** A network with only loopback, for a test that uses fixed ports, or addresses from examples. */
  String OWN_NETWORK = "a network of its own";

  /** Programs on the PATH, or the constants above. */
  String[] value();
}
