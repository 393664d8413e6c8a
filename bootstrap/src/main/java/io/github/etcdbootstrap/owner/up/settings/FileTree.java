package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Some of the files, folders and links of a card, with the contents of some of the files. */
final class FileTree {
  private static final int MOST_LINKS = 40;

  private final NavigableMap<String, FileNode> nodes = new TreeMap<>();
  private final Map<String, Content> contents = new HashMap<>();

  /** Returns true if a path is this folder, or lies below it. */
  static boolean isWithin(String path, String folder) {
    return path.equals(folder) || path.startsWith(folder + "/");
  }

  static boolean isWithinAny(String path, Collection<String> folders) {
    return folders.stream().anyMatch(folder -> isWithin(path, folder));
  }

  /** Returns the folder above a path. The root folder is the empty path. */
  static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  void put(FileNode node) {
    nodes.put(node.path(), node);
  }

  void put(String path, Content content) {
    contents.put(path, content);
  }

  /** Adds a node of another tree, with its content. */
  void copy(FileNode node, FileTree from) {
    put(node);
    from.content(node.path()).ifPresent(content -> put(node.path(), content));
  }

  Optional<FileNode> node(String path) {
    return Optional.ofNullable(nodes.get(path));
  }

  boolean has(String path) {
    return nodes.containsKey(path);
  }

  boolean isFolder(String path) {
    return path.isEmpty() || node(path).filter(FileNode::isFolder).isPresent();
  }

  Optional<Content> content(String path) {
    return Optional.ofNullable(contents.get(path));
  }

  /** Returns the text of the file to which a path leads, unless that is binary. */
  Optional<String> text(String path) {
    return content(real(path)).map(Content::text).filter(text -> text.indexOf('\0') < 0);
  }

  /** Returns all nodes, each folder before what is in it. */
  List<FileNode> nodes() {
    return List.copyOf(nodes.values());
  }

  List<FileNode> below(String folder) {
    return List.copyOf(nodes.subMap(folder + "/", folder + (char) ('/' + 1)).values());
  }

  List<FileNode> children(String folder) {
    return below(folder).stream().filter(node -> parent(node.path()).equals(folder)).toList();
  }

  /** Returns the paths that the kernel would visit to open this one. Some may not exist. */
  List<String> way(String path) {
    List<String> visited = new ArrayList<>();
    resolve(path, visited);
    return visited;
  }

  List<FileNode> nodesOnWay(String path) {
    return way(path).stream().flatMap(step -> node(step).stream()).toList();
  }

  /** Returns a path with all links resolved. */
  String real(String path) {
    return resolve(path, new ArrayList<>());
  }

  /** Resolves the links above a path's last name. */
  String realPlace(String path) {
    return real(parent(path)) + path.substring(parent(path).length());
  }

  /** Returns the file or folder to which a path leads. */
  Optional<FileNode> end(String path) {
    return node(real(path)).filter(node -> !node.isLink());
  }

  private String resolve(String path, List<String> visited) {
    List<String> rest = new ArrayList<>(List.of(path.split("/")));
    String at = "";
    int links = 0;
    while (!rest.isEmpty()) {
      String name = rest.remove(0);
      if (name.equals("..")) {
        at = parent(at);
      } else if (!name.isEmpty() && !name.equals(".")) {
        at += "/" + name;
        visited.add(at);
        Optional<String> target = node(at).flatMap(FileNode::target);
        if (target.isPresent() && links++ < MOST_LINKS) {
          at = target.get().startsWith("/") ? "" : parent(at);
          rest.addAll(0, List.of(target.get().split("/")));
        }
      }
    }
    return at;
  }

  /** Returns true if its own mode, or that of a folder above it, leaves a file to root alone. */
  boolean isRootsAlone(String path) {
    return nodesOnWay(real(path)).stream().anyMatch(FileNode::isRootsAlone);
  }
}
