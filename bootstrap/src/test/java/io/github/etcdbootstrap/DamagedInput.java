package io.github.etcdbootstrap;

import io.github.etcdbootstrap.core.host.DamagedHost;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DamagedFiles;
import io.github.etcdbootstrap.core.pki.DamagedPem;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.seed.DamagedSeed;
import io.github.etcdbootstrap.core.text.Damaged;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.command.DamagedCluster;
import io.github.etcdbootstrap.member.etcd.DamagedPages;
import io.github.etcdbootstrap.member.plan.DamagedWorld;
import io.github.etcdbootstrap.owner.inventory.ImportedHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lists damaged versions of each kind of file that the program reads. */
final class DamagedInput {
  private DamagedInput() {}

  /** Returns all kinds; {@code folder} is an empty folder for them. */
  static List<Damaged> all(Path folder, Certificates.Depth depth) throws IOException {
    String example = Files.readString(Path.of("../conf/cluster.example.yml"));
    String ours = Files.readString(Path.of("../conf/conf.yml.in"));
    String owners = Files.readString(Path.of("../test-fixtures/seeds/owner/conf.yml.in"));
    List<Damaged> all = new ArrayList<>();
    all.addAll(DamagedFiles.all());
    all.addAll(DamagedPages.all(ours, owners));
    all.addAll(DamagedHost.in(Files.createDirectories(folder.resolve("host"))));
    all.addAll(DamagedSeed.in(Files.createDirectories(folder.resolve("seed"))));
    all.addAll(DamagedWorld.all());
    all.addAll(DamagedCluster.all(example, ours));
    all.addAll(DamagedPem.all(depth));
    all.add(hostsOfOtherPrograms());
    return all;
  }

  private static Damaged hostsOfOtherPrograms() {
    return new Damaged(
        "hosts of other programs",
        Damaged.SOME,
        file ->
            ImportedHosts.read("hosts", Content.of(file), Remedy.owners("seed init"))
                .map(ImportedHosts::notes)
                .orElse(List.of()),
        "ip address,state,hostname\n10.0.0.1,Used,\"a\"\n10.0.0.2,Reserved,b\n",
        "IP          Name   State\n--          ----   -----\n10.0.0.1    a      Active\n",
        "[server]\na ansible_host=10.0.0.1\n[agent]\nb ansible_host=10.0.0.2\n",
        "k3s:\n  children:\n    server:\n      hosts: {a: {ansible_host: 10.0.0.1}}\n",
        "[{\"hostname\": \"a\", \"ip\": \"10.0.0.1\"}]\n",
        "dhcp-host=b8:27:eb:00:00:11,10.0.0.1,a\n",
        "config host\n\toption name 'a'\n\toption ip '10.0.0.1'\n",
        "host a { fixed-address 10.0.0.1; }\n",
        "<staticmap><ipaddr>10.0.0.1</ipaddr><hostname>a</hostname></staticmap>\n",
        "add address=10.0.0.1 comment=a server=defconf\n");
  }
}
