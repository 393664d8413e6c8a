package io.github.etcdbootstrap;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import io.github.etcdbootstrap.owner.up.seed.ReplacedFiles;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import java.util.Set;

/** Checks which classes of `up` write into the seed. */
abstract class ArchitectureSeedRules {
  /**
   * These write what the owner has typed or this program has decided, or only delete a host's
   * entry.
   */
  private static final Set<String> OWN_RECORDS =
      Set.of(
          "AgentList",
          "AgentTokenRotation",
          "ErasedCards",
          "FirstMessage",
          "MemberRemoval",
          "MembershipHistory",
          "PendingRestore",
          "ShareNodeSettings",
          "SeedSync",
          "SetupRecord",
          "SshLogins",
          "StolenKeys",
          "StolenMember",
          "Theft",
          "UpSeed",
          "VolumeKeys",
          "VolumeSettings");

  /** Snapshots have a folder of their own, and are only read by a restore. */
  private static final String BACKUPS = "SeedSnapshots";

  private static final Set<Class<?>> INTAKE = Set.of(SeedIntake.class, ReplacedFiles.class);

  /** A new class that has something from a host for the seed has to pass it to the intake. */
  @ArchTest
  static final ArchRule onlyTheIntakeWritesWhatCameFromAHost =
      noClasses()
          .that()
          .resideInAPackage(Packages.UP + "..")
          .and(
              DescribedPredicate.describe(
                  "are not known writers", ArchitectureSeedRules::isUnknown))
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe("write a file", ArchitectureSeedRules::writes));

  @ArchTest
  static final ArchRule onlyTheIntakeAddsBirthsAndMarks =
      noClasses()
          .that()
          .doNotBelongToAnyOf(SeedIntake.class, MembershipHistory.class)
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "take a birth or a mark",
                  (JavaAccess<?> call) ->
                      isOf(call, MembershipHistory.class, "add|adopt|collect")));

  private static boolean isUnknown(JavaClass type) {
    String name = type.getName().replaceFirst(".*\\.", "").replaceFirst("\\$.*", "");
    return !OWN_RECORDS.contains(name)
        && !name.equals(BACKUPS)
        && INTAKE.stream().noneMatch(type::isEquivalentTo);
  }

  private static boolean writes(JavaAccess<?> call) {
    return isOf(call, Folder.class, "add|replace|update")
        || isOf(call, Seed.class, "publish|put|replaceBirth");
  }

  private static boolean isOf(JavaAccess<?> call, Class<?> type, String methods) {
    return call.getTargetOwner().isAssignableTo(type) && call.getName().matches(methods);
  }
}
