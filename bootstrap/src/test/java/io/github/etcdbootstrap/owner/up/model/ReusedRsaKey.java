package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Gives all commands in memory the same RSA key. Each lockout generates one for K3s' service
 * accounts, which takes longer than the rest of the command, and the model never reads it.
 */
final class ReusedRsaKey extends Provider {
  private static final long serialVersionUID = 1;
  private static final ThreadLocal<Boolean> IS_ACTIVE = ThreadLocal.withInitial(() -> false);
  private static final Map<Integer, KeyPair> BY_SIZE = new ConcurrentHashMap<>();

  static {
    Security.insertProviderAt(new ReusedRsaKey(), 1);
  }

  private ReusedRsaKey() {
    super("ReusedRsaKey", "1", "one RSA key of each size");
  }

  /** Runs a command. Other threads, and later tests, get new keys as usual. */
  static int during(IntSupplier command) {
    IS_ACTIVE.set(true);
    try {
      return command.getAsInt();
    } finally {
      IS_ACTIVE.remove();
    }
  }

  @Override
  public Service getService(String type, String algorithm) {
    if (!IS_ACTIVE.get() || !type.equals("KeyPairGenerator") || !algorithm.equals("RSA")) {
      return null;
    }
    return new Service(this, type, algorithm, Generator.class.getName(), null, null) {
      @Override
      public Object newInstance(Object parameter) {
        return new Generator();
      }
    };
  }

  private static final class Generator extends KeyPairGeneratorSpi {
    private int bits;

    @Override
    public void initialize(int size, SecureRandom random) {
      bits = size;
    }

    @Override
    public KeyPair generateKeyPair() {
      return BY_SIZE.computeIfAbsent(bits, Generator::generate);
    }

    private static KeyPair generate(int size) {
      KeyPairGenerator real = Unchecked.of(() -> KeyPairGenerator.getInstance("RSA", "SunRsaSign"));
      real.initialize(size);
      return real.generateKeyPair();
    }
  }
}
