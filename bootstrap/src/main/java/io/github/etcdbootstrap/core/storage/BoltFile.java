package io.github.etcdbootstrap.core.storage;

import io.github.etcdbootstrap.core.storage.BoltPage.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads and changes etcd's database, a bbolt file, where etcdutl has no command for it. No other
 * process may have the file open.
 */
public final class BoltFile implements AutoCloseable {
  private static final int MAGIC = 0xED0CDAED;

  /**
   * The position of the file's description (bbolt's `meta`) in the first two pages, behind the 16
   * bytes that start every page.
   */
  private static final int META = 16;

  private static final int PAGE_SIZE = META + 8;
  private static final int ROOT = META + 16;
  private static final int PAGE_COUNT = META + 40;
  private static final int TRANSACTION = META + 48;
  private static final int CHECKSUM = META + 56;
  private static final int META_LENGTH = META + 64;

  /**
   * The length of the header in a bucket's value: the number of its first page, and a sequence
   * number. If the page number is 0, the page itself follows.
   */
  private static final int BUCKET = 16;

  /** The deepest tree of pages that is read. A file with a deeper one is damaged. */
  private static final int MAX_DEPTH = 64;

  private static final String ENDLESS = "its pages form a loop";

  private final FileChannel file;
  private final int pageSize;
  private final long root;
  private final long pageCount;

