package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** The scripts that read and write the files of a Pi. */
record ModelFiles(ModelPi pi) {
  private static final String DATABASE = "/var/lib/etcd/member/snap/db";

  String run(String action, String path, String other, Supplier<Content> input) {
    switch (action) {
      case "read" -> {
        return pi.read(path);
      }
      case "print" -> {
        return Content.of(print(path)).text();
      }
      case "list" -> {
        return pi.below(path).keySet().stream()
            .map(file -> file.substring(path.length() + 1).split("/")[0])
            .distinct()
            .collect(Collectors.joining("\n"));
      }
      case "exists" ->
          ScriptExit.unless(
              pi.has(path) && !Content.of("").equals(pi.files.get(path)) || isDatabase(path), "");
      case "same" -> ScriptExit.unless(path.equals(other) && pi.has(path), "");
      case "write" -> pi.files.put(path, input.get());
      case "copy" -> pi.files.put(other, Content.of(print(path)));
      case "move" -> {
        pi.files.put(other, Content.of(print(path)));
        pi.delete(path);
      }
      case "delete" -> pi.delete(path);
      default -> throw ScriptExit.notModelled(action);
    }
    return "";
  }

  private boolean isDatabase(String path) {
    return path.equals(DATABASE) && pi.data.isPresent();
  }

  byte[] print(String path) {
    ScriptExit.unless(
        isDatabase(path) || pi.files.containsKey(path), path + ": No such file or directory");
    return isDatabase(path) ? pi.member().database() : pi.files.get(path).bytes();
  }

  String save(String sum, String path, Content content) {
    ScriptExit.unless(content.sum().hex().equals(sum), "the copy is incomplete");
    pi.files.put(path, content);
    return "";
  }

  String unpack(List<String> obsolete, Content archive) {
    obsolete.forEach(pi.files::remove);
    pi.files.putAll(untar(new ByteArrayInputStream(archive.bytes())));
    return "";
  }

  static Map<String, Content> untar(InputStream archive) {
    Map<String, Content> files = new TreeMap<>();
    try (TarArchiveInputStream tar = new TarArchiveInputStream(archive)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (!entry.isDirectory()) {
          files.put("/" + entry.getName(), Content.of(tar.readAllBytes()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }

  String printSeed() {
    ScriptExit.unless(pi.has(ModelProgram.SEED), 2, "No such file or directory");
    return pi.below(ModelProgram.SEED).entrySet().stream()
        .filter(file -> !file.getKey().endsWith(".tar.gz"))
        .map(
            file ->
                ModelLook.file(
                    HostPath.of(file.getKey()).name(),
                    Base64.getEncoder().encodeToString(file.getValue().bytes())))
        .collect(Collectors.joining());
  }
}
