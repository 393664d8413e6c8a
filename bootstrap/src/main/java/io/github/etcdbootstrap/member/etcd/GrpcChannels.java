package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.TlsIdentity;
import io.github.etcdbootstrap.core.port.PermissionDenied;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * gRPC channels to the members' client ports. They use the JDK's own TLS and NIO, because Netty's
 * native libraries do not run on Alpine's musl. A channel stays open until a call on it fails,
 * since a TLS handshake takes longer than most calls.
 */
final class GrpcChannels implements AutoCloseable {
  static final int CLIENT_PORT = 2379;

  /**
   * Kept in a field, because java.util.logging forgets the level of a logger that nobody refers to.
   */
  private static final List<Logger> QUIET =
      List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

  static {
    QUIET.forEach(logger -> logger.setLevel(Level.OFF));
  }

  private static final ApplicationProtocolConfig HTTP_2 =
      new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          ApplicationProtocolNames.HTTP_2);

  private static final Duration LOOP_SHUTDOWN = Duration.ofSeconds(5);

  private static final Set<Status.Code> OUT_OF_TIME =
      Set.of(Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED);

  private static final Set<String> FORBIDDEN =
      Set.of(
          "etcdserver: permission denied",
          "etcdserver: user name is empty",
          "etcdserver: user name not found");

  private final NodeConfig config;
  private final Duration patience;
  private final SslContext tls;
  private final Supplier<String> user;
  private final EventLoopGroup loop;
  private final Map<Member, ManagedChannel> kept = new HashMap<>();

  GrpcChannels(TlsIdentity identity, NodeConfig config) {
    this.config = config;
    this.user = identity.commonName();
    long begin = System.nanoTime();
    loop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("grpc", true), NioIoHandler.newFactory());
    tls = tls(identity);
    patience = patience(Duration.ofNanos(System.nanoTime() - begin));
  }

  /** Does what gRPC's GrpcSslContexts does, without its slow search for other TLS libraries. */
  private static SslContext tls(TlsIdentity identity) {
    try {
      return SslContextBuilder.forClient()
          .keyManager(identity.key())
          .trustManager(identity.trust())
          .sslProvider(SslProvider.JDK)
          .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
          .applicationProtocolConfig(HTTP_2)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Recognizes a refusal by etcd's authentication (api/v3rpc/rpctypes/error.go).
   *
   * @throws PermissionDenied if that is why the call failed
   */
  void requirePermission(StatusRuntimeException failure) {
    if (FORBIDDEN.contains(String.valueOf(failure.getStatus().getDescription()))) {
      throw new PermissionDenied(user.get());
    }
  }

  /** The longest time that a question to one member can take: two attempts and a little more. */
  Duration longest() {
    return patience.multipliedBy(2).plusSeconds(1);
  }

  /**
   * Returns how long to wait for an answer. On a busy small machine, loading the classes for the
   * first call takes two to three times as long as opening the channels did, which is longer than
   * any member takes.
   */
  static Duration patience(Duration making) {
    return Duration.ofMillis(Math.max(5_000, Math.min(60_000, making.toMillis() * 4)));
  }

  /**
   * Gives all calls on a channel a deadline.
   *
   * @param latest returns the deadline, and is asked again for each call
   */
  static Channel until(Supplier<Deadline> latest, Channel channel) {
    return ClientInterceptors.intercept(
        channel,
        new ClientInterceptor() {
          @Override
          public <Q, A> ClientCall<Q, A> interceptCall(
              MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            Deadline own = options.getDeadline();
            Deadline deadline = latest.get();
            return next.newCall(
                method, options.withDeadline(own == null ? deadline : deadline.minimum(own)));
          }
        });
  }

  private <T> T ask(ManagedChannel channel, Function<Channel, T> call) {
    return call.apply(
        until(() -> Deadline.after(patience.toMillis(), TimeUnit.MILLISECONDS), channel));
  }

  /** The open channel to this member, or a new one that stays open. */
  ManagedChannel to(Member member) {
    return to(member, address(member));
  }

  private synchronized ManagedChannel to(Member member, InetSocketAddress address) {
    return kept.computeIfAbsent(member, m -> open(address));
  }

  /**
   * Asks a member something that does no harm if it is asked twice. The open channel may be broken,
   * for example because etcd was restarted; then a new one is tried.
   *
   * @throws StatusRuntimeException the last failure at an address of the member itself
   */
  <T> T ask(Member member, Function<Channel, T> call) {
    StatusRuntimeException failure = null;
    for (InetSocketAddress address : addresses(member)) {
      ManagedChannel channel = to(member, address);
      try {
        return ask(channel, call);
      } catch (StatusRuntimeException e) {
        if (String.valueOf(e.getStatus().getDescription()).startsWith("etcdserver: ")) {
          throw e;
        }
        drop(member, channel);
        if (OUT_OF_TIME.contains(e.getStatus().getCode())) {
          throw e;
        }
        boolean isFallback =
            failure != null && !address.getAddress().equals(member.address().inet());
        if (!isFallback) {
          failure = e;
        }
      }
    }
    throw failure;
  }

  /** Asks like {@link #ask(Member, Function)}; empty if that fails. */
  <T> Optional<T> tryAsk(Member member, Function<Channel, T> call) {
    try {
      return Optional.of(ask(member, call));
    } catch (StatusRuntimeException e) {
      return Optional.empty();
    }
  }

  /** Asks at exactly this URL, on a channel that is closed afterwards. */
  <T> T askAt(URI url, Function<Channel, T> call) {
    String host = url.getHost().replaceAll("[\\[\\]]", "");
    ManagedChannel opened = open(new InetSocketAddress(host, url.getPort()));
    try {
      return ask(opened, call);
    } finally {
      opened.shutdownNow();
    }
  }

  /**
   * The addresses to try for a member, its usual one twice if there is an open channel that may be
   * broken. After its address has changed, this host's member listens at the old one until its
   * restart.
   */
  private synchronized List<InetSocketAddress> addresses(Member member) {
    List<String> here =
        member.equals(config.self()) ? config.endpoints().listenClients() : List.of();
    Stream<InetSocketAddress> own =
        here.stream().map(URI::create).map(u -> new InetSocketAddress(u.getHost(), u.getPort()));
    Stream<InetSocketAddress> each = Stream.concat(Stream.of(address(member)), own).distinct();
    Stream<InetSocketAddress> again =
        Stream.of(address(member)).filter(a -> kept.containsKey(member));
    return Stream.concat(again, each).toList();
  }

  private static InetSocketAddress address(Member member) {
    return new InetSocketAddress(member.address().inet(), CLIENT_PORT);
  }

  /** Opens a channel to one address only, so that the answer is certain to be this member's. */
  private ManagedChannel open(InetSocketAddress address) {
    return NettyChannelBuilder.forAddress(address)
        .sslContext(tls)
        .eventLoopGroup(loop)
        .channelType(NioSocketChannel.class)
        .directExecutor()
        .proxyDetector(target -> null)
        .build();
  }

  /**
   * Closes a channel after a failure, because gRPC would refuse further calls on it for a while.
   */
  synchronized void drop(Member member, ManagedChannel channel) {
    kept.remove(member, channel);
    channel.shutdownNow();
  }

  /**
   * Closes the channels and waits for their thread. Otherwise the JVM waits 0.3 s at its end for
   * each thread that is blocked in the kernel.
   */
  void end() {
    close();
    loop.terminationFuture().awaitUninterruptibly(LOOP_SHUTDOWN.toMillis());
  }

  @Override
  public synchronized void close() {
    kept.values().forEach(ManagedChannel::shutdownNow);
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