  public BoltFile(Path path, OpenOption... options) throws IOException {
    file = FileChannel.open(path, options);
    try {
      ByteBuffer first = BoltPage.littleEndian(read(0, META_LENGTH));
      pageSize = first.getInt(PAGE_SIZE);
      ByteBuffer newest = newest(first, BoltPage.littleEndian(read(pageSize, META_LENGTH)));
      root = newest.getLong(ROOT);
      pageCount = newest.getLong(PAGE_COUNT);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /**
   * Returns the newer of the two descriptions that are intact. bbolt writes them in turn, so a
   * power cut can damage only one.
   */
  private static ByteBuffer newest(ByteBuffer first, ByteBuffer second) throws IOException {
    if (!isIntact(first) && !isIntact(second)) {
      throw new IOException("it is not an etcd database");
    }
    boolean isFirst =
        !isIntact(second)
            || isIntact(first) && first.getLong(TRANSACTION) > second.getLong(TRANSACTION);
    return isFirst ? first : second;
  }

  /** Checks the description's 64-bit FNV-1a checksum. */
  private static boolean isIntact(ByteBuffer meta) {
    long sum = 0xcbf29ce484222325L;
    for (int i = META; i < CHECKSUM; i++) {
      sum = (sum ^ Byte.toUnsignedLong(meta.get(i))) * 0x100000001b3L;
    }
    return meta.getInt(META) == MAGIC && meta.getLong(CHECKSUM) == sum;
  }

  /**
   * Returns whether the file is long enough for all of its pages. A copy that was cut short is not.
   */
  public boolean isComplete() throws IOException {
    return file.size() / pageSize >= pageCount;
  }

  private byte[] read(long at, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (at < 0 || file.read(bytes, at + bytes.position()) < 0) {
        throw new IOException("it is incomplete");
      }
    }
    return bytes.array();
  }

  private BoltPage page(long number) throws IOException {
    return BoltPage.read(number, read(number * pageSize, (int) size(header(number))));
  }

  private byte[] header(long number) throws IOException {
    return read(number * pageSize, BoltPage.HEADER);
  }

  /** Returns the size of a page in bytes, including its overflow pages. */
  private long size(byte[] header) throws IOException {
    long size = (1L + BoltPage.overflowPages(header)) * pageSize;
    if (size < pageSize || size > file.size()) {
      throw new IOException("a page is damaged");
    }
    return size;
  }

  /**
   * Returns the size in bytes of all pages that are not free: what remains of the file after a
   * defragmentation.
   */
  public long inUse() throws IOException {
    Deque<Long> unread = new ArrayDeque<>(List.of(root));
    for (Entry bucket : entries(page(root))) {
      if (bucket.page() != 0) {
        unread.push(bucket.page());
      }
    }
    long used = 2L * pageSize;
    while (!unread.isEmpty()) {
      long number = unread.pop();
      byte[] header = header(number);
      used += size(header);
      if (used > file.size()) {
        throw new IOException(ENDLESS);
      } else if (!BoltPage.isLeaf(header)) {
        page(number).entries().forEach(entry -> unread.push(entry.page()));
      }
    }
    return used;
  }

  /** Returns the content of a small bucket; empty if there is no such bucket. */
  public List<Entry> entries(String bucket) throws IOException {
    Optional<Entry> found = entries(page(root)).stream().filter(e -> e.hasKey(bucket)).findFirst();
    return found.isPresent() ? entries(first(found.get())) : List.of();
  }

  private List<Entry> entries(BoltPage page) throws IOException {
    List<Entry> all = new ArrayList<>();
    last(page, 0, entry -> !all.add(entry));
    return all;
  }

  /** Returns the last entry of a bucket that matches. */
  public Optional<Entry> last(String bucket, Predicate<Entry> wanted) throws IOException {
    return last(first(bucket(bucket).entry), 0, wanted).map(LocatedEntry::entry);
  }

  /** An entry and the leaf page that contains it. */
  private record LocatedEntry(BoltPage leaf, Entry entry) {}

  private Optional<LocatedEntry> last(BoltPage page, int depth, Predicate<Entry> wanted)
      throws IOException {
    if (depth > MAX_DEPTH) {
      throw new IOException(ENDLESS);
    }
    for (int i = page.entries().size() - 1; i >= 0; i--) {
      Entry entry = page.entries().get(i);
      Optional<LocatedEntry> found =
          page.isLeaf()
              ? Optional.of(new LocatedEntry(page, entry)).filter(f -> wanted.test(entry))
              : last(page(entry.page()), depth + 1, wanted);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private LocatedEntry bucket(String name) throws IOException {
    return last(page(root), 0, entry -> entry.hasKey(name))
        .orElseThrow(() -> new IOException("it has no bucket " + name));
  }

  /** Returns the first page of a bucket. */
  private BoltPage first(Entry bucket) throws IOException {
    byte[] value = bucket.value();
    return bucket.page() == 0
        ? BoltPage.read(0, Arrays.copyOfRange(value, BUCKET, value.length))
        : page(bucket.page());
  }

  /**
   * Adds or replaces a value. This changes a page in place and can be interrupted halfway, so it
   * must only be used on a copy.
   *
   * @param key a key that comes after at least one other key of the bucket
   */
  public void put(String bucket, String key, byte[] value) throws IOException {
    LocatedEntry outer = bucket(bucket);
    Entry added = new Entry(0, key.getBytes(StandardCharsets.UTF_8), value);
    BoltPage changed =
        last(first(outer.entry), 0, entry -> entry.compareTo(added) <= 0)
            .orElseThrow(() -> new IOException("it has no key before " + key))
            .leaf
            .with(added);
    if (outer.entry.page() == 0) {
      changed = inline(outer, changed);
    }
    write(changed);
  }

  /** Removes everything from a bucket. Its pages become free once etcd opens the file. */
  public void clear(String bucket) throws IOException {
    write(inline(bucket(bucket), BoltPage.EMPTY));
  }

  /**
   * Returns the leaf that contains the bucket, with {@code page} stored in the bucket's own value.
   */
  private static BoltPage inline(LocatedEntry bucket, BoltPage page) {
    byte[] content = page.toBytes();
    ByteBuffer value = ByteBuffer.allocate(BUCKET + content.length);
    // The first 8 bytes stay 0, because the page is in the value itself. The sequence number is
    // kept.
    value.put(Long.BYTES, bucket.entry.value(), Long.BYTES, BUCKET - Long.BYTES);
    value.put(BUCKET, content);
    return bucket.leaf.with(new Entry(bucket.entry.flags(), bucket.entry.key(), value.array()));
  }

  private void write(BoltPage changed) throws IOException {
    byte[] bytes = changed.toBytes();
    if (bytes.length > changed.bytes().length) {
      throw new IOException("a page has no room for the change");
    }
    ByteBuffer remaining = ByteBuffer.wrap(bytes);
    while (remaining.hasRemaining()) {
      file.write(remaining, changed.number() * pageSize + remaining.position());
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
