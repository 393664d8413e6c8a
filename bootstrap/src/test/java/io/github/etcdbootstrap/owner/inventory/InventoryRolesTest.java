package io.github.etcdbootstrap.owner.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, `;` ends a line, and `@N` gives a host the address 10.0.0.N for ssh. */
class InventoryRolesTest {
  private static ImportedHosts read(String lines) {
    String text = lines.replace("; ", "\n").replace("@", " ansible_host=10.0.0.") + "\n";
    return ImportedHosts.read("f", Content.of(text), Remedy.owners("seed init")).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [master]; a@1; b@2; [nfs_server]; nas@5                                | a=1 b=2
          [control]; router@9; [k3s-master]; a@1                                 | a=1
          [servers]; nas@5; [k8s_control_plane_nodes]; a@1; [jenkins_master]; j@7 | a=1
          [server]; a@1; b@2; [agent]; c@3; [dns_servers]; d@4                   | a=1 b=2
          [control]; c01@1; [workers]; w01@2; [cube:children]; control; workers  | c01=1
          [kube_control_plane]; a@1; [etcd]; a; b@2; [kube_node]; b; c@3         | a=1 b=2
          [kube_control_plane]; a@1; [etcd:children]; kube_control_plane         | a=1
          [pis]; pi1@1; pi2@2                                                    | pi1=1 pi2=2
          [nodes]; pi1@1; pi2@2                                                  | pi1=1 pi2=2
          [k3s]; a@1 k3s_control_node=True; b@2; c@3 k3s_control_node=no         | a=1
          [k3s]; a@1 k3s_type=server; b@2 k3s_type=agent; nas@3 role=server      | a=1
          [up]; a@1; [down]; b@2; [up:vars]; k3s_control_node = yes              | a=1
          [etcd]; a@9 ip=10.0.0.1 access_ip=10.0.0.8; b@2 ip="{{ x }}"           | a=1 b=2
          [master]; 10.0.0.1:2222 k8s_nodename='a'; a2:22@2                      | a=1 a2=2
          pi1@1; pi2@2; pi3@3; [master]; pi[1:2]; [worker]; pi[3:3]              | pi1=1 pi2=2
          p09@1; p10@2; p11@3; [master]; p[09:11:2]                              | p09=1 p11=3
          a1@1; a2@2; b1@3; b2@4; c1@5; [master]; [a:b][1:2]                     | a1=1 a2=2 b1=3 b2=4
          cluster: {hosts: {a: {ansible_host: 10.0.0.1, k3s_control_node: true, ipmi: {ip: 10.0.0.9}}, b: {}}} | a=1
          all: {hosts: {p1: {ip: 10.0.0.1}, p2: {ip: 10.0.0.2}}, children: {x: {hosts: {"p[1:1]": }, vars: {role: master}}}} | p1=1
          name,ip,role; a,10.0.0.1,control plane; nas,10.0.0.5,storage; c,10.0.0.3,worker | a=1
          """)
  void takesOnlyTheServers(String inventory, String members) {
    assertThat(read(inventory).hosts())
        .map(host -> host.getKey() + "=" + host.getValue().replace("10.0.0.", ""))
        .containsExactly(members.split(" "));
  }

  @Test
  void namesEachHostThatIsLeftOut() {
    assertThat(read("[master]; a@1; [node]; b@2; [nfs_server]; nas@5").notes())
        .containsExactly(
            "f:4: b is an agent, and left out",
            "f:6: nas is no server of the cluster, and left out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [leaders]; a@1; [workers]; b@2                 | members: a (leaders), b (workers) | others: etcd-bootstrap seed init --member a=10.0.0.1
          [home]; pi1@1; nas@5                           | pi1 (home), nas (home)  | --member pi1=10.0.0.1 --member nas=10.0.0.5
          [servers]; pi1@1; nas@5                        | pi1 (servers), nas      | --member nas=10.0.0.5
          [servers]; nas@5; [pis]; pi1@1                 | nas (servers), pi1 (pis) | --member pi1=10.0.0.1
          [servers]; nas@5; [top]; a@1; [workers]; b@2   | nas (servers), a (top)  | --member a=10.0.0.1
          [big]; pi1@1; [small]; pi2@2                   | pi1 (big), pi2 (small)  | --member pi2=10.0.0.2
          [workers]; pi1@1; pi2@2                        | pi1 (workers)           | --member pi2=10.0.0.2
          [control]; router@9; [pis]; a@1; [worker]; b@2 | router (control)        | --member a=10.0.0.1
          [etcd]; a@1; [master]; b@2                     | a (etcd), b (master)    | --member b=10.0.0.2
          [master]; 10.0.0.[1:2]; [node]; 10.0.0.3       | no host name for 10.0.0.1 and 10.0.0.2 | init --member NAME=10.0.0.1 --member NAME=10.0.0.2; or let the Pis tell their names over ssh: etcd-bootstrap up root@10.0.0.1 root@10.0.0.2
          [master]; a ansible_host=a.lan                 | f has no address for a  | init --member a=ADDRESS
          [master]; pi[3:1]                              | f:2 is pi[3:1]          | node-[1:3]
          [master]; pi[0:999][0:999]                     | 1 to 1000 hosts         | node-[1:3]
          """)
  void stopsWithTheCommandThatNamesTheMembers(String inventory, String cause, String remedy) {
    assertThatThrownBy(() -> read(inventory))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(cause)
        .hasMessageEndingWith(remedy);
  }
}
