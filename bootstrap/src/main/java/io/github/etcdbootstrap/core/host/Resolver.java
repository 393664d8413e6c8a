package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Daemon;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Looks up host names with the machine's resolver, and waits only for a limited time. */
final class Resolver {
  private static final int SECONDS = 5;

  private final Function<String, List<IpAddress>> machine;

  Resolver() {
    this(Resolver::query);
    // A name that this run adds to /etc/hosts must be found immediately afterwards.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  Resolver(Function<String, List<IpAddress>> machine) {
    this.machine = machine;
  }

  Map<String, List<IpAddress>> resolve(Set<String> names) {
    Map<String, CompletableFuture<List<IpAddress>>> answers = new HashMap<>();
    names.forEach(name -> answers.put(name, lookUp(name)));
    Map<String, List<IpAddress>> addresses = new HashMap<>();
    answers.forEach((name, answer) -> addresses.put(name, answer.join()));
    return addresses;
  }

  private CompletableFuture<List<IpAddress>> lookUp(String name) {
    CompletableFuture<List<IpAddress>> answer = new CompletableFuture<>();
    Daemon.start("resolver", () -> answer.complete(machine.apply(name)));
    return answer.completeOnTimeout(List.of(), SECONDS, TimeUnit.SECONDS);
  }

  private static List<IpAddress> query(String name) {
    try {
      return Arrays.stream(InetAddress.getAllByName(name)).map(Resolver::ip).toList();
    } catch (UnknownHostException | SecurityException e) {
      return List.of();
    }
  }

  static IpAddress ip(InetAddress address) {
    String text = address.getHostAddress();
    int zone = text.indexOf('%');
    return new IpAddress(zone < 0 ? text : text.substring(0, zone));
  }
}
