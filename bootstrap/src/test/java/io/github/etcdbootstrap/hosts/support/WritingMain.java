package io.github.etcdbootstrap.hosts.support;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.TlsIdentity;
import io.github.etcdbootstrap.core.pki.TlsIdentities;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Writes one key after the other, each to the next member. If a write fails, another member is
 * tried. Acknowledged writes are recorded in a file.
 */
public final class WritingMain {
  private static final long ATTEMPT_MILLIS = 1000;
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private final Path seed;
  private final List<String> addresses;
  private final String prefix;
  private final Duration pause;
  private final BooleanSupplier wanted;
  private List<ManagedChannel> members = List.of();

  /** The certificates and keys of the present connections. */
  private String keys = "";

  private int next;

  private WritingMain(
      Path seed, List<String> addresses, String prefix, Duration pause, BooleanSupplier wanted) {
    this.seed = seed;
    this.addresses = addresses;
    this.prefix = prefix;
    this.pause = pause;
    this.wanted = wanted;
  }

  /**
   * Takes the seed, the file for acknowledged writes, a prefix for keys, a time in seconds, the
   * pause between writes in milliseconds, and the addresses. It ends after that time, or when the
   * file is renamed.
   */
  public static void main(String[] args) throws IOException {
    GRPC.setLevel(Level.OFF);
    Path notes = Path.of(args[1]);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(args[3]));
    List<String> addresses = Arrays.stream(args).skip(5).toList();
    BooleanSupplier wanted = () -> System.nanoTime() < end && Files.exists(notes);
    Duration pause = Duration.ofMillis(Long.parseLong(args[4]));
    WritingMain writing = new WritingMain(Path.of(args[0]), addresses, args[2], pause, wanted);
    writing.connect();
    try (BufferedWriter out = Files.newBufferedWriter(notes)) {
      for (int key = 0; wanted.getAsBoolean(); key++) {
        if (writing.put(Integer.toString(key))) {
          out.write(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + " " + key + "\n");
          out.flush();
        }
        LockSupport.parkNanos(pause.toNanos());
      }
    }
    System.exit(0);
  }

  /** Connects again if the seed has new keys, as K3s does when it is restarted. */
  private void connect() {
    try {
      String now =
          Files.readString(seed.resolve(CertificateFiles.CA))
              + Files.readString(seed.resolve(CertificateFiles.keyOf(CertificateFiles.CLIENT)));
      if (!now.equals(keys)) {
        SslContext tls = tls(seed);
        members.forEach(ManagedChannel::shutdownNow);
        members = addresses.stream().map(address -> channel(address, tls)).toList();
        keys = now;
      }
    } catch (IOException | RuntimeException e) {
      // The files are being replaced, and the next attempt will succeed.
    }
  }

  private static SslContext tls(Path seed) throws IOException {
    TlsIdentity client =
        TlsIdentities.read(OwnersFolder.at(seed.toString()).asSeed(), CertificateFiles.CLIENT);
    var builder = SslContextBuilder.forClient().keyManager(client.key());
    return GrpcSslContexts.configure(builder.trustManager(client.trust()), SslProvider.JDK).build();
  }

  private static ManagedChannel channel(String address, SslContext tls) {
    return NettyChannelBuilder.forAddress(address, 2379)
        .sslContext(tls)
        .proxyDetector(to -> null)
        .build();
  }

  /** Writes a key, with new attempts until the end, and returns whether it was acknowledged. */
  private boolean put(String key) {
    PutRequest request =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(prefix + key))
            .setValue(ByteString.copyFromUtf8(key))
            .build();
    while (wanted.getAsBoolean()) {
      ManagedChannel member = members.get(next++ % members.size());
      try {
        KVGrpc.newBlockingStub(member)
            .withDeadlineAfter(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS)
            .put(request);
        return true;
      } catch (StatusRuntimeException e) {
        // Otherwise gRPC would wait longer and longer before it tries a member again.
        member.resetConnectBackoff();
        connect();
        LockSupport.parkNanos(pause.toNanos());
      }
    }
    return false;
  }
}
