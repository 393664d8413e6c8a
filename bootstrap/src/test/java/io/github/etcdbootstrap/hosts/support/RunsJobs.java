package io.github.etcdbootstrap.hosts.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the rows of {@link Jobs} that a case runs to their end, and whose result it checks. `./test
 * --all` does not repeat them in the table of jobs.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RunsJobs {
  String[] value();
}
