package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.owner.seed.EditedClusterFile;
import io.github.etcdbootstrap.owner.up.model.ModelEtcd;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelJoinTokens;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The events of a history in which Pis or their lines are gone. Each brings them back, so that any
 * other may follow.
 */
record AbsentPis(FleetOwner owner) {
  private static final String PASSWORD = "/etc/etcd-bootstrap/volumes/password";

  /** Locks out a Pi on the first machine, and adds it with a new card on this one. */
  void steal(int number, int machine) {
    beginHealthy();
    owner.cutPower(number);
    lockOut(number);
    owner.goToMachine(machine);
    FleetJob addition = addition(number);
    // The settings of a stolen Pi only come back after a question.
    addition.row.answer = Optional.of("yes");
    requireSuccess(type(addition));
    owner.goToMachine(1);
  }

  /** Does both on the second machine, with a seed that it has fetched since the theft. */
  void stealWithLaptop(int number) {
    beginHealthy();
    String stolen = owner.fleet.pi(number).read(PASSWORD);
    owner.cutPower(number);
    owner.goToMachine(2);
    ModelHome.delete(Path.of(owner.fleet.seed().place()));
    type(FleetJob.of("fetch", owner.fleet.pi(number == 1 ? 2 : 1).login()).done(any -> true));
    lockOut(number);
    // The stores accept a password from a backup only after a run.
    type(addition(number));
    requireSuccess(owner.typeJob());
    if (!stolen.isEmpty() && owner.fleet.pi(number).read(PASSWORD).equals(stolen)) {
      owner.judge.findings.add("revoked, but handed out: the password of Pi " + number);
    }
    owner.goToMachine(1);
  }

  private void lockOut(int number) {
    FleetJob lockout = FleetJob.onHostsToo("stolen-pi").interruptingK3s().done(any -> true);
    lockout.line = "up --stolen %s --yes".formatted(owner.fleet.pi(number));
    requireSuccess(type(lockout));
    owner.fleet.pi(number).newCard();
  }

  private FleetJob addition(int number) {
    String options = owner.judge.shape.hasK3s() ? "--k3s --yes " : "";
    String login = owner.fleet.pi(number).login();
    return FleetJob.of("add", (isMember(number) ? options : "--agent ") + login).done(any -> true);
  }

  /**
   * Replaces a dead card with one that `card` has prepared, on a machine whose seed may be older.
   */
  void prepareCard(int number, int machine) {
    beginHealthy();
    ModelPi pi = owner.fleet.pi(number);
    Member host = new Member(new MemberName(pi.name()), new IpAddress(pi.address));
    List<String> keys = List.of("ssh-ed25519 AAAA" + owner.transcript.size());
    CardSettings.Card card =
        new CardSettings.Card(host, "eth0", 24, Optional.empty(), List.of(), keys);
    String onPi = Layout.PRIVATE_SEED.child(CardSettings.FILE).value();
    FleetJob job =
        FleetJob.of("card-" + number, "")
            .after(fleet -> new CardSettings(fleet.seed()).add(card))
            .done(fleet -> fleet.pi(1).read(onPi).contains(keys.get(0)));
    owner.judge.jobs.supersede(job);

    pi.newCard();
    owner.goToMachine(machine);
    requireSuccess(type(job));
    owner.goToMachine(1);
  }

  /** Restores a snapshot while two members are off, and then gives them new cards. */
  void restore(boolean deletesLines) {
    beginHealthy();
    FleetJob restore = FleetJobs.named("restore-backup").done(any -> true);
    restore.line = "cluster restore ~/backup.db --yes";
    restore.row.answer = Optional.empty();
    owner.turnTo(restore);
    List<Integer> lost = List.of(2, 3);
    lost.forEach(owner::cutPower);
    if (deletesLines) {
      lost.forEach(this::deleteLine);
    }
    ModelRun run = owner.typeJob();
    if (run.exit() == ExitCode.REFUSED) {
      owner.followAdvice(run);
    }
    for (int number : lost) {
      owner.fleet.pi(number).newCard();
      putLineBack(number);
    }
    owner.cureAndRepair();
  }

  /** Types a job while a Pi has no line, which must cost that Pi neither its vote nor its token. */
  void typeWithoutLine(FleetJob job, int number) {
    beginHealthy();
    owner.turnTo(job);
    deleteLine(number);
    owner.typeJob(job, job.line, owner.pis.stream().filter(pi -> pi != number).toList());
    if (!belongsToCluster(owner.fleet.pi(number))) {
      owner.judge.findings.add("removed with its line: " + owner.fleet.pi(number));
    }
    putLineBack(number);
    owner.isOtherwiseWell = type(FleetJobs.UP).exit() == ExitCode.OK;
  }

  private boolean belongsToCluster(ModelPi pi) {
    ModelEtcd etcd = owner.fleet.etcd().orElseThrow();
    return etcd.members().contains(pi.name())
        || new ModelJoinTokens(etcd)
            .all().values().stream().anyMatch(text -> text.endsWith(pi.name()));
  }

  /** Any fault may stop these events halfway, and later ones expect all Pis. */
  private void beginHealthy() {
    owner.cureAndRepair();
    if (owner.judge.shape.hasVolume()) {
      owner.fleet.pi(3).volumes().copy(ModelFleets.PHOTOS);
    }
  }

  private ModelRun type(FleetJob job) {
    owner.fleet.rest();
    owner.turnTo(job);
    return owner.typeJob();
  }

  private void requireSuccess(ModelRun run) {
    if (run.exit() != ExitCode.OK) {
      owner.judge.findings.add("not done: exit %d of %s".formatted(run.exit(), run.line()));
    }
  }

  private static boolean isMember(int number) {
    return FleetJobs.MEMBERS.contains(number);
  }

  private void deleteLine(int number) {
    if (isMember(number)) {
      owner.fleet.deleteLines(number);
    } else {
      AgentList agents = new AgentList(owner.fleet.seed());
      agents.remove(agents.all().get(owner.fleet.pi(number).name()));
    }
  }

  private void putLineBack(int number) {
    ModelPi pi = owner.fleet.pi(number);
    String file = isMember(number) ? ClusterSpec.FILE : Seed.AGENTS;
    Content text = owner.fleet.seed().read(file).orElseThrow();
    if (text.text().contains(pi.name())) {
      return;
    }
    Content withLine =
        isMember(number)
            ? new EditedClusterFile(file, text).with(Map.entry(pi.name(), pi.address))
            : Content.of("%s%s: %s\n".formatted(text.text(), pi, pi.login()));
    owner.fleet.seed().replace(file, withLine, Folder.Access.ALL);
  }
}
