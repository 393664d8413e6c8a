package io.github.etcdbootstrap;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static io.github.etcdbootstrap.Packages.BAKE;
import static io.github.etcdbootstrap.Packages.CARD;
import static io.github.etcdbootstrap.Packages.CLI;
import static io.github.etcdbootstrap.Packages.COMMANDS;
import static io.github.etcdbootstrap.Packages.HOST;
import static io.github.etcdbootstrap.Packages.LAB;
import static io.github.etcdbootstrap.Packages.OWNER_FILES;
import static io.github.etcdbootstrap.Packages.OWNER_SEED;
import static io.github.etcdbootstrap.Packages.PROGRAM;
import static io.github.etcdbootstrap.Packages.PURE;
import static io.github.etcdbootstrap.Packages.SEED;
import static io.github.etcdbootstrap.Packages.STORAGE;
import static io.github.etcdbootstrap.Packages.TEXT;
import static io.github.etcdbootstrap.Packages.UP;
import static io.github.etcdbootstrap.Packages.WIRING;

import com.google.errorprone.annotations.CheckReturnValue;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.release.ReleaseDownload;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.owner.up.host.SeedTarballs;
import io.github.etcdbootstrap.owner.up.report.ClusterReport;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;

/** Checks which classes may use files, processes, the clock, random values and the terminal. */
abstract class ArchitectureSideEffectsRules {
  /** The classes of bake that decide about a card. The others of the package write its files. */
  private static final DescribedPredicate<HasName> CARD_DECISIONS =
      nameMatching(BAKE + "\\.(Bake|ImageRefusals|ImageAddresses).*");

