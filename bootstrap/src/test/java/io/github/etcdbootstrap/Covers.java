package io.github.etcdbootstrap;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the places that a slow test covers. `./test --changed` runs the test if one has changed.
 *
 * <p>A place is a folder without its subfolders ({@code owner/up/k3s/}), a class ({@code
 * member/plan/ClusterRestore}), a script ({@code sh/ssh/gate}), a class of the tests ({@code
 * tests/JobJudge}), or any other path in the repository. A file's name may have a {@code *}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Covers {
  /** The places for which all cases run. */
  String[] value() default {};

  /** The places for which only the cases without a tag run. */
  String[] usual() default {};
}
