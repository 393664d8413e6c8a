package io.github.etcdbootstrap.member.wiring;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Duration;
import java.util.function.Consumer;

/** Reads the vitals of the member on this host. Other Pis are not asked. */
record LocalProbe(String self) implements PiProbe {
  private static final Duration LONGEST = Duration.ofHours(2);

  @Override
  public void read(String name, boolean isWatching, Consumer<PiReading> receiver) {
    if (!name.equals(self)) {
      receiver.accept(PiReading.NOT_ASKED);
      return;
    }
    receiver.accept(PiReading.PENDING);
    try {
      Commands.Outcome ended =
          new Commands(Commands.PATH)
              .run(
                  isWatching ? LONGEST : Duration.ofMinutes(1),
                  CommandInput.NONE,
                  new OutputListener(
                      Vitals.listener(
                          name, Place.HERE, vitals -> receiver.accept(PiReading.of(vitals))),
                      line -> {}),
                  "sh",
                  "-c",
                  Program.script(Vitals.SCRIPT).text(),
                  "pi-status",
                  name,
                  isWatching ? Vitals.WATCH : "");
      if (!ended.succeeded()) {
        receiver.accept(PiReading.failed(Place.HERE, SafeText.text(ended.reason())));
      }
    } catch (HostFailure e) {
      receiver.accept(PiReading.failed(Place.HERE, e.problem().cause()));
    }
  }
}
