// Logs what a Paxos server does, one JSON object per line, for Paxoscope to check and draw.
// Copy this file next to your own and add your package declaration. When you create a server, name
// its cluster with anything that all its servers share:
//
//   Trace.Peer peer = Trace.join(Arrays.toString(servers), me, servers.length);
//
// Then log each event while you hold the handler's lock, so that a server's lines are in order:
//
//   Object vote = accepted == null ? null : Trace.object("ballot", accepted.ballot, "value", accepted.value);
//   Trace.line(peer, "promise", "from", me, "to", sender, "seq", seq, "ballot", ballot, "vote", vote);
//
// Kinds: prepare, promise, accept and accepted (with "value"), reject, decide (only "seq" and "value": the value that you
// stored, as your application will read it), and forget (only "seq": you deleted that instance).
// In Multi-Paxos, log p1b (with a list of "votes", each with its "slot") and p2b (with "slot") in place of promise and accepted.
// Joining declares every peer an acceptor. If only some are, follow it with a "cluster" line that lists the "acceptors".
// Each run overwrites paxos.jsonl. Set PAXOS_TRACE to use another file; each process needs its own.

import java.io.*;
import java.lang.reflect.*;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.*;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.*;

public final class Trace {
  private static OutputStream file;
  /** For each cluster name, the test that last used it and the number of tests that have. */
  private static final Map<String, String> tests = new HashMap<>();
  private static final Map<String, Integer> uses = new HashMap<>();

  /** One server of one cluster. */
  public static final class Peer {
    private final String cluster;
    private final Object me;

    private Peer(String cluster, Object me) {
      this.cluster = cluster;
      this.me = me;
    }
  }

  /** Declares a server. Its cluster id keeps the lines of different tests apart. */
  public static synchronized Peer join(String cluster, Object me, int peers) {
    String test = null;
    for (StackTraceElement frame : new Throwable().getStackTrace())
      if (frame.getMethodName().startsWith("test")) test = frame.getMethodName();
    if (test != null && !test.equals(tests.put(cluster, test))) uses.merge(cluster, 1, Integer::sum);
    int use = uses.getOrDefault(cluster, 1);
    Peer peer = new Peer(use > 1 ? cluster + "#" + use : cluster, me);
    line(peer, "cluster", "peers", peers, "acceptors", peers, "test", test);
    return peer;
  }

