package io.github.etcdbootstrap.owner.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Needs(Needs.LINUX)
class HostImportTest {
  private static ImportedHosts read(String name, Content content) {
    return ImportedHosts.read(name, content, Remedy.owners("seed init")).orElseThrow();
  }

  @Test
  void readsTheOwnersTable() throws IOException {
    Path owners = Path.of("../test-fixtures/seeds/owner/hosts.csv");
    assertThat(read("hosts.csv", Content.of(Files.readAllBytes(owners))).hosts())
        .containsExactly(
            Map.entry("x-k3s-m-1", "192.168.7.11"),
            Map.entry("x-k3s-m-2", "192.168.7.12"),
            Map.entry("x-k3s-m-3", "192.168.7.13"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fd00::1,a\n10.0.0.2,b\n",
        "\ufeffaddress,name\r\nfd00::1,a\r\n10.0.0.2,b\r\n\r\n",
        "\"address\",\"name\"\n\"fd00::1\",\"a\"\n\n \"10.0.0.2\" , \"b\" ,more\n",
        "IP;Name\nfd00::1;a\n10.0.0.2;b",
        "whatever\nfd00::1\ta\n10.0.0.2\tb\n",
        "\n# of the edge\n\nIP no. 4,Name\nfd00::1,a\n# spare: 10.0.0.3,c\n10.0.0.2,b\n",
        "sep=,\r\naddress,name\r\nfd00::1,a\r\n10.0.0.2,b\r\n,,\r\n",
        ";;\n\"sep=;\"\n;\"\"; ;\nfd00::1;a;\n10.0.0.2;b;x\n",
        "name,address\na,fd00::1\nb,10.0.0.2\n",
        "Our Pis,\n,\nname,address\na,fd00::1\nb,10.0.0.2\n",
        "The 2 Pis\n\nPis;;\nIP;Name;Room\nfd00::1;a\n10.0.0.2;b"
      })
  void readsWhatSpreadsheetsWrite(String text) {
    assertThat(read("hosts.csv", Content.of(text)).hosts())
        .isEqualTo(List.of(Map.entry("a", "fd00::1"), Map.entry("b", "10.0.0.2")));
  }

  @Test
  void readsLinesOfEtcHosts() {
    String text =
        """
        127.0.0.1\tlocalhost localhost.localdomain
        127.0.1.1 laptop
        ::1     ip6-localhost ip6-loopback
        fe00::0 ip6-localnet
        ff02::1 ip6-allnodes

        # the Pis
        192.168.7.11   a a.lan
        192.168.7.12\tb b.lan # in the attic
        """;
    assertThat(read("hosts", Content.of(text)).hosts())
        .containsExactly(Map.entry("a", "192.168.7.11"), Map.entry("b", "192.168.7.12"));
  }

  private static final String[] PIS = {"x-k3s-m-1", "x-k3s-m-2", "x-k3s-m-3"};

  /** Reads files as other programs write them; each lists the same three hosts. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        // phpIPAM
        """
        home
        192.168.7.0/24
        vlan: 7 - pis

        ip address,ip state,description,hostname,mac,owner,device,port,note,location
        192.168.7.11,Used,"upper shelf, left",x-k3s-m-1,b8:27:eb:00:00:11,me,switch-1,1,,
        192.168.7.12,Reserved,upper shelf,x-k3s-m-2,b8:27:eb:00:00:12,me,switch-1,2,,
        192.168.7.13,DHCP,lower shelf,x-k3s-m-3,b8:27:eb:00:00:13,me,switch-1,3,,
        """,
        // Get-DhcpServerv4Lease | Export-Csv
        """
        #TYPE Microsoft.Management.Infrastructure.CimInstance#DhcpServerv4Lease
        "AddressState","ClientId","DnsRR","HostName","IPAddress","ScopeId","ServerIP"
        "Active","b8-27-eb-00-00-11","A","x-k3s-m-1","192.168.7.11","192.168.7.0","192.168.7.2"
        "Active","b8-27-eb-00-00-12","A","x-k3s-m-2.","192.168.7.12","192.168.7.0","192.168.7.2"
        "Inactive","b8-27-eb-00-00-13","A","x-k3s-m-3","192.168.7.13","192.168.7.0","192.168.7.2"
        """,
        // The same without Export-Csv
        """

        IPAddress       ScopeId         ClientId             HostName     AddressState
        ---------       -------         --------             --------     ------------
        192.168.7.11    192.168.7.0     b8-27-eb-00-00-11    x-k3s-m-1    Active
        192.168.7.12    192.168.7.0                          x-k3s-m-2
        192.168.7.13    192.168.7.0     b8-27-eb-00-00-13    x-k3s-m-3    Active
        """,
        // kubectl get nodes -o wide
        """
        NAME        STATUS   ROLES    INTERNAL-IP    EXTERNAL-IP   OS-IMAGE
        x-k3s-m-1   Ready    master   192.168.7.11   <none>        Alpine Linux v3.20
        x-k3s-m-2   Ready    master   192.168.7.12   <none>        Alpine Linux v3.20
        x-k3s-m-3   Ready    master   192.168.7.13   <none>        Alpine Linux v3.20
        x-k3s-a-1   Ready    <none>   192.168.7.21   <none>        Alpine Linux v3.20
        """,
        "Ger\u00e4t;Schnittstelle;IPv4-Adresse\nx-k3s-m-1;eth0;192.168.7.11\n"
            + "x-k3s-m-2;eth0;192.168.7.12\nx-k3s-m-3;eth0;192.168.7.13\n",
        """
        | IP           | Interface | Name      |
        |--------------|-----------|-----------|
        | 192.168.7.11 | eth0      | x-k3s-m-1 |
        | 192.168.7.12 | eth0      | x-k3s-m-2 |
        | 192.168.7.13 | eth0      | x-k3s-m-3 |
        """,
        // dnsmasq.leases
        """
        1766500000 b8:27:eb:00:00:11 192.168.7.11 x-k3s-m-1 01:b8:27:eb:00:00:11
        1766500001 b8:27:eb:00:00:12 192.168.7.12 x-k3s-m-2 *
        1766500002 b8:27:eb:00:00:13 192.168.7.13 x-k3s-m-3 01:b8:27:eb:00:00:13
        """,
        """
        domain-needed
        dhcp-range=192.168.7.50,192.168.7.150,12h
        dhcp-host=b8:27:eb:00:00:11,192.168.7.11,x-k3s-m-1 # upper shelf
        dhcp-host=b8:27:eb:00:00:12,set:pis,x-k3s-m-2,192.168.7.12,infinite
        host-record=x-k3s-m-3,192.168.7.13
        """,
        // OpenWrt
        """
        config dnsmasq
        \toption domain 'lan'

        config host
        \toption name 'x-k3s-m-1'
        \toption mac 'B8:27:EB:00:00:11'
        \toption ip '192.168.7.11'

        config host
        \toption ip '192.168.7.12'
        \toption name 'x-k3s-m-2'
        config host
        \toption name "x-k3s-m-3"
        \toption ip "192.168.7.13"
        """,
        """
        subnet 192.168.7.0 netmask 255.255.255.0 { option routers 192.168.7.1; }
        host x-k3s-m-1 { hardware ethernet b8:27:eb:00:00:11; fixed-address 192.168.7.11; }
        host x-k3s-m-2 {
          fixed-address 192.168.7.12;
        }
        host x-k3s-m-3 { fixed-address 192.168.7.13; }
        """,
        // pfSense
        """
        <?xml version="1.0"?>
        <dhcpd><lan><staticmap><mac>b8:27:eb:00:00:11</mac><ipaddr>192.168.7.11</ipaddr>
        <hostname>x-k3s-m-1</hostname><descr>Used</descr></staticmap>
        <staticmap><ipaddr>192.168.7.12</ipaddr><hostname>x-k3s-m-2</hostname></staticmap>
        <staticmap><ipaddr>192.168.7.13</ipaddr><hostname>x-k3s-m-3</hostname></staticmap>
        </lan></dhcpd>
        """,
        // MikroTik
        """
        /ip dhcp-server lease
        add address=192.168.7.11 comment=x-k3s-m-1 mac-address=B8:27:EB:00:00:11 server=defconf
        add address=192.168.7.12 client-id=1:b8:27:eb:0:0:12 comment="x-k3s-m-2" \\
            mac-address=B8:27:EB:00:00:12 server=defconf
        add address=192.168.7.13 comment=x-k3s-m-3 mac-address=B8:27:EB:00:00:13 server=defconf
        """,
        // ~/.ssh/config
        """
        Host *
          User root
        Host x-k3s-m-1
          HostName 192.168.7.11
          User pi
        host x-k3s-m-2
          hostname=192.168.7.12
        Host x-k3s-m-3
          HostName 192.168.7.13
        """,
        "x-k3s-m-1: 192.168.7.11\nx-k3s-m-2: 192.168.7.12\nx-k3s-m-3: 192.168.7.13\n",
        // k3s-ansible
        """
        k3s_cluster:
          children:
            server:
              hosts:
                x-k3s-m-1: {ansible_host: 192.168.7.11}
                x-k3s-m-2:
                  ansible_host: 192.168.7.12
                x-k3s-m-3: {ansible_host: 192.168.7.13}
            agent:
              hosts: {x-k3s-a-1: {ansible_host: 192.168.7.21}}
          vars:
            token: !vault |
              $ANSIBLE_VAULT;1.1;AES256
            api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] }}"
        """,
        """
        x-k3s-a-1 ansible_host=192.168.7.21
        [master]
        x-k3s-m-1 ansible_host=192.168.7.11 ansible_user=pi
        x-k3s-m-2 ansible_host="192.168.7.12" ; upper shelf
        x-k3s-m-3 ansible_host=192.168.7.13

        [node]
        x-k3s-a-1

        [k3s_cluster:children]
        master
        node

        [k3s_cluster:vars]
        ansible_user=pi
        """,
        // k0sctl
        """
        apiVersion: k0sctl.k0sproject.io/v1beta1
        kind: Cluster
        metadata: {name: home}
        spec:
          hosts:
          - role: controller+worker
            hostname: x-k3s-m-1
            ssh: {address: 192.168.7.11, user: root, port: 22}
          - {role: controller, hostname: x-k3s-m-2, openSSH: {address: 192.168.7.12}}
          - {role: controller, hostname: x-k3s-m-3, ssh: {address: 192.168.7.13}}
          - {role: worker, hostname: x-k3s-a-1, ssh: {address: 192.168.7.21}}
          k0s: {version: 1.34.1+k0s.0}
        """,
        // k3sup plan
        """
        [
        \t{ "hostname": "x-k3s-m-1", "ip": "192.168.7.11" },
        \t{ "hostname": "x-k3s-m-2", "ip": "192.168.7.12" },
        \t{ "hostname": "x-k3s-m-3", "ip": "192.168.7.13" }
        ]
        """
      })
  void readsFilesOfOtherPrograms(String text) {
    assertThat(read("hosts", Content.of(text)).hosts())
        .containsExactlyInAnyOrder(
            Map.entry(PIS[0], "192.168.7.11"),
            Map.entry(PIS[1], "192.168.7.12"),
            Map.entry(PIS[2], "192.168.7.13"));
  }

  /** A wrong name would be in the certificates, and in etcd's data. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "192.168.7.11,Used\n",
        "192.168.7.11,eth0\n192.168.7.12,eth1\n",
        "ip,state\n192.168.7.11,Reserved\n192.168.7.12,Used\n",
        "IP,MAC\n192.168.7.11,b827eb000011\n",
        "IP,Room,Shelf\n192.168.7.11,attic,upper\n192.168.7.12,cellar,lower\n",
        "192.168.7.11 dev eth0 lladdr b8:27:eb:00:00:11 REACHABLE\n",
        "Address HWtype HWaddress Flags Mask Iface\n192.168.7.11 ether b8:27:eb:00:00:11 C eth0\n",
        "- {role: controller, ssh: {address: 192.168.7.11, user: root}}\n",
      })
  void takesNothingElseForAName(String text) {
    assertThatThrownBy(() -> read("hosts", Content.of(text)))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("hosts does not show the names of its hosts\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ip,state,hostname\n192.168.7.11,Used,x-k3s-m-1\n192.168.7.12,Reserved,\n",
        "ip,state,hostname\n192.168.7.11,Used,x-k3s-m-1\n192.168.7.12,Used,eth0\n",
        "ip,note,hostname\n192.168.7.11,top,x-k3s-m-1\n192.168.7.12,top, left,x-k3s-m-2\n",
      })
  void namesARowWithoutAName(String text) {
    assertThatThrownBy(() -> read("hosts", Content.of(text)))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("hosts:3 is 192.168.7.12,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster: k3s\nmembers: {a: 10.0.0.1}\n", "members: {}\n"})
  void leavesAClusterFileToItsOwnReader(String text) {
    assertThat(ImportedHosts.read("/dev/fd/63", Content.of(text), Remedy.owners("seed init")))
        .isEmpty();
    assertThat(
            ImportedHosts.read("my.yml", Content.of("other: {a: b}\n"), Remedy.owners("seed init")))
        .isEmpty();
  }

  @Test
  void readsExcelsUnicodeText() {
    byte[] saved = "\ufeffIP\tName\r\n10.0.0.1\ta\r\n".getBytes(StandardCharsets.UTF_16LE);
    assertThat(read("hosts.txt", Content.of(saved)).hosts())
        .containsExactly(Map.entry("a", "10.0.0.1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "192.168.7.300,x-k3s-m-1\n10.0.0.2,b\n",
        "fd00:0:0:0:0:0:0:g,a\n10.0.0.2,b\n",
        "l0.0.0.1,a\n10.0.0.2,b\n",
        "10,a\n10.0.0.2,b\n",
        "one,header\nand,another\n10.0.0.2,b\n",
        "address,name\n10.0.0.1\n",
        "x-k3s-m-1,\nx-k3s-m-2,\n10.0.0.2,b\n",
        "Our Pis,\none,header\nand,another\n10.0.0.2,b\n",
        "address,name\n10.0.0.1,\n",
        "address,name\n10.0.0.1,a\nb,10.0.0.300\n"
      })
  void namesEachLineThatIsNotAHost(String text) {
    assertThatThrownBy(() -> read("hosts.csv", Content.of(text)))
        .isInstanceOf(BadInput.class)
        .hasMessageMatching("(?s)hosts.csv:[123] is .*, expected an address and a name\n.*");
  }

  @Test
  void returnsTheLinesThatItTakesForTheHeader() {
    assertThat(read("hosts.csv", Content.of("Pis\nIP,Name\n10.0.0.1,a\n")).notes())
        .containsExactly("hosts.csv:2: names from the column Name, addresses from IP");
    assertThat(read("hosts.csv", Content.of("Pis\nx,y\n10.0.0.1,a\n")).notes())
        .startsWith(
            "hosts.csv:1: Pis: treated as a heading", "hosts.csv:2: x,y: treated as a heading");
    assertThat(read("hosts.csv", Content.of("10.0.0.1,a\n")).notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"address,name", "# without a header"})
  void namesEachLineThatRepeatsAName(String first) {
    String text = first + "\n10.0.0.1,a\n10.0.0.2,a\n";
    assertThatThrownBy(() -> read("hosts.csv", Content.of(text)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("hosts.csv:3 names a again, after line 2");
  }

  /** The message quotes no line of the key. */
  @Test
  void recognizesAKey() {
    String key = "-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNz\n";
    assertThatThrownBy(() -> read("id", Content.of(key)))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("id is a key or a certificate, not a table of hosts\n");
  }

  /** phpIPAM exports a file of Excel as it was before 2007. */
  @Test
  void recognizesASpreadsheetsOwnFile() {
    byte[] saved = {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0, (byte) 0xa1, (byte) 0xb1, 0x1a};
    assertThatThrownBy(() -> read("hosts.xls", Content.of(saved)))
        .hasMessageContaining("is an office program's own file");
  }

  @Test
  void reportsTheListOfAWholeNetwork() {
    String all =
        IntStream.range(10, 30)
            .mapToObj(i -> "192.168.7.%1$d,device-%1$d\n".formatted(i))
            .collect(Collectors.joining());
    assertThatThrownBy(() -> read("leases.csv", Content.of(all)))
        .hasMessageStartingWith("leases.csv has 20 hosts, expected 1 to 7 members\n");
  }

  @Test
  void reportsAnEmptyTable() {
    assertThatThrownBy(() -> read("hosts.csv", Content.of("address,name\n")))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("hosts.csv names no host");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host pi1 pi1.lan\n HostName 10.0.0.1\n # HostName 10.0.0.9\n#Host pi4\n# HostName 10.0.0.4\n",
        "Host github.com\n User git\nHost pi1\nHost pi?\n HostName 10.0.0.1\n",
        "host pi1 {\n fixed-address 10.0.0.1; # fixed-address 10.0.0.9;\n}\n",
        "config host\n option name 'pi1'\n option ip '10.0.0.1'\n# option ip '10.0.0.9'\n",
        "<staticmap><hostname>pi1</hostname><ipaddr>10.0.0.1</ipaddr><!--\n<ipaddr>10.0.0.9</ipaddr> --></staticmap>"
      })
  void takesNothingFromCommentsOrOtherHosts(String text) {
    assertThat(read("f", Content.of(text)).hosts()).containsExactly(Map.entry("pi1", "10.0.0.1"));
  }

