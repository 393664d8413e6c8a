package io.github.etcdbootstrap.owner.up.contract;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.nio.file.Path;

/**
 * Three K3s servers, the fourth Pi as an agent, and the volume home/photos with a copy on the
 * third: either in memory, or as test hosts.
 */
public interface ContractFleet {
  /** The Pi that gets the card with Alpine's image. */
  int BLANK = 6;

  /** Runs a script over the port, and throws {@link HostFailure} if the Pi does not answer. */
  Commands.Outcome run(int pi, HostCall call);

  /** Runs `up`, which has to succeed. */
  void up(String options);

  Path seed();

  Clock clock();

  boolean isOn(int pi);

  void cutPower(int pi);

  void switchOn(int pi);

  void newCard(int pi);

  void inflict(int pi, LastingFault fault);

  /** Removes the cause of a fault that no restart ends. */
  void cure(int pi);

  /** Boots {@link #BLANK} from Alpine's image, and returns an overlay that suits its card. */
  Content insertImage();

  void offerNewKernel(int pi);
}
