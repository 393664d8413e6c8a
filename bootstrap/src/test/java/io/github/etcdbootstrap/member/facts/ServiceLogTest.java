package io.github.etcdbootstrap.member.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

/** With the owner's own template, etcd may write its whole log to that of the service. */
class ServiceLogTest {
  @Test
  void theNewerOfBothLogsCounts() {
    String line =
        "{\"level\":\"info\",\"ts\":\"%s\",\"msg\":\"a lost leader b\",\"etcd-version\":\"%s\"}";
    Host host = Mockito.mock(Host.class);
    for (String words : List.of(" lost leader ", "\"etcd-version\":")) {
      Mockito.when(host.lastLine(Layout.LOG, words))
          .thenReturn(Optional.of(line.formatted("2026-12-01T00:00:00.000Z", "3.5.2")));
      Mockito.when(host.lastLine(Layout.SERVICE_LOG, words))
          .thenReturn(Optional.of(line.formatted("2026-12-02T00:00:00.000Z", "3.6.15")));
    }

    assertThat(EtcdLog.lastVersion(host)).contains(new EtcdVersion(3, 6, 15));
    assertThat(EtcdLog.leaderLost(host)).contains(Instant.parse("2026-12-02T00:00:00Z"));
  }
}
