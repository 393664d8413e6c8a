package io.github.etcdbootstrap;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.github.etcdbootstrap.Packages.BAKE;
import static io.github.etcdbootstrap.Packages.CARD;
import static io.github.etcdbootstrap.Packages.CHANGE;
import static io.github.etcdbootstrap.Packages.CLI;
import static io.github.etcdbootstrap.Packages.COMMAND;
import static io.github.etcdbootstrap.Packages.CONF;
import static io.github.etcdbootstrap.Packages.CORE;
import static io.github.etcdbootstrap.Packages.ETCD;
import static io.github.etcdbootstrap.Packages.FACTS;
import static io.github.etcdbootstrap.Packages.GATE;
import static io.github.etcdbootstrap.Packages.HOST;
import static io.github.etcdbootstrap.Packages.K3S;
import static io.github.etcdbootstrap.Packages.LAB;
import static io.github.etcdbootstrap.Packages.MEMBER;
import static io.github.etcdbootstrap.Packages.MEMBERSHIP;
import static io.github.etcdbootstrap.Packages.MEMBER_K3S;
import static io.github.etcdbootstrap.Packages.MESSAGE;
import static io.github.etcdbootstrap.Packages.MODEL;
import static io.github.etcdbootstrap.Packages.OWNER;
import static io.github.etcdbootstrap.Packages.OWNER_COMMAND;
import static io.github.etcdbootstrap.Packages.OWNER_FILES;
import static io.github.etcdbootstrap.Packages.OWNER_SEED;
import static io.github.etcdbootstrap.Packages.PKI;
import static io.github.etcdbootstrap.Packages.PORT;
import static io.github.etcdbootstrap.Packages.PROGRAM;
import static io.github.etcdbootstrap.Packages.QUORUM;
import static io.github.etcdbootstrap.Packages.RELEASE;
import static io.github.etcdbootstrap.Packages.ROOT;
import static io.github.etcdbootstrap.Packages.SEED;
import static io.github.etcdbootstrap.Packages.SSH;
import static io.github.etcdbootstrap.Packages.STORAGE;
import static io.github.etcdbootstrap.Packages.TEXT;
import static io.github.etcdbootstrap.Packages.UP;
import static io.github.etcdbootstrap.Packages.UP_HOST;
import static io.github.etcdbootstrap.Packages.UP_SEED;
import static io.github.etcdbootstrap.Packages.UP_STEP;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.github.etcdbootstrap.core.port.ClusterDisplay;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks which package may know which, as docs/architecture.md describes it. */
@AnalyzeClasses(packages = ROOT, importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  // These rules are included, so that the program's classes are read only once.
  @ArchTest static final ArchTests libraries = ArchTests.in(ArchitectureLibrariesRules.class);
  @ArchTest static final ArchTests seed = ArchTests.in(ArchitectureSeedRules.class);
  @ArchTest static final ArchTests sideEffects = ArchTests.in(ArchitectureSideEffectsRules.class);

  /** A Pi runs no code for the owner's machine. Code that both programs need is in core. */
  @ArchTest
  static final ArchRule coreKnowsNeitherProgram = knowsNothingOf(CORE, MEMBER, OWNER, CLI);

  @ArchTest static final ArchRule memberDoesNotKnowOwner = knowsNothingOf(MEMBER, OWNER, CLI);

  @ArchTest static final ArchRule ownerDoesNotKnowCli = knowsNothingOf(OWNER, CLI);

  /** Only `bake` and `lab` run the member's code on the owner's machine. */
  @ArchTest static final ArchRule upDoesNotKnowMember = knowsNothingOf(UP, MEMBER);

  @ArchTest static final ArchRule cardDoesNotKnowMember = knowsNothingOf(CARD, MEMBER);

  /** These commands also work on a member's host, or use its code. */
  @ArchTest
  static final ArchRule ownersOtherCommandsDoNotKnowMember =
      noClasses()
          .that()
          .resideInAPackage(OWNER_COMMAND)
          .and()
          .haveNameNotMatching(
              ".*\\.(BakeCommand|CertsCommand|RefusedKeys|AllSnapshotsListing|OwnersSnapshots).*")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(MEMBER + "..");

  @ArchTest static final ArchRule upStandsAlone = knowsNothingOf(UP, BAKE, LAB, OWNER_COMMAND);

  /** `up` turns a spare card into one that `card` would have made for a member. */
  @ArchTest
  static final ArchRule onlySpareCardsNeedCard =
      noClasses()
          .that()
          .resideInAPackage(UP + "..")
          .and()
          .resideOutsideOfPackage(UP + ".spare")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(CARD);

  @ArchTest
  static final ArchRule spareDependencies =
      knowsOnlyOf(
          UP, UP + ".spare", GATE, UP + ".agent", UP + ".k3s", UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule cardStandsAlone = knowsNothingOf(CARD, UP, BAKE, LAB, OWNER_COMMAND);

  @ArchTest static final ArchRule bakeStandsAlone = knowsNothingOf(BAKE, UP, LAB, OWNER_COMMAND);

  @ArchTest
  static final ArchRule labStandsAlone = knowsNothingOf(LAB, UP, CARD, BAKE, OWNER_COMMAND);

  @ArchTest
  static final ArchRule ownersSeedDependencies =
      knowsOnly(OWNER_SEED, RELEASE, SEED, PKI, CONF, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule ownersFilesDependencies =
      knowsOnly(OWNER_FILES, HOST, K3S, SEED, STORAGE, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule fleetStepsDependencies =
      knowsOnlyOf(UP, UP + ".fleet", UP + ".restore", UP_STEP, UP_SEED, UP_HOST, SSH);

  /** The longer steps of `up` know ssh, the hosts and the seed, but no other step. */
  @ArchTest static final ArchRule sshDependencies = knowsOnlyOf(UP, SSH);

  @ArchTest static final ArchRule upHostDependencies = knowsOnlyOf(UP, UP_HOST, SSH);

  @ArchTest
  static final ArchRule gateDependencies = knowsOnlyOf(UP, GATE, UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest static final ArchRule upSeedDependencies = knowsOnlyOf(UP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule upStepDependencies = knowsOnlyOf(UP, UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule restoreDependencies =
      knowsOnlyOf(UP, UP + ".restore", GATE, UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule volumesDependencies =
      knowsOnlyOf(UP, UP + ".volumes", UP_STEP, UP_SEED, UP_HOST, SSH);

  /** A new card gets its volumes back before K3s starts there. */
  @ArchTest
  static final ArchRule upK3sDependencies =
      knowsOnlyOf(UP, UP + ".k3s", GATE, UP + ".volumes", UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule alpineDependencies =
      knowsOnlyOf(UP, UP + ".alpine", GATE, UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule reportDependencies = knowsOnlyOf(UP, UP + ".report", UP_HOST, SSH);

  @ArchTest static final ArchRule loginDependencies = knowsOnlyOf(UP, UP + ".login", UP_HOST, SSH);

  /** `cluster lock-out` also replaces the keys of K3s, and takes stolen ssh keys off all hosts. */
  @ArchTest
  static final ArchRule stolenDependencies =
      knowsOnlyOf(
          UP,
          UP + ".stolen",
          GATE,
          UP + ".settings",
          UP + ".login",
          UP + ".agent",
          UP + ".k3s",
          UP + ".volumes",
          UP_STEP,
          UP_SEED,
          UP_HOST,
          SSH);

  /** With `--plan`, a folder that belongs to the seed has to be as read-only as the seed. */
  @ArchTest
  static final ArchRule foldersOfUpAreRelatedToTheSeed =
      noClasses()
          .that()
          .resideInAPackage(UP + "..")
          .should()
          .callMethod(OwnersFolder.class, "at", String.class);

  /** The layers in docs/architecture.md: each package knows only those that are named here. */
  @ArchTest static final ArchRule textDependencies = knowsOnly(TEXT);

  @ArchTest static final ArchRule modelDependencies = knowsOnly(MODEL, TEXT);

  @ArchTest static final ArchRule portDependencies = knowsOnly(PORT, MODEL, TEXT);

  @ArchTest static final ArchRule storageDependencies = knowsOnly(STORAGE, MODEL, TEXT);

  @ArchTest static final ArchRule hostDependencies = knowsOnly(HOST, STORAGE, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule releaseDependencies = knowsOnly(RELEASE, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule pkiDependencies = knowsOnly(PKI, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule confDependencies = knowsOnly(CONF, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule seedDependencies = knowsOnly(SEED, RELEASE, PKI, CONF, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule k3sDependencies = knowsOnly(K3S, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule programDependencies =
      knowsOnly(PROGRAM, HOST, RELEASE, SEED, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule messageDependencies = knowsOnly(MESSAGE, PROGRAM, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule commandDependencies =
      knowsOnly(COMMAND, MESSAGE, PROGRAM, SEED, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule etcdDependencies = knowsOnly(ETCD, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule factDependencies = knowsOnly(FACTS, PORT, MODEL, TEXT);

  @ArchTest static final ArchRule quorumDependencies = knowsOnly(QUORUM, FACTS, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule changeDependencies = knowsOnly(CHANGE, QUORUM, FACTS, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule membershipDependencies =
      knowsOnly(MEMBERSHIP, QUORUM, FACTS, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule memberK3sDependencies =
      knowsOnly(MEMBER_K3S, CHANGE, K3S, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule everyClassBelongsToAProgramOrCore =
      classes().should().resideInAnyPackage(CORE + "..", MEMBER + "..", OWNER + "..", CLI);

  @ArchTest
  static final ArchRule noCycles =
      slices().matching(ROOT + ".(**)").should().beFreeOfCycles().allowEmptyShould(true);

  @ArchTest
  static final ArchRule etcdStepsDependencies =
      knowsOnlyOf(UP, UP + ".etcd", UP + ".restore", GATE, UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule settingsDependencies =
      knowsOnlyOf(
          UP, UP + ".settings", UP + ".k3s", UP + ".system", GATE, UP_STEP, UP_SEED, UP_HOST, SSH);

  @ArchTest
  static final ArchRule statusDependencies =
      knowsOnly(CORE + ".status", MESSAGE, PORT, MODEL, TEXT);

  @ArchTest
  static final ArchRule alertDependencies =
      knowsOnlyOf(UP, UP + ".alert", UP_STEP, UP_SEED, UP_HOST, SSH);

  /** An import for Javadoc alone leaves nothing in the class files, so this reads the sources. */
  @ArchTest
  static void importsHaveNoCycles(JavaClasses unused) throws IOException {
    Pattern imported = Pattern.compile("(?m)^import (" + ROOT + "[.a-z0-9]*)\\.[A-Z]");
    Map<String, Set<String>> imports = new HashMap<>();
    Path sources = Path.of("src/main/java");
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String home = sources.relativize(file.getParent()).toString().replace('/', '.');
        Set<String> others = imports.computeIfAbsent(home, any -> new HashSet<>());
        imported
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> others.add(found.group(1)));
        others.remove(home);
      }
    }
    // Each round drops the packages that import none of those that are left.
    for (int round = imports.size(); round > 0; round--) {
      imports.values().removeIf(others -> others.stream().noneMatch(imports::containsKey));
    }
    assertThat(imports.keySet()).isEmpty();
  }

  @ArchTest
  static final ArchRule noDecisionRestsOnTheDisplay =
      noClasses()
          .that()
          .resideInAnyPackage(FACTS, QUORUM, MEMBERSHIP, CHANGE, MEMBER + ".plan")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(ClusterDisplay.class);

  @ArchTest static final ArchRule changesHaveNoCycles = hasNoCyclesWithin(CHANGE);

  @ArchTest static final ArchRule membershipHasNoCycles = hasNoCyclesWithin(MEMBERSHIP);

  @ArchTest
  static final ArchRule classNamesAreNotVague =
      noClasses().should().haveNameMatching(".*(Utils?|Helpers?|Impl)");

  @ArchTest
  static void noClassNameExistsTwice(JavaClasses all) {
    assertThat(all.stream().filter(JavaClass::isTopLevelClass).map(JavaClass::getSimpleName))
        .filteredOn(name -> !name.equals("package-info"))
        .doesNotHaveDuplicates();
  }

  private static ArchRule hasNoCyclesWithin(String home) {
    return slices().assignedFrom(new ClassesOf(home)).should().beFreeOfCycles();
  }

  /** Each class together with its nested classes. A sealed type and its subtypes count as one. */
  private record ClassesOf(String home) implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass any) {
      if (!any.getPackageName().equals(home)) {
        return SliceIdentifier.ignore();
      }
      JavaClass outermost = any;
      while (outermost.getEnclosingClass().isPresent()) {
        outermost = outermost.getEnclosingClass().get();
      }
      return SliceIdentifier.of(
          outermost.getRawInterfaces().stream()
              .filter(type -> type.getPackageName().equals(home) && type.reflect().isSealed())
              .findFirst()
              .orElse(outermost)
              .getSimpleName());
    }

    @Override
    public String getDescription() {
      return "classes of " + home;
    }
  }

  private static ArchRule knowsNothingOf(String home, String... others) {
    return noClasses()
        .that()
        .resideInAPackage(home + "..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(Stream.of(others).map(other -> other + "..").toArray(String[]::new));
  }

  /** Limits what a package knows of the others below one root. */
  private static ArchRule knowsOnlyOf(String root, String home, String... below) {
    return noClasses()
        .that()
        .resideInAPackage(home)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..")
                .and(not(resideInAnyPackage(home)))
                .and(not(resideInAnyPackage(below))));
  }

  private static ArchRule knowsOnly(String home, String... below) {
    return noClasses()
        .that()
        .resideInAPackage(home)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(ROOT + "..")
                .and(not(resideInAnyPackage(home)))
                .and(not(resideInAnyPackage(below))))
        .allowEmptyShould(true);
  }
}
