package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the format in which each service gets its messages. */
@Timeout(60)
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class SendAlertTest {
  private static final String PLAIN = "text/plain; charset=utf-8";

  @TempDir private Path root;
  private AlertSender sender;
  private MessageServer server;

  @BeforeEach
  void aHost() throws Exception {
    sender = new AlertSender(root);
    server = new MessageServer();
    Files.createDirectories(root.resolve("run/etcd-bootstrap/alert"));
  }

  @AfterEach
  void ends() {
    server.close();
  }

  /** Each request is METHOD PATH TEXT; a dash stands for none. */
  @ParameterizedTest
  @CsvFileSource(resources = "/alert-services.csv", delimiter = '|', numLinesToSkip = 1)
  void usesTheFormatOfEachService(
      String service, String address, String messages, String trouble, String well)
      throws Exception {
    sender.connectTo(server);
    server.reply = "{\"errcode\":0,\"code\":0}";
    sender.command("ssl_client", "cat >&5 && exec cat <&5");
    assertThat(sent(address, "news")).as(service).isEqualTo(messages);
    assertThat(sent(address, "trouble")).as(service).isEqualTo(trouble);
    assertThat(sent(address, "well")).as(service).isEqualTo(well);
  }

  private String sent(String address, String about) throws Exception {
    server.requests.clear();
    assertThat(send(address, about, "hi")).isEmpty();
    if (server.requests.isEmpty()) {
      return "-";
    }
    assertThat(server.requests).hasSize(1);
    String[] parts = server.requests.get(0).split("\n", 2);
    String type = parts[1].startsWith("{") ? "application/json" : PLAIN;
    assertThat(parts[0]).endsWith(" " + type);
    return (parts[0].replace(" " + type, "") + " " + parts[1]).strip();
  }

  /** Sends a message, and returns why that failed; empty if it did not. */
  private String send(String address, String about, String text) throws Exception {
    Path script = sender.install(root, address);
    ProcessBuilder builder = new ProcessBuilder(script.toString(), about);
    builder.environment().put("PATH", sender.path());
    builder.environment().put("ETCD_ALERT_ROOT", root.toString());
    Path out = root.resolve("out");
    Path in = Files.writeString(root.resolve("in"), text + "\n");
    Process process =
        builder
            .redirectInput(in.toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
    String why = Files.readString(out);
    assertThat(process.exitValue()).isEqualTo(why.isEmpty() ? 0 : 1);
    return why;
  }

  @Test
  void writesAnyTextAsValidJson() throws Exception {
    send(server.url("/hooks/x"), "news", "a \"quoted\" \\ word\nand\ta tab, ü");
    assertThat(server.requests)
        .containsExactly(
            "POST /hooks/x application/json\n"
                + "{\"text\":\"a \\\"quoted\\\" \\\\ word\\nand a tab, ü\"}");
  }

  @Test
  void setsTitleAndPriorityForNtfy() throws Exception {
    send(server.url("/topic"), "news", "hi");
    send(server.url("/topic"), "trouble", "hi");
    send(server.url("/topic?auth=x&priority=max&title=pis"), "trouble", "hi");
    assertThat(server.headings)
        .containsExactly("etcd cluster k3s, default", "etcd cluster k3s, high", "null, null");
  }

  /** The fake TLS client passes the request on without encryption. */
  @Test
  void encryptsTheConnection() throws Exception {
    String address = server.url("/topic").replace("http:", "https:");
    sender.command("ssl_client", "[ \"$*\" = '-s 5 -n 127.0.0.1' ] && cat >&5 && exec cat <&5");
    assertThat(send(address, "news", "hi")).isEmpty();
    assertThat(server.requests).hasSize(1);
    sender.command("ssl_client", "exit 1");
    assertThat(send(address, "news", "hi"))
        .endsWith("or has no certificate that this host trusts\n");
  }

  @Test
  void sendsTheLoginInTheAddress() throws Exception {
    send(server.url("/topic").replace("://", "://phil:my%20pass@"), "news", "hi");
    assertThat(server.logins).containsExactly("Basic cGhpbDpteSBwYXNz");
  }

  @Test
  void reportsWhyAServerRejectsTheMessage() throws Exception {
    server.answer = 401;
    assertThat(send(server.url("/topic"), "news", "hi"))
        .isEqualTo(
            "the server answers 401: it does not accept the login or token in the address\n");
    server.answer = 404;
    assertThat(send(server.url("/topic"), "news", "hi"))
        .isEqualTo("the server answers 404: it does not know the address\n");
    assertThat(send("http://127.0.0.1:1/topic", "news", "hi"))
        .isEqualTo("the server does not answer\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /robot/send?access_token=secret  | {"errcode":0,"errmsg":"ok"}                 |
          /robot/send?access_token=secret  | {"errcode":310000,"errmsg":"no keyword"}    | code 310000: in the bot's security settings
          /robot/send?access_token=secret  | {"errcode":90030}                           | too many messages
          /open-apis/bot/v2/hook/secret    | {"code":11232}                              | too many messages
          /robot/send?access_token=secret  | <html>Log in to this network</html>         | does not confirm
          /cgi-bin/webhook/send?key=secret | { "err^code": 93^000, "errmsg": "secret" }  | code 93000
          /cgi-bin/webhook/send?key=secret | {"errcode":-1}                              | code -1
          /open-apis/bot/v2/hook/secret    | {"StatusCode":0,"code":0,"data":{}}         |
          /open-apis/bot/v2/hook/secret    | {"code":19001,"data":{},"msg":"invalid"}    | code 19001
          /open-apis/bot/v2/hook/secret    | ''                                          | does not confirm
          /ping/secret                     | OK                                          |
          /ping/secret                     | OK (not found)                              | does not know the address
          /ping/secret                     | OK (rate limited)                           | too many messages
          /api/push/secret                 | {"ok":false,"msg":"Monitor not found"}      | refuses the message
          /hooks/secret                    | {"success": false}                          | refuses the message
          /api/webhook/secret              | ''                                          |
          /own                             | {"code":200,"id":7}                         |
          /own                             | {"errcode":43004}                           | code 43004
          """)
  void readsTheBodyOfAnAnswerWithStatus200(String path, String reply, String why) throws Exception {
    server.reply = reply;
    sender.command("ssl_client", "cat >&5 && exec cat <&5");

    for (String address : List.of(server.url(path), server.url(path).replace("http:", "https:"))) {
      String said = send(address, "news", "hi");

      if (why == null) {
        assertThat(said).isEmpty();
      } else {
        assertThat(said).contains(why).doesNotContain("secret");
        assertThat(root.resolve("run/etcd-bootstrap/alert/sent")).doesNotExist();
      }
    }
  }

  @Test
  void sendsMailAndRunsCommands() throws Exception {
    sender.command("sendmail", "[ \"$*\" = -t ] && cat >" + root.resolve("mail"));
    assertThat(send("me@example.org", "well", "hi")).isEmpty();
    assertThat(root.resolve("mail")).doesNotExist();
    assertThat(send("me@example.org", "news", "hi\nyou")).isEmpty();
    assertThat(root.resolve("mail")).hasContent("To: me@example.org\nSubject: hi\n\nhi\nyou\n");
    sender.command("sendmail", "exit 1");
    assertThat(send("me@example.org", "news", "hi"))
        .startsWith("sendmail exits with 1: run apk add msmtp, ");
    sender.command("msmtp", "[ \"$*\" = -t ] && exit 78");
    assertThat(send("me@example.org", "news", "hi")).isEqualTo("msmtp exits with 78\n");
    String command = "/bin/cat >" + root.resolve("heard") + "; exit 3";
    assertThat(send(command, "news", "hi")).isEqualTo("the command exits with 3\n");
    assertThat(root.resolve("heard")).hasContent("hi\n");
    assertThat(send("/bin/none", "news", "hi")).isEqualTo("the command is not on this host\n");
    sender.command("timeout", "exit 143");
    assertThat(send(command, "news", "hi")).isEqualTo("the command takes longer than 40 seconds\n");
  }
}
