package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import java.util.List;

/** The jobs that the seed lists as begun. The next `up` continues each of them. */
final class UnfinishedJobs {
  /** A file that is in the seed from the start of a job until its end. */
  private record Job(String file, String text) {}

  private static final List<Job> JOBS =
      List.of(
          new Job(
              "stolen/stolen.yml", "a lockout is not finished, so the stolen keys may still work"),
          new Job(Seed.SNAPSHOTS + "/restore.yml", "a restore is not finished"),
          new Job(Seed.NEXT + "/" + CertificateFiles.CA, "the change to a new CA is not finished"));

  private UnfinishedJobs() {}

  static List<Finding> in(Seed seed, OwnersCommands commands) {
    return JOBS.stream()
        .filter(job -> seed.read(job.file).isPresent())
        .map(job -> new Finding(Severity.WARNING, job.text, commands.of("up")))
        .toList();
  }
}
