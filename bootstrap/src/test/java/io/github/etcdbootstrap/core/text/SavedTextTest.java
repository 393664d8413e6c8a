package io.github.etcdbootstrap.core.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
  private static final String TEXT = "cluster: a\n# 集群\n";

  /** The second value is the byte order mark that PowerShell and Notepad write. */
  @ParameterizedTest
  @CsvSource({
    "UTF-8, ''",
    "UTF-8, \ufeff",
    "UTF-16LE, ''",
    "UTF-16LE, \ufeff",
    "UTF-16BE, ''",
    "UTF-16BE, \ufeff"
  })
  void readsWhatWindowsSaves(String encoding, String mark) {
    byte[] saved = (mark + TEXT.replace("\n", "\r\n")).getBytes(Charset.forName(encoding));
    assertThat(SavedText.of("x.yml", saved)).isEqualTo(TEXT);
    assertThat(SavedText.secret("x", saved)).isEqualTo(TEXT);
  }

  /** Other programs replace the characters that the owner typed. */
  @Test
  void doesNotChangeASecret() {
    String secret = " \u201cl\u2019\u00e9t\u00e9\u201d\uff1a\u200b\u2013 ";
    assertThat(SavedText.secret("x", secret.getBytes(StandardCharsets.UTF_8))).isEqualTo(secret);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:\u00a0'b-1' \"c\"\n",
        "a: \u2018b\u20111\u2019 \u201cc\u201d\n",
        "a: \u201ab\u20131\u2018 \u201ec\u201c\n",
        "a\uff1a\u3000'b\u200b-1'\u202f\"\uff43\"\r",
        "\u202aa: 'b-1' \"c\"\u202c\n",
      })
  void readsTypographicCharactersAsPlainOnes(String text) {
    assertThat(read(text)).isEqualTo("a: 'b-1' \"c\"\n");
  }

  /** A wide colon includes the space after it, except in an address. */
  @Test
  void readsWideCharactersAsPlainOnes() {
    assertThat(read("a：{b：192。168。7。13，c：fd00：：1}\n\u3000d： e\nf: g：h\n"))
        .isEqualTo("a: {b: 192.168.7.13,c: fd00::1}\n d: e\nf: g:h\n");
  }

  /** The other lines keep their numbers. */
  @Test
  void ignoresMarkdownFences() {
    assertThat(read("```yaml\na: b\n```\n")).isEqualTo("\na: b\n\n");
  }

  @ParameterizedTest
  @CsvSource({
    "'\n<!DOCTYPE html><html>', is a web page",
    "'\ufeff<HTML lang=en>', is a web page",
    "'{\\rtf1 a: b}', is a formatted document",
    "'PK\u0003\u0004x', is an office program's own file",
  })
  void namesAnotherKindOfFile(String text, String what) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("x.yml " + what);
  }

  @Test
  void keepsThePositionOfUnreadableBytes() {
    byte[] latin1 = "a: gr\u00fcn\n".getBytes(StandardCharsets.ISO_8859_1);
    assertThat(SavedText.of("x.yml", latin1)).isEqualTo("a: gr\ufffdn\n");
    assertThat(SavedText.of("x.yml", new byte[0])).isEmpty();
    assertThat(SavedText.of("x.yml", new byte[] {'a'})).isEqualTo("a");
  }

  /** etcd reads certificates itself, and does not know UTF-16. */
  @ParameterizedTest
  @ValueSource(strings = {"x-UTF-16LE-BOM", "UTF-16", "UTF-16LE", "UTF-16BE"})
  void namesUtf16(String charset) {
    byte[] saved = "-----BEGIN".getBytes(Charset.forName(charset));
    assertThatThrownBy(() -> SavedText.requireNotUtf16("ca.pem", saved, "BEGIN"))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("ca.pem is UTF-16 text, expected UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "\ufeff-----BEGIN", "集群", "\0\0", "\0garbage", "g\0arbage"})
  void leavesOtherContentToItsReader(String text) {
    assertThatCode(
            () -> SavedText.requireNotUtf16("x", text.getBytes(StandardCharsets.UTF_8), "BEGIN"))
        .doesNotThrowAnyException();
  }

  private static String read(String text) {
    return SavedText.of("x.yml", text.getBytes(StandardCharsets.UTF_8));
  }
}