  @Test
  void followsTheIncludesOfSsh(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("pis"), "Host pi2\n HostName 10.0.0.2\n");

    assertThat(
            read("f", Content.of("Include " + folder + "/*\nHost pi1\n HostName 10.0.0.1\n"))
                .hosts())
        .containsExactly(Map.entry("pi1", "10.0.0.1"), Map.entry("pi2", "10.0.0.2"));
  }

  @ParameterizedTest
  @CsvSource({
    "Host router; HostName 10.0.0.254, router=10.0.0.254",
    "Host pi9; HostName 203.0.113.9, pi9=203.0.113.9",
    "Include /none/*, matched no files",
    "Hots pi2, line 1"
  })
  void doesNotGuessAmongTheHostsOfSsh(String more, String cause) {
    Content text = Content.of(more.replace(';', '\n') + "\nHost pi1\n HostName 10.0.0.1\n");

    assertThatThrownBy(() -> read("f", text))
        .hasMessageContainingAll(cause, "--member NAME=ADDRESS");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ssh: {address: 10.0.0.1} | has no host name for 10.0.0.1 | --member NAME=10.0.0.1;",
        "openSSH: {address: shelf-1} | has no address for shelf-1 | --member shelf-1=ADDRESS"
      })
  void namesWhatTheHostsOfK0sctlLack(String login, String cause, String remedy) {
    assertThatThrownBy(() -> read("k0sctl.yaml", k0sctl(login)))
        .hasMessageContainingAll(cause, remedy);
  }

  @Test
  void takesTheNameOfAHostOfK0sctlFromItsLogin() {
    assertThat(
            read("k0sctl.yaml", k0sctl("privateAddress: 10.0.0.1, ssh: {address: shelf-1}"))
                .hosts())
        .containsExactly(Map.entry("shelf-1", "10.0.0.1"));
  }

  private static Content k0sctl(String controller) {
    return Content.of(
        """
        apiVersion: k0sctl.k0sproject.io/v1beta1
        spec:
          hosts:
          - {role: controller+worker, %s}
          - {role: worker, ssh: {address: 10.0.0.2}}
        ---
        apiVersion: k0s.k0sproject.io/v1beta1
        """
            .formatted(controller));
  }
}
