package io.github.etcdbootstrap.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Spelled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class AlertAddressTest {
  @ParameterizedTest
  @CsvSource({
    "https://ntfy.sh/mytopic, https://ntfy.sh/mytopic",
    "HTTPS://Ntfy.sh/MyTopic, https://Ntfy.sh/MyTopic",
    "http://phil:pw@[fd00::7]:8080/message?token=A.b-c,"
        + " http://phil:pw@[fd00::7]:8080/message?token=A.b-c",
    "me@example.org, me@example.org",
    "mailto:me+pi@example.org, me+pi@example.org",
    "/usr/local/bin/tell --loud, /usr/local/bin/tell --loud",
  })
  void acceptsOneLine(String line, String taken) {
    assertThat(read("# a remark\r\n\r\n  " + line + " \r\n")).isEqualTo(taken + "\n");
  }

  /** The script sends the line as it is, and decodes each `%` of a login. */
  @ParameterizedTest
  @CsvSource({
    "https://tk_aB3@ntfy.sh/topic, https://:tk_aB3@ntfy.sh/topic",
    "https://tk_aB3:@ntfy.sh/topic, https://:tk_aB3@ntfy.sh/topic",
    "https://:tk_aB3@ntfy.sh/topic, https://:tk_aB3@ntfy.sh/topic",
    "https://phil@ntfy.sh/topic, https://phil:@ntfy.sh/topic",
    "https://phil:100%@ntfy.sh/topic, https://phil:100%25@ntfy.sh/topic",
    "https://phil:%40%zz@ntfy.sh/topic, https://phil:%40%25zz@ntfy.sh/topic",
    "https://example.org/100%?sp=%2Frun, https://example.org/100%25?sp=%2Frun",
    "<https://ntfy.sh/topic>, https://ntfy.sh/topic",
    "\"https://ntfy.sh/topic\", https://ntfy.sh/topic",
    "/bin/tell \"it's me\", /bin/tell \"it's me\"",
  })
  void encodesTheAddressForServers(String line, String taken) {
    assertThat(read(line)).isEqualTo(taken + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ntfy.sh/secret | is a web address, but lacks https:// or http:// | begin it with https://, or with http:// if that server has no TLS",
        "192.168.7.2:8080/secret | is a web address, but lacks https:// | begin it with https://",
        "ftp://secret/ | is not an address that begins with https:// | use the one at which",
        "ntfy://secret/topic | is not an address that begins with https:// | use the one at which",
        "https:///secret | is a web address without a valid host | write it like https://USER",
        "https://host:secret/ | is a web address without a valid host | write it like",
        "https://phil:sec/ret@host/ | is a web address without a valid host | write it like",
        "https://host/sec ret | is a web address with a space in it | remove it, or write %20",
        "secret@ | is not a mail address | write it alone, such as me@example.org",
        "Me <secret@example.org> | is not a mail address | write it alone, such as",
        "tell secret | is neither a web address, nor a mail address, nor a command | start a web",
      })
  void reportsOtherTextByLineWithoutShowingIt(String line, String cause, String remedy) {
    assertThatThrownBy(() -> read("# a remark\n" + line + "\n"))
        .isInstanceOfSatisfying(
            BadInput.class,
            e -> {
              assertThat(e.problems().get(0).cause())
                  .startsWith("seed/alert:2 " + cause)
                  .doesNotContain("secret");
              assertThat(Spelled.text(e.problems().get(0).remedy()))
                  .startsWith(remedy)
                  .doesNotContain("secret");
            });
  }

  @Test
  void requiresExactlyOneAddress() {
    assertThatThrownBy(() -> read("\n")).hasMessageStartingWith("seed/alert contains no address");
    assertThatThrownBy(() -> read("/bin/a\n/bin/b\n")).hasMessageStartingWith("seed/alert:2 ");
  }

  /** Only new addresses are refused. One that is in a seed already does not prevent repairs. */
  @ParameterizedTest
  @CsvSource({
    "https://ntfy.sh/, ntfy",
    "https://api.telegram.org/bot1:secret, Telegram",
    "https://api.telegram.org/bot1:secret/sendMessage, Telegram",
    "https://t.me/secret, Telegram",
    "https://secret.slack.com/archives/C0, Slack",
    "https://discord.com/channels/1/secret, Discord",
    "https://discord.gg/secret, Discord",
    "https://chat.google.com/room/secret, Google Chat",
    "https://teams.microsoft.com/l/channel/secret, Microsoft Teams",
    "https://secret.webhook.office.com/webhookb2/x, Microsoft Teams",
    "https://oapi.dingtalk.com/robot/send?token=secret, DingTalk",
    "https://applink.feishu.cn/client/chat/secret, Feishu",
    "https://work.weixin.qq.com/wework_admin/secret, WeCom",
    "https://healthchecks.io/checks/secret/details/, Healthchecks",
  })
  void refusesAnAddressThatTakesNoMessages(String address, String service) {
    assertThat(read(address)).isEqualTo(address + "\n");
    assertThatThrownBy(() -> AlertAddress.readNew("your answer", Content.of(address)))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(
            "your answer is not an address at which " + service + " accepts messages")
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/alert-services.csv", delimiter = '|', numLinesToSkip = 1)
  void acceptsAllServices(String service, String address) {
    assertThat(AlertAddress.readNew("your answer", Content.of(address)).text())
        .as(service)
        .isEqualTo(address + "\n");
  }

  private static String read(String text) {
    return AlertAddress.read("seed/alert", Content.of(text)).text();
  }
}
