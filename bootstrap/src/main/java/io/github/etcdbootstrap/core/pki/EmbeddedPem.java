package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A certificate or key inside another kind of file: a field of JSON, as Vault and cfssl print it,
 * or Base64 in a Kubernetes secret.
 *
 * @param field the field that has it, such as `.data.certificate`
 * @param isJson whether the file is JSON; otherwise it is YAML
 */
record EmbeddedPem(String field, Content pem, boolean isJson, boolean isBase64) {
  static final String BEGIN_IN_BASE64 = "LS0tLS1CRUdJTi";

  /** Returns all of them, in the order of the file. */
  static List<EmbeddedPem> in(Content file) {
    String text = file.text().replace("\ufeff", "").strip();
    boolean isJson = text.startsWith("{");
    if (!isJson && !text.contains(BEGIN_IN_BASE64)) {
      return List.of();
    }
    List<EmbeddedPem> found = new ArrayList<>();
    // JSON may be indented by tabs, which YAML does not allow.
    Parse.unlessBad(
            () -> YamlReader.readMapping("file", text.replace('\t', ' ').replace("\\/", "/")))
        .ifPresent(top -> collect("", top, isJson, found));
    return found;
  }

  private static void collect(String field, Yaml node, boolean isJson, List<EmbeddedPem> found) {
    if (node instanceof Yaml.Mapping mapping) {
      mapping
          .entries()
          .forEach(
              (key, value) ->
                  collect(
                      field + "." + (key.matches("\\w+") ? key : YamlString.of(key)),
                      value,
                      isJson,
                      found));
    } else if (node instanceof Yaml.Scalar value && value.text().startsWith("-----BEGIN ")) {
      found.add(new EmbeddedPem(field, Content.of(value.text()), isJson, false));
    } else if (node instanceof Yaml.Scalar value && value.text().startsWith(BEGIN_IN_BASE64)) {
      Parse.of(text -> Base64.getMimeDecoder().decode(text), value.text())
          .ifPresent(pem -> found.add(new EmbeddedPem(field, Content.of(pem), isJson, true)));
    }
  }

  /** Returns the one that a file of this name should have, or else the first. */
  static Optional<EmbeddedPem> expected(PemFile file) {
    List<EmbeddedPem> all = in(file.content());
    return all.stream()
        .filter(one -> one.pem.text().contains("PRIVATE KEY") == file.name().endsWith("key.pem"))
        .min(
            Comparator.comparing(
                one ->
                    AuthorityFolder.isAuthority(one.pem) != file.name().matches("(.*/)?ca\\.pem")))
        .or(() -> all.stream().findFirst());
  }

  /** Says where it is. */
  String place() {
    return "%s with %s in the field %s"
        .formatted(
            isJson ? "JSON" : "YAML", isBase64 ? "Base64 of PEM" : "PEM", SafeText.text(field));
  }

  /** Returns the command that writes it to a file, which only its owner can read. */
  String extraction(String from, String to) {
    return "(umask 077; %s -r %s %s%s >%s)"
        .formatted(
            isJson ? "jq" : "yq",
            Shell.quote(SafeText.text(field)),
            Shell.quote(from),
            isBase64 ? " | base64 -d" : "",
            Shell.quote(to));
  }
}
