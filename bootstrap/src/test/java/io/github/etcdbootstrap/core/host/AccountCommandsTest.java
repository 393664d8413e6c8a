package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class AccountCommandsTest {
  @TempDir Path top;
  TestRoot host;
  Host commands;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    host.put("etc/passwd", "root:x:0:0:root:/root:/bin/ash\n");
    host.put("etc/group", "root:x:0:root\n");
    String path = FakeCommands.install(host);
    commands = host.host(host.real("sys"), path, ChecksumCacheMode.NONE);
  }

  @Test
  void createsTheGroupAndUserLikeAlpinesPackage() {
    commands.addGroup("etcd");
    commands.addUser("etcd", "etcd");
    assertThat(host.text("calls"))
        .isEqualTo("adduser -S -D -H -h /dev/null -s /sbin/nologin -G etcd -g etcd etcd\n");
    assertThat(host.accounts.read().users()).containsEntry("etcd", new Host.User(101, 102));
    assertThat(host.accounts.uid("etcd")).isEqualTo(101);
  }

  /** A run removes such leftovers before anything else. */
  @Test
  void anInterruptedAddgroupBlocksTheNextUntilItsLeftoverIsRemoved() {
    host.put("etc/group+", "half");
    assertThatThrownBy(() -> commands.addGroup("etcd")).hasMessageContaining("File exists");

    commands.leftovers(TestRoot.path("/etc")).forEach(commands::removeLeftover);
    commands.addGroup("etcd");

    assertThat(host.accounts.read().groups()).containsEntry("etcd", 102);
  }

  @Test
  void reportsTheMessageOfAFailedCommand() {
    assertThatThrownBy(() -> commands.addUser("etcd", "etcd"))
        .isInstanceOf(HostFailure.class)
        .hasMessageEndingWith("failed: adduser: unknown group etcd");
    FakeCommands.put(host, "addgroup", "#!/bin/sh\nexit 0\n");
    assertThatThrownBy(() -> commands.addGroup("etcd"))
        .hasMessage("`addgroup -S etcd` succeeded, but the account is not there");
  }
}
