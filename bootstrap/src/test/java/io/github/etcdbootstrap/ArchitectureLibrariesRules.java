package io.github.etcdbootstrap;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.github.etcdbootstrap.Packages.BAKE;
import static io.github.etcdbootstrap.Packages.CARD;
import static io.github.etcdbootstrap.Packages.COMMAND;
import static io.github.etcdbootstrap.Packages.COMMANDS;
import static io.github.etcdbootstrap.Packages.ETCD;
import static io.github.etcdbootstrap.Packages.HOST;
import static io.github.etcdbootstrap.Packages.MEMBER_COMMAND;
import static io.github.etcdbootstrap.Packages.OWNER_COMMAND;
import static io.github.etcdbootstrap.Packages.PKI;
import static io.github.etcdbootstrap.Packages.RELEASE;
import static io.github.etcdbootstrap.Packages.TEXT;
import static io.github.etcdbootstrap.Packages.UP;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks that each library is used in one place only. */
abstract class ArchitectureLibrariesRules {
  @ArchTest static final ArchRule commonsExec = only(HOST, "org.apache.commons.exec..");

  /** gRPC logs with java.util.logging, which is turned off where gRPC is used. */
  @ArchTest
  static final ArchRule jetcdAndItsLibraries =
      only(
          ETCD,
          "io.etcd..",
          "io.grpc..",
          "io.netty..",
          "io.vertx..",
          "java.util.logging..",
          "org.slf4j..");

  /** ProtoMessage reads what etcd and Kubernetes store. */
  @ArchTest
  static final ArchRule protobuf =
      noClasses()
          .that()
          .resideOutsideOfPackages(ETCD, TEXT)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.google.protobuf..");

  /**
   * Releases are unpacked in release and backups in host. The files for a host are packed in up,
   * and those for a card in card and bake.
   */
  @ArchTest
  static final ArchRule commonsCompress =
      noClasses()
          .that()
          .resideOutsideOfPackages(RELEASE, UP + "..", CARD, BAKE, HOST)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.apache.commons.compress..");

  @ArchTest static final ArchRule bouncyCastle = only(PKI, "org.bouncycastle..");

  @ArchTest static final ArchRule snakeYaml = only(TEXT, "org.yaml..");

  @ArchTest
  static final ArchRule picocli =
      noClasses()
          .that()
          .resideOutsideOfPackages(COMMANDS)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("picocli..");

  /**
   * Json reads and writes. The commands build the output of `--json`, which `up` reads, and etcd
   * reads the peers' pages.
   */
  @ArchTest
  static final ArchRule gson =
      noClasses()
          .that()
          .resideOutsideOfPackages(TEXT, ETCD, COMMAND, MEMBER_COMMAND, OWNER_COMMAND, UP + "..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.google.gson..");

  @ArchTest
  static final ArchRule onlyJsonParsesJson =
      noClasses()
          .that(not(belongToAnyOf(io.github.etcdbootstrap.core.text.Json.class)))
          .should()
          .dependOnClassesThat(
              belongToAnyOf(
                  com.google.gson.Gson.class,
                  com.google.gson.GsonBuilder.class,
                  com.google.gson.JsonParser.class));

  private static ArchRule only(String home, String... library) {
    return noClasses()
        .that()
        .resideOutsideOfPackage(home)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(library)
        .allowEmptyShould(true);
  }
}