  /**
   * Writes one line. The peer is the result of join, or just a number or name. The fields are pairs
   * of a name and a value.
   */
  public static synchronized void line(Object peer, String kind, Object... fields) {
    long time = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    Map<String, Object> line = object("time", time, "peer", peer, "kind", kind);
    if (peer instanceof Peer) line.putAll(object("peer", ((Peer) peer).me, "cluster", ((Peer) peer).cluster));
    line.putAll(object(fields));
    try {
      String name = System.getenv("PAXOS_TRACE");
      if (file == null) file = new FileOutputStream(name == null ? "paxos.jsonl" : name);
      file.write((json(line, false) + "\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  public static Map<String, Object> object(Object... fields) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) object.put((String) fields[i], fields[i + 1]);
    return object;
  }

  /** Shortens a long value to a prefix and a hash. */
  private static String shortJson(Object given) {
    Object value = plain(given, Collections.newSetFromMap(new IdentityHashMap<>()));
    String text = value instanceof String ? (String) value : json(value, true);
    if (text.length() <= 200) return json(value, true);
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return json(String.format("%.24s...#%016x", text, new BigInteger(1, Arrays.copyOf(hash, 8))), true);
    } catch (NoSuchAlgorithmException error) {
      throw new IllegalStateException(error);
    }
  }

  /** Converts a value to maps, lists and simple values. Objects are read field by field, because toString may leave some out. */
  private static Object plain(Object value, Set<Object> path) {
    if (value == null || value.getClass().isSynthetic()) return null; // a lambda is not data
    if (value instanceof Enum) return ((Enum<?>) value).name();
    if (value instanceof Date) return ((Date) value).getTime();
    if (value instanceof byte[]) return new String((byte[]) value, StandardCharsets.ISO_8859_1);
    if (!path.add(value)) return "(cycle)";
    try {
      if (value instanceof Map) {
        boolean hasTextKeys = ((Map<?, ?>) value).keySet().stream().allMatch(key -> key instanceof String);
        // Sorted, so that equal maps have the same hash.
        Map<String, Object> map = new TreeMap<>();
        ((Map<?, ?>) value).forEach((key, part) -> map.put(hasTextKeys ? (String) key : json(plain(key, path), true), plain(part, path)));
        return map;
      }
      List<Object> items = items(value);
      if (items != null) {
        items.replaceAll(item -> plain(item, path));
        if (value instanceof Set) items.sort(Comparator.comparing(item -> json(item, true)));
        return items;
      }
      if (isBuiltIn(value.getClass())) return value instanceof Number || value instanceof Boolean ? value : value.toString();
      return object(value.getClass().getSimpleName(), plain(fields(value), path));
    } finally {
      path.remove(value);
    }
  }

  /** Returns null unless the value is an array or a container of the standard library. */
  private static List<Object> items(Object value) {
    List<Object> items = new ArrayList<>();
    if (value.getClass().isArray()) for (int i = 0; i < Array.getLength(value); i++) items.add(Array.get(value, i));
    else if (value instanceof Collection) items.addAll((Collection<?>) value);
    else if (value instanceof Optional) ((Optional<?>) value).ifPresent(items::add);
    else if (value instanceof Map.Entry) Collections.addAll(items, ((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue());
    else if (value instanceof ByteBuffer) for (int i = 0; i < ((ByteBuffer) value).limit(); i++) items.add(((ByteBuffer) value).get(i));
    else return null;
    return items;
  }

  /** Mark a field as transient if it is not part of the value, such as a cache or a lock. */
  private static Map<String, Object> fields(Object value) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Class<?> type = value.getClass(); !isBuiltIn(type); type = type.getSuperclass())
      for (Field field : type.getDeclaredFields()) {
        if (field.isSynthetic() || (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0) continue;
        String name = fields.containsKey(field.getName()) ? type.getSimpleName() + "." + field.getName() : field.getName();
        try {
          field.setAccessible(true);
          fields.put(name, field.get(value));
        } catch (IllegalAccessException error) {
          throw new IllegalStateException(error);
        }
      }
    return fields;
  }

  private static boolean isBuiltIn(Class<?> type) {
    return type.getName().matches("(java|javax|jdk|sun)\\..*");
  }

  private static String json(Object value, boolean inValue) {
    if (value == null || value instanceof Boolean) return String.valueOf(value);
    if (value instanceof Integer || value instanceof Long || value instanceof BigInteger) return value.toString();
    StringJoiner parts = new StringJoiner(",");
    if (value instanceof Map) {
      ((Map<?, ?>) value).forEach((key, part) ->
          parts.add(json(String.valueOf(key), true) + ":" + (!inValue && "value".equals(key) ? shortJson(part) : json(part, inValue))));
      return "{" + parts + "}";
    }
    if (value instanceof Iterable || value.getClass().isArray()) {
      for (Object part : value instanceof Iterable ? (Iterable<?>) value : items(value)) parts.add(json(part, inValue));
      return "[" + parts + "]";
    }
    // A ballot without toString would print as its address.
    if (!isBuiltIn(value.getClass()) && value.toString().startsWith(value.getClass().getName() + "@"))
      return json(fields(value), inValue);
    StringBuilder text = new StringBuilder();
    for (char c : value.toString().toCharArray()) {
      boolean isPlain = c >= ' ' && c <= '~' && c != '"' && c != '\\';
      text.append(isPlain ? String.valueOf(c) : String.format("\\u%04x", (int) c));
    }
    return "\"" + text + "\"";
  }
}
