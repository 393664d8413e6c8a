package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OngoingChangeTest {
  @Test
  void rewordsEachPartOfAChange() {
    assertThat(OngoingChange.of("add pi2, record its ID, and promote it"))
        .isEqualTo("adding pi2, recording its ID, and promoting it");
  }

  @Test
  void keepsAdvice() {
    String advice = "if it is off, start it";
    assertThat(OngoingChange.of(advice)).isEqualTo(advice);
  }
}
