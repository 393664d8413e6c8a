package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.pki.AuthorityFolder;
import io.github.etcdbootstrap.core.pki.MisplacedCaKey;
import io.github.etcdbootstrap.core.pki.SeedLog;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that name the CA and the validity of its certificates. */
final class AuthorityOptions {
  static final String KEY = CertificateFiles.keyOf(CertificateFiles.CA);

  @Option(
      names = "--ca-dir",
      paramLabel = "DIR",
      description = {
        "The folder with the CA's key (default: seed-ca).",
        "That is the seed's name with -ca appended. It is never copied to a host."
      })
  private String caDir;

  @Option(
      names = "--validity",
      paramLabel = "TIME",
      converter = Days.class,
      description = "How long certificates last (default: 10y).")
  private Duration validity = SeedMaker.TEN_YEARS;

  @Mixin private final PassphraseOptions passphrase = new PassphraseOptions();

  OwnersFolder folder(OwnersFolder seed) {
    return seed.related(
        caDir == null ? seed.place() + "-ca" : OwnersFolder.typedFor("--ca-dir", caDir));
  }

  /** The option that a later command needs to find the same folder, or empty for the default. */
  String caArgument() {
    return caDir == null ? "" : " --ca-dir " + Shell.quote(caDir);
  }

  /**
   * @param said receives a line for each thing that was done
   */
  SeedMaker maker(OwnersFolder seed, Clock clock, SeedLog said) {
    return new SeedMaker(seed, folder(seed), passphrase, validity, clock, said);
  }

  /**
   * Requires a passphrase for the new CA key if the old one has a passphrase.
   *
   * @throws BadInput if the new key would not be encrypted
   */
  void requireEncryptionToo(OwnersFolder keys) {
    if (!passphrase.isGiven() && keys.read(KEY).filter(AuthorityFolder::isEncrypted).isPresent()) {
      throw new BadInput(
          keys.nameOf(KEY) + " is encrypted with a passphrase, and the new one would not be",
          "add --passphrase, which asks for one");
    }
  }

  /**
   * Returns warnings about the CA's key: not encrypted as expected, or on the same medium as the
   * seed.
   */
  List<String> warnings(OwnersFolder seed) {
    OwnersFolder keys = folder(seed);
    return Stream.of(notEncrypted(keys), exposed(seed, keys), misplacedKey(seed))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Warns of the CA's key in the seed. A Pi is no place for it either, so there is no command
   * there.
   */
  Optional<String> misplacedKey(OwnersFolder seed) {
    Optional<MisplacedCaKey> key = MisplacedCaKey.in(seed);
    if (Program.isOnHost()) {
      return key.map(MisplacedCaKey::warningOnPi);
    }
    return key.map(found -> RemedyPrinter.PLAIN.text(found.problem(folder(seed)).inOneLine()));
  }

  /** Returns a warning if the CA's key would be carried to the hosts together with the seed. */
  Optional<String> exposed(OwnersFolder seed, OwnersFolder keys) {
    return seed.isOnOneMediumWith(keys)
        ? Optional.of(
            keys.place()
                + ": the CA's key is on the medium that is carried to the hosts; move this"
                + " folder to your own machine, and add this option from then on: --ca-dir FOLDER")
        : Optional.empty();
  }

  /** Returns a warning if a passphrase was given, but the existing key is not encrypted. */
  private Optional<String> notEncrypted(OwnersFolder keys) {
    return keys.read(KEY)
        .filter(key -> passphrase.isGiven() && !AuthorityFolder.isEncrypted(key))
        .map(
            key ->
                keys.nameOf(KEY)
                    + ": already existed, and is not encrypted; encrypt it with openssl pkcs8"
                    + " -topk8 -v2 aes-256-cbc -v2prf hmacWithSHA256, and replace it with the"
                    + " result");
  }

  /** Reads a period such as `30d`, `10y` or `10 years`. */
  static final class Days implements ITypeConverter<Duration> {
    private static final Pattern FORM =
        Pattern.compile("([1-9]\\d{0,4})\\s*(?:(d)(?:ays?)?|y(?:ears?)?)");
    private static final double DAYS_OF_YEAR = 365.25;
    private static final long MOST = 36525;

    @Override
    public Duration convert(String value) {
      Matcher form = FORM.matcher(value.strip().toLowerCase(Locale.ROOT));
      if (form.matches()) {
        long number = Long.parseLong(form.group(1));
        long days = form.group(2) != null ? number : (long) Math.ceil(number * DAYS_OF_YEAR);
        if (days <= MOST) {
          return Duration.ofDays(days);
        }
      }
      throw new TypeConversionException("a period such as 30d or 10y, of at most 100y");
    }
  }
}
