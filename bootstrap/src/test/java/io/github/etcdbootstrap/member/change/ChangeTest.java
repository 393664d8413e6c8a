package io.github.etcdbootstrap.member.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.etcdbootstrap.core.port.Step;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeTest {
  /** Scripts read these names in `plan --json`. They come from the names of classes. */
  @Test
  void theNamesOfChangesStayTheSame() {
    assertEquals(
        List.of(
            "add-group",
            "add-learner",
            "add-user",
            "await-removal",
            "change-peer-url",
            "confirm-started",
            "disable-service",
            "draw-birth",
            "enable-service",
            "give-to-etcd",
            "install-release",
            "keep-replaced",
            "keep-seed",
            "make-folder",
            "meet-founders",
            "move-data-aside",
            "note-disk",
            "permit-first-start",
            "promote-member",
            "prove",
            "record-mark",
            "remember-given-up",
            "remember-unattended",
            "remove-leftover",
            "remove-member",
            "replace-birth",
            "replace-pair",
            "restart-service",
            "restore-database",
            "run-cron",
            "set-ownership",
            "share-mark",
            "shorten-queue",
            "start-service",
            "stop-service",
            "switch-link",
            "take-restored",
            "take-snapshot",
            "write-file",
            "write-mark"),
        kinds(Change.class).sorted().toList());
  }

  private static Stream<String> kinds(Class<?> step) {
    return step.isSealed()
        ? Arrays.stream(step.getPermittedSubclasses()).flatMap(ChangeTest::kinds)
        : Stream.of(step).filter(Class::isRecord).map(Step::kindOf);
  }
}