  /** InetAddress only parses literals here, and streams come from a port, never from a file. */
  @ArchTest
  static final ArchRule decisionsKnowOnlyValuesAndPorts =
      classes()
          .that()
          .resideInAnyPackage(PURE)
          .and()
          .resideOutsideOfPackage(TEXT)
          .or(CARD_DECISIONS)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(PURE)
                  .or(CARD_DECISIONS)
                  .or(resideInAnyPackage("java.util", "java.util.function", "java.util.stream"))
                  .or(resideInAnyPackage("java.util.regex", "java.lang..", "java.nio.charset"))
                  .or(resideInAnyPackage("java.time", "java.security"))
                  .or(belongToAnyOf(URI.class, InetAddress.class, UnknownHostException.class))
                  .or(belongToAnyOf(X509ExtendedKeyManager.class, X509TrustManager.class))
                  .or(belongToAnyOf(ByteBuffer.class, Serializable.class))
                  .or(belongToAnyOf(IOException.class, UncheckedIOException.class))
                  .or(belongToAnyOf(InputStream.class, OutputStream.class))
                  .or(type(byte[].class).or(type(char[].class)).or(type(int[].class)))
                  .and(not(belongToAnyOf(Runtime.class, Process.class, ProcessHandle.class)))
                  .and(not(belongToAnyOf(ProcessBuilder.class, Random.class))))
          .allowEmptyShould(true)
          .because("a plan is made of facts alone, and everything else goes through the ports");

  @ArchTest
  static final ArchRule onlyTheClockReadsTheTimeOfDay =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName(PROGRAM + ".SystemClock")
          .should()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .dependOnClassesThat(belongToAnyOf(Clock.class))
          .because("all that a run waits for goes through the port Clock");

  @ArchTest
  static final ArchRule decisionsDoNotWaitOrMeasure =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .callMethod(Thread.class, "sleep", long.class)
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "getenv", String.class)
          .orShould()
          .callMethod(System.class, "getProperty", String.class)
          .allowEmptyShould(true);

  /**
   * Elsewhere, paths on the managed machine are a HostPath, and files are reached through a port.
   */
  @ArchTest
  static final ArchRule onlyAFewPackagesUseFiles =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              HOST, STORAGE, SEED, OWNER_SEED, OWNER_FILES, LAB, BAKE, CARD, UP + ".login")
          .and()
          .doNotHaveFullyQualifiedName(WIRING + ".LiveSessions")
          .and()
          .doNotHaveFullyQualifiedName(PROGRAM + ".Program")
          .and()
          .doNotHaveFullyQualifiedName(CLI + ".Launcher")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("java.nio.file..", "java.nio.channels")
                  .or(belongToAnyOf(java.io.File.class, java.io.RandomAccessFile.class))
                  .or(belongToAnyOf(java.io.FileInputStream.class, java.io.FileReader.class))
                  .or(belongToAnyOf(java.io.FileOutputStream.class, java.io.FileWriter.class)));

  /** An owner's file may come from any system. OwnersFile and SavedText can read them all. */
  @ArchTest
  static final ArchRule ownersFilesAreReadInOneWay =
      noClasses()
          .that()
          .resideOutsideOfPackage(HOST)
          .should()
          .callMethodWhere(
              target(nameMatching("readString|readAllLines|lines|newBufferedReader"))
                  .and(target(owner(type(java.nio.file.Files.class)))));

  /** Commands read their files as OwnersFile, which knows the encoding. */
  @ArchTest
  static final ArchRule commandsReadNoRawText =
      noClasses()
          .that()
          .resideInAnyPackage(COMMANDS)
          .should()
          .callMethod(io.github.etcdbootstrap.core.model.Content.class, "text");

  @ArchTest
  static final ArchRule oneClassStartsProcesses =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName(HOST + ".Commands")
          .should()
          .dependOnClassesThat(
              belongToAnyOf(ProcessBuilder.class)
                  .or(type(org.apache.commons.exec.Executor.class))
                  .or(type(org.apache.commons.exec.DefaultExecutor.class))
                  .or(type(org.apache.commons.exec.CommandLine.class)))
          .orShould()
          .callMethod(Runtime.class, "exec", String.class)
          .orShould()
          .callMethod(Runtime.class, "exec", String[].class);

  @ArchTest
  static final ArchRule onlyCommandsPrint =
      noClasses()
          .that()
          .resideOutsideOfPackages(COMMANDS)
          .should(ACCESS_STANDARD_STREAMS)
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule onlyMainEndsTheProgram =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName(CLI + ".Main")
          .and()
          .doNotHaveFullyQualifiedName(CLI + ".Launcher")
          .should()
          .callMethod(System.class, "exit", int.class);

  @ArchTest
  static final ArchRule randomValuesHaveOneSource =
      noClasses()
          .that(not(belongToAnyOf(RandomBytes.class)))
          .should()
          .dependOnClassesThat(
              belongToAnyOf(Random.class, SecureRandom.class, SplittableRandom.class)
                  .or(belongToAnyOf(ThreadLocalRandom.class)))
          .orShould()
          .callMethod(Math.class, "random");

  @ArchTest
  static final ArchRule decisionsDrawNoRandomValues =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .and(not(belongToAnyOf(RandomBytes.class)))
          .should()
          .dependOnClassesThat(belongToAnyOf(RandomBytes.class))
          .because("what is drawn must be drawable in a simulated world too");

  /** `bake` and `lab` put the member's code together for this machine, as `wiring` does on a Pi. */
  @ArchTest
  static final ArchRule theOwnersCodeIsGivenItsClock =
      noClasses()
          .that()
          .resideInAPackage("..owner..")
          .and()
          .resideOutsideOfPackages("..owner.bake", "..owner.lab")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(SystemClock.class);

  @ArchTest
  static final ArchRule stepsAreGivenWaitingDownloadsAndTheTerminal =
      noClasses()
          .that()
          .resideInAPackage("..owner.up..")
          .and()
          .resideOutsideOfPackage("..owner.up.ssh")
          .and()
          .doNotBelongToAnyOf(SeedTarballs.class)
          .should()
          .callMethod(Thread.class, "sleep", long.class)
          .orShould()
          .callMethod(System.class, "console")
          .orShould()
          .accessField(System.class, "in")
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(ReleaseDownload.class, SeedTarballs.class);

  /**
   * The timer of an update gets scripts as its input, and a report can be made on the Pi itself.
   */
  @ArchTest
  static final ArchRule onlySshMakesALineOfShell =
      noClasses()
          .that()
          .resideOutsideOfPackage("..owner.up.ssh")
          .and()
          .doNotBelongToAnyOf(ClusterReport.class)
          .and()
          .doNotHaveSimpleName("PackageUpdate")
          .should()
          .callMethod(HostScript.class, "line", List.class);

  @ArchTest
  static final ArchRule aHostRunsNothingButCalls =
      methods()
          .that()
          .areDeclaredIn(RemoteHost.class)
          .and()
          .haveRawReturnType(Commands.Outcome.class)
          .should()
          .haveRawParameterTypes(HostCall.class);

  /** `./test` compiles with Error Prone, which rejects a call that drops such a result. */
  @ArchTest
  static final ArchRule noOutcomeOfACommandIsDropped =
      methods()
          .that()
          .haveRawReturnType(Commands.Outcome.class)
          .should()
          .beAnnotatedWith(CheckReturnValue.class);
}
