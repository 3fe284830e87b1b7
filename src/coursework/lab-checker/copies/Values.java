import java.util.*;

class Values {
  static class Terse {
    private final Object content;
    Terse(Object content) { this.content = content; }
    public String toString() { return "terse"; }
  }
  static class Derived extends Terse {
    final Object content = "k";
    Derived(Object content) { super(content); }
  }
  static class Put {
    final String key = "k";
    final transient Object lock = new Object();
  }
  static class Get extends Put {}
  static class Ballot {
    final int round, peer;
    Ballot(int round, int peer) { this.round = round; this.peer = peer; }
  }

  static Object ring(String text) {
    List<Object> items = new ArrayList<>(Arrays.asList(text));
    items.add(new Terse(items));
    return items;
  }

  static Object map(Object... fields) {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) map.put(fields[i], fields[i + 1]);
    return map;
  }

  static void pair(String name, Object a, Object b) {
    Trace.line(0, "cluster", "cluster", name, "peers", 2);
    Trace.line(0, "decide", "cluster", name, "seq", 0, "value", a);
    Trace.line(1, "decide", "cluster", name, "seq", 0, "value", b);
  }

  public static void main(String[] args) {
    String text = String.join("", Collections.nCopies(500, "x"));
    pair("differ: field that is not printed", new Terse("a"), new Terse("b"));
    pair("differ: deep", map("a", Optional.of(new Terse[] {new Terse("a")})), map("a", Optional.of(new Terse[] {new Terse("b")})));
    pair("differ: long", new Terse(text + "a"), new Terse(text + "b"));
    pair("differ: hidden field", new Derived("a"), new Derived("b"));
    pair("differ: type", new Put(), new Get());
    pair("differ: keys that print alike", map(1, "a", "1", "c"), map(1, "b", "1", "c"));
    pair("differ: dates", new Date(1), new Date(2));
    pair("differ: cycle", ring("a"), ring("b"));
    pair("same: object without toString", new Put(), new Put());
    pair("same: arrays", new Object[] {new byte[] {1}, new int[] {2}}, new Object[] {new byte[] {1}, new int[] {2}});
    pair("same: set", new LinkedHashSet<>(Arrays.asList(1, 2)), new LinkedHashSet<>(Arrays.asList(2, 1)));

    Trace.line(0, "promise", "cluster", "vote", "ballot", new Ballot(1, 2), "vote", Trace.object("ballot", new int[2], "value", null));
    Trace.line(0, "accepted", "cluster", "vote", "ballot", new Ballot(1, 2), "value", new Put());
    Trace.line(0, "promise", "cluster", "vote", "ballot", new Ballot(2, 1), "vote", Trace.object("ballot", new Ballot(1, 2), "value", new Put()));
  }
}
